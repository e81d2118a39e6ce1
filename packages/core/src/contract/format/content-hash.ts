/**
 * 32-bit FNV-1a hash; `seed` is the hash of the bytes before. Tells whether two exports hold the
 * same records. A CRC-32 cannot do this: records end with their own CRC-32, and the CRC-32 of such
 * bytes depends only on their length.
 */
export function contentHash(bytes: Uint8Array, seed = 0x811c9dc5): number {
  let hash = seed
  for (const byte of bytes) hash = Math.imul(hash ^ byte, 0x01000193)
  return hash >>> 0
}
