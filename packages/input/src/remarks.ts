/** Recognises lines that people and chat programs put around data. */
import { InputError } from './input-error.js'

export type Remark = 'a Markdown fence' | 'a comment'

const fence = /^\s*(`{3,}|~{3,})\s*[\w+-]*\s*$/
const clearComment = /^\s*((#+|\/\/+|--)\s+\S|\/\*\s|<!--)/
const possibleComment = /^\s*(#|\/\/|\/\*|--)/

/** The bytes with which a remark begins: ` ~ # / - < */
const firstBytes = new Set(Buffer.from('`~#/-<'))

/** For a line that may also be data, such as `#ff0000`. */
export function remarkOf(line: string): Remark | undefined {
  if (fence.test(line)) return 'a Markdown fence'
  return clearComment.test(line) ? 'a comment' : undefined
}

/** As `remarkOf`, and fast for most lines. */
export function remarkOfBytes(line: Uint8Array): Remark | undefined {
  const first = line.find((byte) => byte !== 0x20 && byte !== 0x09)
  return firstBytes.has(first ?? 0) ? remarkOf(String(line.subarray(0, 200))) : undefined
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
