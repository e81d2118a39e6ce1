/** A write in a log of LevelDB may have no other copy, so a repair corrects what it can. */
import { flippedBit, levelChecksum } from '../leveldb/checksum.js'
import { recordsOf } from '../leveldb/records.js'

const lengthAt = 4
const typeAt = 6
const headerBytes = 7

/** Corrects single flipped bits in memory. Returns the offsets of these records. */
export function correctRecords(file: Buffer): number[] {
  const corrected: number[] = []
  for (const { type, offset } of recordsOf(file)) {
    if (type !== 'intact' && correct(file.subarray(offset))) corrected.push(offset)
  }
  return corrected
}

function correct(bytes: Buffer): boolean {
  if (bytes.length < headerBytes) return false
  const length = bytes.readUInt16LE(lengthAt)
  // The checksum does not cover the length.
  for (let bit = 0; bit < 16; bit++) {
    const end = headerBytes + (length ^ (1 << bit))
    if (end > bytes.length || levelChecksum(bytes, typeAt, end) !== bytes.readUInt32LE(0)) continue
    bytes.writeUInt16LE(end - headerBytes, lengthAt)
    return true
  }
  if (headerBytes + length > bytes.length) return false
  const checked = bytes.subarray(typeAt, headerBytes + length)
  const bit = flippedBit(Buffer.concat([checked, bytes.subarray(0, lengthAt)]))
  if (bit === undefined) return false
  bytes[bit.offset < checked.length ? typeAt + bit.offset : bit.offset - checked.length]! ^=
    bit.mask
  return true
}
