/** LevelDB's checksum: a CRC-32C, which it stores rotated and with a constant added. */

const polynomial = 0x82f63b78
const maskDelta = 0xa282ead8

/** Four tables of 256 entries, so that a step takes four bytes. Bun lacks `zlib.crc32c`. */
const effects = Int32Array.from({ length: 1024 }, (_, at) => {
  let effect = at & 255
  for (let bits = 8 * (1 + (at >> 8)); bits > 0; bits--) effect = shifted(effect)
  return effect
})

/** The checksum of some bytes, as LevelDB stores it. */
export function levelChecksum(bytes: Uint8Array, from = 0, to = bytes.length): number {
  const view = new DataView(bytes.buffer, bytes.byteOffset)
  let crc = -1
  let at = from
  for (; at + 4 <= to; at += 4) {
    crc ^= view.getInt32(at, true)
    crc =
      effects[768 + (crc & 255)]! ^
      effects[512 + ((crc >>> 8) & 255)]! ^
      effects[256 + ((crc >>> 16) & 255)]! ^
      effects[crc >>> 24]!
  }
  for (; at < to; at++) crc = (crc >>> 8) ^ effects[(crc ^ bytes[at]!) & 255]!
  crc = ~crc
  return (((crc >>> 15) | (crc << 17)) + maskDelta) >>> 0
}

/** Searches the end of a block of a table. Returns its length with the type, which its checksum follows. */
export function checkedLength(file: Buffer, from: number): number | undefined {
  for (let crc = -1, at = from; at + 4 < file.length; at++) {
    crc = (crc >>> 8) ^ effects[(crc ^ file[at]!) & 255]!
    if (file[at]! <= 1 && ~crc === unmasked(file.readUInt32LE(at + 1))) return at + 1 - from
  }
  return undefined
}

export interface FlippedBit {
  readonly offset: number
  readonly mask: number
}

/**
 * Finds the one bit by which bytes differ from the checksum in their last four. No two flipped bits look like
 * one to a CRC-32C. Larger damage does with a chance of 1 in 130,000 for a block of 4 KiB.
 */
export function flippedBit(bytes: Buffer): FlippedBit | undefined {
  const end = bytes.length - 4
  const stored = bytes.readUInt32LE(end)
  const actual = levelChecksum(bytes, 0, end)
  for (let bit = 0; bit < 32; bit++) {
    if ((stored ^ actual) === 1 << bit) return bitAt(end * 8 + bit)
  }
  // The effect of a bit on a CRC depends only on its distance from the end.
  const difference = unmasked(stored) ^ unmasked(actual)
  let effect = 1
  for (let bit = end * 8 - 1; bit >= 0; bit--) {
    effect = shifted(effect)
    if (effect === difference) return bitAt(bit)
  }
  return undefined
}

function shifted(crc: number): number {
  return (crc >>> 1) ^ (polynomial & -(crc & 1))
}

function bitAt(bit: number): FlippedBit {
  return { offset: Math.floor(bit / 8), mask: 1 << (bit % 8) }
}

function unmasked(checksum: number): number {
  const rotated = (checksum - maskDelta) >>> 0
  return (rotated >>> 17) | (rotated << 15)
}
