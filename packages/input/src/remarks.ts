/** Recognises lines that people and chat programs put around data. */
import { InputError } from './input-error.js'

export type Remark = 'a Markdown fence' | 'a comment'

const fence = /^\s*(`{3,}|~{3,})\s*[\w+-]*\s*$/
const clearComment = /^\s*((#+|\/\/+|--)(\s+\S|\[?\{")|\/\/+\s*$|\/\*+(\s|$)|<!--)/
const possibleComment = /^\s*(#|\/\/|\/\*|--)/

/** Remarks that are longer than this are the data. */
const leadingBytesMax = 16 * 1024

/** The bytes with which a remark begins: ` ~ # / - < */
const firstBytes = new Set(Buffer.from('`~#/-<'))

/** For a line that may also be data, such as `#ff0000`. */
export function remarkOf(line: string): Remark | undefined {
  if (fence.test(line)) return 'a Markdown fence'
  return clearComment.test(line) ? 'a comment' : undefined
}

/** Whether a line may be a remark. This is fast for all other lines. */
export function beginsLikeRemark(line: Uint8Array): boolean {
  return firstBytes.has(line.find((byte) => byte !== 0x20 && byte !== 0x09) ?? 0)
}

/** For a line that may be the header of a table, such as `#,name` or `#id,name`. */
export function remarkOfHeader(line: string): Remark | undefined {
  const isHeader = /^\s*#[\p{L}\p{N}_.-]*\s*([,;\t|]|$)/u.test(line) && !/\d[-/.:]\d/.test(line)
  return isHeader ? undefined : remarkOfRefused(line)
}

/**
 * Returns how many bytes the remarks at the beginning of a text have, or undefined if more may follow. A pipe with
 * lines such as `#ff0000` must not wait for its end, so only one of those counts.
 */
export function leadingRemarkBytes(start: Uint8Array): number | undefined {
  // With one character for each byte, positions in the text are those of the bytes.
  const text = Buffer.from(start.subarray(0, leadingBytesMax)).toString('latin1')
  let bytes = 0
  let doubtful = 0
  for (const [part] of text.matchAll(/[ \t]*\/\*(?=[\s*])[^]*?(\*\/.*\r?\n|$)|[^\n]*\n?/g)) {
    if (part.trim() !== '' && !beginsLikeRemark(start.subarray(bytes))) return bytes
    if (bytes + part.length === text.length && !part.endsWith('\n')) break
    if (part.trim() !== '' && remarkOf(part) === undefined) {
      if (remarkOfRefused(part) === undefined || ++doubtful > 1) return bytes
    }
    bytes += part.length
  }
  return text.length < leadingBytesMax ? undefined : 0
}

/** For a line that cannot be data. */
export function remarkOfRefused(line: string): Remark | undefined {
  if (/^\s*(```|~~~)/.test(line)) return 'a Markdown fence'
  return remarkOf(line) ?? (possibleComment.test(line) ? 'a comment' : undefined)
}

/** Throws if a line that cannot be data is a remark. `expected` is what should be there. */
export function refuseRemark(line: string, place: string, expected: string): void {
  const remark = remarkOfRefused(line)
  if (remark === undefined) return
  throw new InputError(`${place} is ${remark}, not ${expected}`, {
    advice: 'Remove such lines from the input',
  })
}
