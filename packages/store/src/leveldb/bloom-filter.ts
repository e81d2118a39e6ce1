/** LevelDB's filter for the keys of a block: some bytes of bits, and then the number of bits that each key sets. */

const factor = 0xc6a4a793

/** The hash from which LevelDB derives the bits of a key. */
export function bloomHash(key: Uint8Array): number {
  let hash = 0xbc9f1d34 ^ Math.imul(key.length, factor)
  for (let at = 0; at < key.length; at += 4) {
    const count = Math.min(key.length - at, 4)
    let word = 0
    for (let byte = 0; byte < count; byte++) word |= key[at + byte]! << (8 * byte)
    hash = Math.imul(hash + word, factor)
    hash ^= hash >>> (count === 4 ? 16 : 24)
  }
  return hash
}

/** False if the filter between two offsets has no key with this hash. */
export function mayHave(bytes: Uint8Array, from: number, to: number, hash: number): boolean {
  const bits = 8 * (to - from - 1)
  const step = (hash >>> 17) | (hash << 15)
  for (let probe = 0; probe < bytes[to - 1]!; probe++) {
    const bit = ((hash + Math.imul(probe, step)) >>> 0) % bits
    if ((bytes[from + (bit >>> 3)]! & (1 << (bit & 7))) === 0) return false
  }
  return true
}
