/** Checks JSON without building its values, which can take twenty times the memory of their text. */

/** `JSON.parse` is faster and explains errors better, so it checks texts up to this length. */
const parsedLengthMax = 256 * 1024

/** True if the text is JSON. */
export function isJson(text: string): boolean {
  try {
    checkJson(text)
    return true
  } catch {
    return false
  }
}

/** Throws SyntaxError unless the text is JSON. */
export function checkJson(text: string): void {
  if (text.length <= parsedLengthMax) JSON.parse(text)
  else countJsonValues(text)
}

/** Returns the number of all values. Throws SyntaxError unless the text is JSON, at most this deep. */
export function countJsonValues(text: string, depthMax = Infinity): number {
  /** The closing bracket of each open array and object. */
  let ends = new Uint8Array(32)
  let depth = 0
  let at = afterSpace(text, 0)
  for (let count = 1; ; count++) {
    if (depth > 0 && ends[depth - 1] === objectEnd) {
      at = afterToken(text, afterSpace(text, afterString(text, at)), colon)
    }
    const code = text.charCodeAt(at)
    if (code === arrayStart || code === objectStart) {
      if (depth === depthMax)
        throw new SyntaxError(`It is nested more than ${depthMax} levels deep`)
      if (depth === ends.length) ends = doubled(ends)
      const end = code === arrayStart ? arrayEnd : objectEnd
      ends[depth++] = end
      at = afterSpace(text, at + 1)
      if (text.charCodeAt(at) !== end) continue
    } else at = afterSpace(text, code === quote ? afterString(text, at) : after(literal, text, at))
    for (; depth > 0 && text.charCodeAt(at) === ends[depth - 1]; depth--)
      at = afterSpace(text, at + 1)
    if (depth > 0) at = afterToken(text, at, comma)
    else if (at === text.length) return count
    else throw unexpected(text, at)
  }
}

const quote = 0x22
const comma = 0x2c
const colon = 0x3a
const arrayStart = 0x5b
const arrayEnd = 0x5d
const objectStart = 0x7b
const objectEnd = 0x7d

const literal = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null/y
/** All characters but quotation marks, backslashes and control characters. */
const unescaped = /[ !#-[\]-\uffff]*/y
const escape = /\\(?:["\\/bfnrt]|u[\da-fA-F]{4})/y

function afterString(text: string, start: number): number {
  if (text.charCodeAt(start) !== quote) throw unexpected(text, start)
  let at = after(unescaped, text, start + 1)
  while (text.charCodeAt(at) !== quote) at = after(unescaped, text, after(escape, text, at))
  return at + 1
}

function after(pattern: RegExp, text: string, at: number): number {
  pattern.lastIndex = at
  if (!pattern.test(text)) throw unexpected(text, at)
  return pattern.lastIndex
}

function afterToken(text: string, at: number, code: number): number {
  if (text.charCodeAt(at) !== code) throw unexpected(text, at)
  return afterSpace(text, at + 1)
}

export function afterSpace(text: string, at: number): number {
  while (isSpace(text, at)) at++
  return at
}

export function isSpace(text: string, at: number): boolean {
  const code = text.charCodeAt(at)
  return code === 0x20 || code === 0x0a || code === 0x0d || code === 0x09
}

function doubled(bytes: Uint8Array): Uint8Array<ArrayBuffer> {
  const larger = new Uint8Array(2 * bytes.length)
  larger.set(bytes)
  return larger
}

function unexpected(text: string, at: number): SyntaxError {
  const what = at < text.length ? JSON.stringify(text[at]) : 'end'
  return new SyntaxError(`Unexpected ${what} at position ${at}`)
}
