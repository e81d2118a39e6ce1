/** Turns bytes from outside into text. The decoder of Node.js misreads euc-kr and big5, even with `fatal`. */
import { TextDecoder, getBOMEncoding } from '@exodus/bytes/encoding.js'

export type Decoder = InstanceType<typeof globalThis.TextDecoder>

/**
 * Returns the decoder for a text that begins with `start`. A byte order mark overrides `label`, which is one of the
 * Encoding Standard. Throws a RangeError for any other label. The decoder throws a TypeError for invalid bytes.
 */
export function decoderOf(start: Uint8Array, label = 'utf-8'): Decoder {
  return new TextDecoder(getBOMEncoding(start) ?? label, { fatal: true })
}
