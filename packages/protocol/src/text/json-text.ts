/**
 * Handles JSON as text, so that it stays as it was written. JavaScript reads 12345678901234567890
 * and 0.10 as other numbers. So Goethe cuts the JSON that it stores, shows or compares out of the
 * original text, and never serializes it from parsed values. The functions
 * expect a text that `JSON.parse` accepts, and do not check it.
 */
import { afterSpace, isSpace } from './json-check.js'

/** Called before each item is cut out. It can throw to limit their number. */
type OnItem = () => void

/** A text of many pieces keeps an object for each, unless they are joined now and then. */
const piecesMax = 4096

/** Removes white space between tokens, so that the text is on one line. */
export function compactJson(text: string): string {
  let compact = ''
  const pieces: string[] = []
  let start = 0
  for (let at = 0; at < text.length; at++) {
    if (text[at] === '"') {
      at = endOfString(text, at)
    } else if (isSpace(text, at)) {
      if (pieces.push(text.slice(start, at)) === piecesMax) compact += pieces.splice(0).join('')
      start = afterSpace(text, at)
      at = start - 1
    }
  }
  return start === 0 ? text : compact + pieces.join('') + text.slice(start)
}

/** Formats the text for people, with one line for each member and element. */
export function indentJson(text: string): string {
  const compact = compactJson(text)
  const lines: string[] = []
  let line = ''
  let depth = 0
  const endLine = (nextDepth: number): void => {
    lines.push(line)
    depth = nextDepth
    line = '  '.repeat(depth)
  }
  for (let at = 0; at < compact.length; at++) {
    const token = compact[at]!
    if (token === '"') {
      const end = endOfString(compact, at)
      line += compact.slice(at, end + 1)
      at = end
    } else if (token === '{' || token === '[') {
      line += token
      if (isEnd(compact[at + 1]!)) line += compact[++at]
      else endLine(depth + 1)
    } else if (isEnd(token)) {
      endLine(depth - 1)
      line += token
    } else if (token === ',') {
      line += token
      endLine(depth)
    } else {
      line += token === ':' ? ': ' : token
    }
  }
  return [...lines, line].join('\n')
}

/** Returns the string that a value is, or undefined for another value, which it does not parse. */
export function stringOfJson(text: string): string | undefined {
  return text.startsWith('"') ? (JSON.parse(text) as string) : undefined
}

/** Returns the texts of an array's elements. */
export function elementsOfJson(text: string, onItem?: OnItem): string[] {
  const elements: string[] = []
  for (let at = afterSpace(text, afterSpace(text, 0) + 1); text[at] !== ']';) {
    onItem?.()
    const end = endOfValue(text, at)
    elements.push(text.slice(at, end))
    at = afterComma(text, end)
  }
  return elements
}

/**
 * Returns the texts of an object's values by their names. If a name occurs more than once, the last
 * value counts, as in JavaScript.
 */
export function membersOfJson(text: string, onItem?: OnItem): Map<string, string> {
  const members = new Map<string, string>()
  for (let at = afterSpace(text, afterSpace(text, 0) + 1); text[at] !== '}';) {
    onItem?.()
    const nameEnd = endOfString(text, at) + 1
    const start = afterSpace(text, afterSpace(text, nameEnd) + 1)
    const end = endOfValue(text, start)
    members.set(JSON.parse(text.slice(at, nameEnd)) as string, text.slice(start, end))
    at = afterComma(text, end)
  }
  return members
}

/**
 * Replaces the value of each member with such a name, at any depth, with a string that contains the original
 * text of the value: `{"a":1.0}` becomes `{"a":"1.0"}`. After `JSON.parse`, such a member is still
 * as it was written.
 */
export function quoteJsonMembers(
  text: string,
  name: string | readonly string[],
  onItem?: OnItem,
): string {
  const names = typeof name === 'string' ? [name] : name
  let quoted = ''
  let copied = 0
  for (let at = text.indexOf('"'); at !== -1; at = text.indexOf('"', at)) {
    const nameEnd = endOfString(text, at) + 1
    const colon = afterSpace(text, nameEnd)
    if (text[colon] === ':' && names.includes(JSON.parse(text.slice(at, nameEnd)) as string)) {
      onItem?.()
      const start = afterSpace(text, colon + 1)
      at = endOfValue(text, start)
      quoted += text.slice(copied, start) + JSON.stringify(compactJson(text.slice(start, at)))
      copied = at
    } else {
      at = nameEnd
    }
  }
  return quoted + text.slice(copied)
}

/** Only texts with this many digits, or such an exponent, need a full search; they are rare. */
const suspicious = /\d{16}|\de\+?\d{3}/i

const number = /-?\d+(?:\.\d+)?(?:e[+-]?\d+)?/iy

/**
 * Finds the first number that JavaScript cannot represent: an integer that would be inexact, or a
 * number that is too large.
 */
export function lostNumberOfJson(text: string): string | undefined {
  if (!suspicious.test(text)) return undefined
  for (let at = 0; at < text.length; at++) {
    if (text[at] === '"') {
      at = endOfString(text, at)
      continue
    }
    number.lastIndex = at
    const [digits] = number.exec(text) ?? []
    if (digits === undefined) continue
    if (isLost(digits)) return digits
    at += digits.length - 1
  }
  return undefined
}

function isLost(digits: string): boolean {
  const value = Number(digits)
  if (!Number.isFinite(value)) return true
  return /^-?\d+$/.test(digits) && BigInt(value) !== BigInt(digits)
}

/** Returns the index of the closing quotation mark of the string that starts at `start`. */
function endOfString(text: string, start: number): number {
  for (let end = text.indexOf('"', start + 1); ; end = text.indexOf('"', end + 1)) {
    let backslashes = 0
    while (text[end - 1 - backslashes] === '\\') backslashes++
    if (backslashes % 2 === 0) return end
  }
}

/**
 * Returns the index after the value that starts at `start`. Uses no recursion, so the value may be
 * nested to any depth.
 */
function endOfValue(text: string, start: number): number {
  let depth = 0
  for (let at = start; at < text.length; at++) {
    const token = text[at]!
    if (token === '"') {
      at = endOfString(text, at)
      if (depth === 0) return at + 1
    } else if (token === '{' || token === '[') {
      depth++
    } else if (isEnd(token)) {
      // A number, true, false or null ends before the end of the enclosing value.
      if (depth === 0) return at
      if (--depth === 0) return at + 1
    } else if (depth === 0 && (token === ',' || isSpace(text, at))) {
      return at
    }
  }
  return text.length
}

function isEnd(token: string): boolean {
  return token === '}' || token === ']'
}

function afterComma(text: string, end: number): number {
  const at = afterSpace(text, end)
  return text[at] === ',' ? afterSpace(text, at + 1) : at
}
