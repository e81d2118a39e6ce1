/** What the linearity of a CRC-32 lets a repair work out. */
import { crc32 } from 'node:zlib'

const polynomial = 0xedb88320

/** In more bytes, other damage would too often look like one flipped bit. */
const correctedBytesMax = 64 * 1024

/** Finds the start value with which some bytes have a checksum. */
export function startValueOf(bytes: Uint8Array, checksum: number): number {
  let value = checksum ^ crc32(bytes)
  for (let bit = 0; bit < bytes.length * 8; bit++) {
    value = value < 0 ? ((value ^ polynomial) << 1) | 1 : value << 1
  }
  return value >>> 0
}

/** Flips the one bit by which bytes differ from their checksum. Returns false if there is no such bit. */
export function correctBit(bytes: Uint8Array, checksum: number): boolean {
  if (bytes.length > correctedBytesMax) return false
  const difference = checksum ^ crc32(bytes)
  let effect = 1
  for (let bit = bytes.length * 8 - 1; bit >= 0; bit--) {
    effect = (effect >>> 1) ^ (polynomial & -(effect & 1))
    if (effect !== difference) continue
    bytes[bit >> 3]! ^= 1 << (bit & 7)
    return true
  }
  return false
}
