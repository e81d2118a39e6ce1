/**
 * The mark of a store tells pointers from values, and salts the checksums of groups. If the file `state` is
 * lost, the header of any group still gives away the CRC-32 of the mark, which is enough for both.
 */
import { crc32 } from 'node:zlib'
import { type ValueLocation, Pointers, markBytes } from '../format/pointer.js'
import { startValueOf } from './checksums.js'

const zeros = new Uint8Array(markBytes)
const checkedBytes = 36
const votersMax = 9

export class StoreMark {
  readonly #checksum: number

  /** `checksum` is the CRC-32 of the mark. */
  constructor(checksum: number) {
    this.#checksum = checksum
  }

  /** Returns the mark that fits most of the first headers in a segment; undefined if it has none. */
  static ofSegment(file: Buffer, segment: number): StoreMark | undefined {
    const salts: number[] = []
    for (
      let at = file.indexOf('gos1');
      at >= 0 && at + checkedBytes + 4 <= file.length && salts.length < votersMax;
    ) {
      salts.push(
        startValueOf(file.subarray(at, at + checkedBytes), file.readUInt32LE(at + checkedBytes)),
      )
      // Skips the content of the group, because events may have headers of other stores in them.
      const end = at + checkedBytes + file.readUInt32LE(at + 4) + file.readUInt32LE(at + 8)
      at = file.indexOf('gos1', end < file.length ? end : at + 1)
    }
    const votes = (salt: number): number => salts.filter((other) => other === salt).length
    const [salt] = [...salts].sort((one, other) => votes(other) - votes(one))
    return salt === undefined ? undefined : new StoreMark((salt ^ effectOf(segment)) >>> 0)
  }

  saltOf(segment: number): number {
    return (this.#checksum ^ effectOf(segment)) >>> 0
  }

  /** Returns undefined if the value is not a pointer. */
  locationOf(value: Uint8Array): ValueLocation | undefined {
    const mark = value.subarray(0, markBytes)
    const location = new Pointers(mark).decode(value)
    return location !== undefined && crc32(mark) === this.#checksum ? location : undefined
  }
}

/** How the number of a segment changes the checksum of any mark. */
function effectOf(segment: number): number {
  return crc32(zeros, segment) ^ crc32(zeros)
}
