/**
 * The label index knows types and tags by hashes of 32 bits: FNV-1a of their UTF-8 bytes, with all
 * bits mixed at the end. Different labels may share a hash, so readers compare the labels of each
 * block that they find.
 */

/** The hash before the first byte. Types and tags with the same text have different hashes. */
export const hashOfNothing = { type: 0x811c9dc5, tag: 0x9dc5811c } as const

/** The hash with one more byte. */
export function hashWith(hash: number, byte: number): number {
  return Math.imul(hash ^ byte, 0x01000193)
}

/** The hash after the last byte. */
export function endOfHash(hash: number): number {
  let mixed = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b)
  mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35)
  return (mixed ^ (mixed >>> 16)) >>> 0
}

/** The hash of the bytes from `from` to `to`, which is excluded. */
export function labelHash(
  kind: keyof typeof hashOfNothing,
  bytes: Uint8Array,
  from = 0,
  to = bytes.length,
): number {
  let hash: number = hashOfNothing[kind]
  for (let at = from; at < to; at++) hash = hashWith(hash, bytes[at]!)
  return endOfHash(hash)
}
