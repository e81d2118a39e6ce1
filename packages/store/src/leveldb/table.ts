/**
 * A table of LevelDB: data blocks, a filter, a block that names the filter, an index of the data blocks, and a
 * footer with the handles of the last two. A type of 1 byte and a checksum follow each block.
 */
import { type FlippedBit, flippedBit, levelChecksum } from './checksum.js'
import { type LevelEntry, entriesOfBlock, pairsOfBlock, userKey } from './entries.js'
import { Fields } from './fields.js'
import { uncompress } from './snappy.js'

/** Where a block is in its table. LevelDB calls this a handle. */
export interface BlockHandle {
  readonly offset: number
  readonly length: number
}

export interface TableBlock extends BlockHandle {
  /** False for the parts that only help to find entries. */
  readonly hasEntries: boolean
  readonly isIntact: boolean
  /** Its keys are between these two, inclusive. Undefined means the first or last key of the table. */
  readonly from?: Buffer | undefined
  readonly to?: Buffer | undefined
}

interface Footer {
  readonly filters: BlockHandle
  readonly index: BlockHandle
}

export const trailerBytes = 5
export const footerBytes = 48
const magic = Buffer.from('57fb808b247547db', 'hex')
const compressed = 1

/** In larger blocks, other damage would too often look like one flipped bit. */
const correctedBytesMax = 256 * 1024

export class Table {
  /** The flipped bits that `blocks` has corrected in memory. */
  readonly corrected: FlippedBit[] = []
  readonly #file: Buffer

  constructor(file: Buffer) {
    this.#file = file
  }

  /** Checks each block. Without an intact footer and index, the whole file is one damaged block. */
  *blocks(): Generator<TableBlock, void, undefined> {
    const footer = this.#footer() ?? this.#correctFooter()
    if (footer === undefined || !this.#check(footer.index)) {
      yield { offset: 0, length: this.#file.length, hasEntries: true, isIntact: false }
      return
    }
    let from: Buffer | undefined
    for (const [key, value] of pairsOfBlock(this.#content(footer.index))) {
      const { offset, length } = handleIn(new Fields(value))
      const to = userKey(key)
      yield {
        offset,
        length,
        hasEntries: true,
        isIntact: this.#check({ offset, length }),
        from,
        to,
      }
      from = to
    }
    const isIntact = this.#check(footer.filters)
    yield { ...footer.filters, hasEntries: false, isIntact }
    for (const [, value] of isIntact ? pairsOfBlock(this.#content(footer.filters)) : []) {
      const handle = handleIn(new Fields(value))
      yield { hasEntries: false, isIntact: this.#check(handle), ...handle }
    }
  }

  /** The entries of an intact data block, in the order of their keys. */
  entries(block: BlockHandle): LevelEntry[] {
    return entriesOfBlock(this.#content(block))
  }

  #content(handle: BlockHandle): Buffer {
    return contentOf(this.#file, handle)
  }

  #matches(handle: BlockHandle): boolean {
    return matchesChecksum(this.#file, handle)
  }

  /** True if a block is intact, or is so after the correction of one bit. */
  #check(handle: BlockHandle): boolean {
    if (endOf(handle) > this.#file.length) return false
    if (this.#matches(handle)) return true
    if (handle.length > correctedBytesMax) return false
    const bit = flippedBit(this.#file.subarray(handle.offset, endOf(handle)))
    if (bit === undefined) return false
    const unpacks = (): boolean => unlessInvalid(() => this.#content(handle)) !== undefined
    return this.#correct({ offset: handle.offset + bit.offset, mask: bit.mask }, unpacks)
  }

  #footer(): Footer | undefined {
    return decodeFooter(this.#file.subarray(-footerBytes), this.#file.length)
  }

  #correctFooter(): Footer | undefined {
    const isRight = (): boolean => {
      const footer = this.#footer()
      return footer !== undefined && this.#matches(footer.filters) && this.#matches(footer.index)
    }
    const { length } = this.#file
    for (let offset = Math.max(length - footerBytes, 0); offset < length; offset++) {
      for (let mask = 1; mask < 256; mask *= 2) {
        if (this.#correct({ offset, mask }, isRight)) return this.#footer()
      }
    }
    return undefined
  }

  /** Flips a bit, and flips it back unless the result is right. */
  #correct(bit: FlippedBit, isRight: () => boolean): boolean {
    this.#file[bit.offset]! ^= bit.mask
    const isCorrected = isRight()
    if (isCorrected) this.corrected.push(bit)
    else this.#file[bit.offset]! ^= bit.mask
    return isCorrected
  }
}

/** The footer has no checksum, but its two blocks must lie right before it. */
export function decodeFooter(bytes: Buffer, tableBytes: number): Footer | undefined {
  if (bytes.length < footerBytes || !magic.equals(bytes.subarray(-magic.length))) return undefined
  return unlessInvalid(() => {
    const fields = new Fields(bytes)
    const [filters, index] = [handleIn(fields), handleIn(fields)]
    const fits = endOf(filters) === index.offset && endOf(index) === tableBytes - footerBytes
    return fits ? { filters, index } : undefined
  })
}

export function matchesChecksum(bytes: Buffer, handle: BlockHandle): boolean {
  const at = endOf(handle) - 4
  return (
    at + 4 <= bytes.length && bytes.readUInt32LE(at) === levelChecksum(bytes, handle.offset, at)
  )
}

export function isCompressed(bytes: Buffer, { offset, length }: BlockHandle): boolean {
  return bytes[offset + length] === compressed
}

export function contentOf(bytes: Buffer, handle: BlockHandle): Buffer {
  const stored = bytes.subarray(handle.offset, handle.offset + handle.length)
  return isCompressed(bytes, handle) ? uncompress(stored) : stored
}

export function handleIn(fields: Fields): BlockHandle {
  return { offset: fields.varint(), length: fields.varint() }
}

export function endOf({ offset, length }: BlockHandle): number {
  return offset + length + trailerBytes
}

function unlessInvalid<Result>(decode: () => Result): Result | undefined {
  try {
    return decode()
  } catch (error) {
    if (error instanceof RangeError) return undefined
    throw error
  }
}
