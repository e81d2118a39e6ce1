import { bytesOfText } from '../text/utf8.js'

const [offsetBasis, prime] = [0x811c9dc5, 0x01000193]

/**
 * 32-bit FNV-1a hash; `seed` is the hash of the bytes before. Tells whether two exports hold the
 * same records. A CRC-32 cannot do this: records end with their own CRC-32, and the CRC-32 of such
 * bytes depends only on their length.
 */
export function contentHash(bytes: Uint8Array, seed = offsetBasis): number {
  let hash = seed
  for (let at = 0; at < bytes.length; at++) hash = Math.imul(hash ^ bytes[at]!, prime)
  return hash >>> 0
}

/** The same for a text in UTF-8. */
export function textHash(text: string, seed = offsetBasis): number {
  let hash = seed
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at)
    if (code >= 0x80) return contentHash(bytesOfText(text), seed)
    hash = Math.imul(hash ^ code, prime)
  }
  return hash >>> 0
}
