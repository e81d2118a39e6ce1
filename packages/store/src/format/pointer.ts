/**
 * A large value is in a segment, and the database below has a pointer to it:
 *
 *     12  the mark of the store: random bytes, so that no other value begins with them
 *      4  number of the segment
 *      8  offset of the value in the segment
 *      4  length
 *      4  CRC-32 of the value
 *
 * All numbers are little-endian. A value that is written and begins with the mark goes to a segment
 * too, however small it is. So a pointer cannot be confused with a value. That holds as well for
 * values that were written before the directory had a mark.
 */
import { putNumber, takeNumber, viewOf } from '@goethe/core/internal/format'

export const markBytes = 12
const pointerBytes = 32

/** Where a large value is: what a pointer contains. */
export interface ValueLocation {
  readonly segment: number
  readonly offset: number
  readonly length: number
  readonly checksum: number
}

export class Pointers {
  readonly mark: Uint8Array
  /** Copying a pointer is faster than making a view of it. */
  readonly #copy = new Uint8Array(pointerBytes)
  readonly #view = viewOf(this.#copy)

  /** `mark` has `markBytes` random bytes. */
  constructor(mark: Uint8Array) {
    this.mark = mark
  }

  /** Whether a value begins with the mark: it is a pointer, or must not be stored as it is. */
  isMarked(value: Uint8Array): boolean {
    if (value.length < markBytes) return false
    for (let at = 0; at < markBytes; at++) if (value[at] !== this.mark[at]) return false
    return true
  }

  encode({ segment, offset, length, checksum }: ValueLocation): Uint8Array {
    const bytes = Buffer.allocUnsafe(pointerBytes)
    bytes.set(this.mark)
    const view = viewOf(bytes)
    view.setUint32(12, segment, true)
    putNumber(view, 16, offset)
    view.setUint32(24, length, true)
    view.setUint32(28, checksum, true)
    return bytes
  }

  /** Returns undefined if the value is not a pointer. */
  decode(value: Uint8Array): ValueLocation | undefined {
    if (value.length !== pointerBytes || !this.isMarked(value)) return undefined
    const view = this.#view
    this.#copy.set(value)
    return {
      segment: view.getUint32(12, true),
      offset: takeNumber(view, 16),
      length: view.getUint32(24, true),
      checksum: view.getUint32(28, true),
    }
  }
}

export function isSameLocation(one: ValueLocation, other: ValueLocation): boolean {
  return one.segment === other.segment && one.offset === other.offset
}
