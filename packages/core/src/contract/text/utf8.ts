/** UTF-8 for names and labels. Most are short ASCII, for which the platform's codecs take ten times as long. */

declare class TextEncoder {
  encode(text: string): Uint8Array
  encodeInto(text: string, bytes: Uint8Array): { written: number }
}
declare class TextDecoder {
  constructor(encoding: 'utf-8', options: { ignoreBOM: true })
  decode(bytes: Uint8Array): string
}

const encoder = new TextEncoder()
// A name may start with a byte order mark, which the decoder must keep.
const decoder = new TextDecoder('utf-8', { ignoreBOM: true })

/** V8 keeps arrays of up to this many bytes in its heap. */
const shortMax = 64

export function bytesOfText(text: string): Uint8Array {
  const { length } = text
  if (length > shortMax) return encoder.encode(text)
  const bytes = new Uint8Array(length)
  for (let at = 0; at < length; at++) {
    const code = text.charCodeAt(at)
    if (code >= 0x80) return encoder.encode(text)
    bytes[at] = code
  }
  return bytes
}

/** Writes a text, which takes up to 3 bytes for each character, and returns the offset after it. */
export function putText(bytes: Uint8Array, begin: number, text: string): number {
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at)
    if (code >= 0x80) return begin + encoder.encodeInto(text, bytes.subarray(begin)).written
    bytes[begin + at] = code
  }
  return begin + text.length
}

const poolBytes = 16 * 1024

/** Encodes many texts into shared memory, which takes longer to allocate than to fill. */
export class PooledEncoder {
  #pool = new Uint8Array(0)

  encode(text: string): Uint8Array {
    const bytesMax = 3 * text.length
    if (bytesMax > poolBytes / 4) return encoder.encode(text)
    if (bytesMax > this.#pool.length) this.#pool = new Uint8Array(poolBytes)
    const bytes = this.#pool.subarray(0, encoder.encodeInto(text, this.#pool).written)
    this.#pool = this.#pool.subarray(bytes.length)
    return bytes
  }
}

/** Decodes the bytes from `from` to `to`, which is excluded. */
export function textOfBytes(bytes: Uint8Array, from: number, to: number): string {
  if (to - from > shortMax || to < from) return decoder.decode(bytes.subarray(from, to))
  const codes = new Array<number>(to - from)
  for (let at = from; at < to; at++) {
    if ((codes[at - from] = bytes[at]!) >= 0x80) return decoder.decode(bytes.subarray(from, to))
  }
  return String.fromCharCode(...codes)
}

const repeated = /* @__PURE__ */ new Array<string>(256).fill('')

/** Like `textOfBytes`, for the few texts that come again and again, such as types. */
export function repeatedText(bytes: Uint8Array, from: number, to: number): string {
  const length = to - from
  const slot = (31 * length + 7 * bytes[from]! + bytes[from + (length >> 1)]!) & 255
  const known = repeated[slot]!
  let same = 0
  if (known.length === length)
    while (same < length && known.charCodeAt(same) === bytes[from + same]) same++
  if (same === length && length > 0) return known
  const text = textOfBytes(bytes, from, to)
  // Only in ASCII are characters and bytes the same.
  if (text.length === length) repeated[slot] = text
  return text
}
