/** Detects the encoding of a text from outside. */

/** An encoding that was detected from the first bytes of a text. */
export interface ShownEncoding {
  /** A label of the Encoding Standard, which TextDecoder knows, or `utf-32`, which it does not. */
  readonly encoding: 'utf-8' | 'utf-16le' | 'utf-16be' | 'utf-32'
  /** Length of the byte order mark in bytes; the mark is not a part of the text. */
  readonly markBytes: number
}

/** Number of bytes that `encodingOf` needs. */
export const encodingBytes = 4

/**
 * Detects the encoding from the first bytes of a text: by a byte order mark or, in UTF-16, by the
 * zeros beside ASCII characters. It assumes UTF-8 for any other text, which the caller must check.
 */
export function encodingOf(start: Uint8Array): ShownEncoding {
  const [a, b, c, d] = start
  if (a === 0xef && b === 0xbb && c === 0xbf) return { encoding: 'utf-8', markBytes: 3 }
  if (a === 0xff && b === 0xfe) {
    return c === 0 && d === 0
      ? { encoding: 'utf-32', markBytes: 4 }
      : { encoding: 'utf-16le', markBytes: 2 }
  }
  if (a === 0xfe && b === 0xff) return { encoding: 'utf-16be', markBytes: 2 }
  if (a === 0 && b === 0 && c === 0xfe && d === 0xff) return { encoding: 'utf-32', markBytes: 4 }
  if (isAscii(a) && b === 0 && isAscii(c) && d === 0) return { encoding: 'utf-16le', markBytes: 0 }
  if (a === 0 && isAscii(b) && c === 0 && isAscii(d)) return { encoding: 'utf-16be', markBytes: 0 }
  return { encoding: 'utf-8', markBytes: 0 }
}

/**
 * Decodes a complete text without its byte order mark. The detected encoding has priority over
 * `charset`, which may be any label of the Encoding Standard. Throws a TypeError if the bytes are
 * not valid in that encoding, and a RangeError for an unknown charset.
 */
export function decodeText(bytes: Uint8Array, charset = 'utf-8'): string {
  const { encoding, markBytes } = encodingOf(bytes)
  const isShown = encoding !== 'utf-8' || markBytes > 0
  return new TextDecoder(isShown ? encoding : charset, { fatal: true }).decode(bytes)
}

function isAscii(byte: number | undefined): boolean {
  return byte !== undefined && (byte >= 0x20 ? byte < 0x7f : byte >= 0x09 && byte <= 0x0d)
}
