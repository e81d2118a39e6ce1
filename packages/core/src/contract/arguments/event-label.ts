import { ArgumentError } from '../errors.js'
import { labelBytesMax } from '../limits.js'
import { describeValue } from './names.js'
import { bytesOfText } from '../text/utf8.js'

const forbidden = /[\p{Cc}\p{Surrogate}]/u

/** Throws ArgumentError unless the value is a type or a tag: 1 to 255 bytes of printable text. */
export function checkLabel(what: string, label: unknown): void {
  if (typeof label !== 'string') {
    throw new ArgumentError(`${what} must be a string; got ${describeValue(label)}`)
  }
  if (isPlainLabel(label)) return
  if (label === '') throw new ArgumentError(`${what} must have at least one character; got ''`)
  if (label.length > labelBytesMax || isLonger(label)) {
    throw new ArgumentError(
      `${what} can have at most ${labelBytesMax} bytes of UTF-8; got ${JSON.stringify(label.slice(0, 40))}…`,
    )
  }
  if (forbidden.test(label)) {
    throw new ArgumentError(
      `${what} cannot contain control characters or lone surrogates; got ${JSON.stringify(label)}`,
    )
  }
}

/** Most labels are short ASCII, and appends check very many. */
function isPlainLabel(label: string): boolean {
  const { length } = label
  for (let at = 0; at < length; at++) {
    const code = label.charCodeAt(at)
    if (code < 0x20 || code > 0x7e) return false
  }
  return length > 0 && length <= labelBytesMax
}

/** No character takes more than 3 bytes for each unit of its length. */
function isLonger(label: string): boolean {
  return label.length * 3 > labelBytesMax && bytesOfText(label).length > labelBytesMax
}
