/** Tells which bytes of a table LevelDB uses for a read. It has verified copies of the table's index and filter. */
import { readBytes } from '../system/files.js'
import { compareKeys } from '../keys.js'
import { mayHave } from './bloom-filter.js'
import { pairsOfBlock, suffixBytes } from './entries.js'
import { Fields } from './fields.js'
import {
  type BlockHandle,
  contentOf,
  decodeFooter,
  endOf,
  footerBytes,
  isCompressed,
  matchesChecksum,
  handleIn,
  trailerBytes,
} from './table.js'

/** Some bytes of a table, and how to tell that they are right. */
export interface TableSpan extends BlockHandle {
  isIntact(bytes: Buffer): boolean
}

/** The versions of a key that a read may have looked at. */
export type Versions = 'newest' | 'all'

/** The verified content of a block, and where the file has it. */
interface Copy {
  readonly offset: number
  readonly content: Buffer
  /** True if LevelDB has no copy of its own, and uses the bytes of the file for each read. */
  readonly isMapped: boolean
}

export const spanBytesMax = 64 * 1024

export class TableLayout {
  readonly #index: Copy
  readonly #filter: Copy | undefined
  /** For each data block: where its key in the index begins and ends. No key of the block is higher. */
  readonly #keys: Uint32Array
  /** Where each data block begins, and where the last one ends. */
  readonly #offsets: Float64Array

  private constructor(index: Copy, filter: Copy | undefined) {
    const { content } = index
    // In an index, each key is whole, and so each entry is a restart point.
    const count = content.readUInt32LE(content.length - 4)
    this.#index = index
    this.#filter = filter
    this.#keys = new Uint32Array(2 * count)
    this.#offsets = new Float64Array(count + 1)
    const fields = new Fields(content)
    for (let block = 0; block < count; block++) {
      fields.varint()
      const keyBytes = fields.varint()
      fields.varint()
      this.#keys[2 * block] = fields.at
      this.#keys[2 * block + 1] = (fields.at += keyBytes) - suffixBytes
      this.#offsets[block + 1] = endOf(handleIn(fields))
    }
  }

  /** Resolves with undefined if the end of the table is damaged. Rejects with the errors of the file system. */
  static async read(file: number, bytes: number): Promise<TableLayout | undefined> {
    const copyOf = async (handle: BlockHandle): Promise<Copy | undefined> => {
      const { offset, length } = handle
      const stored = await readBytes(file, offset, endOf(handle) - offset)
      const own = { offset: 0, length }
      if (!matchesChecksum(stored, own)) return undefined
      return { offset, content: contentOf(stored, own), isMapped: !isCompressed(stored, own) }
    }
    const footer = decodeFooter(await readBytes(file, bytes - footerBytes, footerBytes), bytes)
    const index = footer && (await copyOf(footer.index))
    const filters = footer && (await copyOf(footer.filters))
    if (index === undefined || filters === undefined) return undefined
    const [named] = pairsOfBlock(filters.content)
    if (named === undefined) return new TableLayout(index, undefined)
    const filter = await copyOf(handleIn(new Fields(named[1])))
    return filter && new TableLayout(index, filter)
  }

  get memoryBytes(): number {
    const copies = this.#index.content.length + (this.#filter?.content.length ?? 0)
    return copies + this.#keys.byteLength + this.#offsets.byteLength
  }

  /**
   * Adds the bytes that a search for a key depends on. There are none if the table lacks it, as the filter mostly tells.
   * The versions of a key may fill many blocks. The newest comes first, so a search for it needs no others.
   */
  addForKey(
    spans: TableSpan[],
    key: Uint8Array,
    hash: number,
    withFilter: boolean,
    versions: Versions,
  ): void {
    const before = spans.length
    const first = this.#blockAt(key, 0)
    const end = versions === 'newest' ? Math.min(first + 2, this.#count) : this.#count
    for (let block = first; block < end; block++) {
      if (this.#passesFilter(block, hash, withFilter ? spans : undefined))
        spans.push(this.#blocks(block, block + 1))
      if (this.#compare(block, key) > 0) break
    }
    if (spans.length > before) this.#addIndex(spans)
  }

  /**
   * Adds the bytes that a scan between two keys depends on, inclusive. It looks at the next entry beyond them too.
   * `versions` tells how far it has gone in those of `high`.
   */
  addForRange(
    spans: TableSpan[],
    low: Uint8Array | undefined,
    high: Uint8Array | undefined,
    reverse: boolean,
    versions: Versions,
  ): void {
    const offsets = this.#offsets
    const begin = low === undefined ? 0 : this.#blockAt(low, 0) - (reverse ? 1 : 0)
    const last = high === undefined ? Infinity : this.#blockAt(high, versions === 'all' ? 1 : 0)
    // The key of a block in the index may be higher than its last entry.
    const end = Math.min(last + 2, this.#count)
    for (let first = Math.max(begin, 0); first < end;) {
      let next = first + 1
      while (next < end && offsets[next + 1]! - offsets[first]! <= spanBytesMax) next++
      spans.push(this.#blocks(first, next))
      first = next
    }
    this.#addIndex(spans)
  }

  get #count(): number {
    return this.#offsets.length - 1
  }

  /** The first block that may have a key. With a `skips` of 1, the first that may have a higher one. */
  #blockAt(key: Uint8Array, skips: 0 | 1): number {
    let low = 0
    for (let high = this.#count; low < high;) {
      const middle = (low + high) >>> 1
      if (this.#compare(middle, key) < skips) low = middle + 1
      else high = middle
    }
    return low
  }

  #compare(block: number, key: Uint8Array): number {
    return compareKeys(this.#index.content, key, this.#keys[2 * block], this.#keys[2 * block + 1])
  }

  #blocks(first: number, end: number): TableSpan {
    const offsets = this.#offsets
    const offset = offsets[first]!
    const isIntact = (bytes: Buffer): boolean => {
      for (let block = first; block < end; block++) {
        const length = offsets[block + 1]! - offsets[block]! - trailerBytes
        if (!matchesChecksum(bytes, { offset: offsets[block]! - offset, length })) return false
      }
      return true
    }
    return { offset, length: offsets[end]! - offset, isIntact }
  }

  /** The filter block ends with the offsets of its filters, the offset of these offsets, and the bytes that each covers. */
  #passesFilter(block: number, hash: number, spans: TableSpan[] | undefined): boolean {
    const filter = this.#filter
    if (filter === undefined) return true
    const { content } = filter
    const number = Math.floor(this.#offsets[block]! / (1 << content[content.length - 1]!))
    const at = content.readUInt32LE(content.length - 5) + 4 * number
    const from = content.readUInt32LE(at)
    const to = content.readUInt32LE(at + 4)
    if (!mayHave(content, from, to, hash)) return false
    spans?.push(partOf(filter, at, at + 8), partOf(filter, from, to))
    return true
  }

  #addIndex(spans: TableSpan[]): void {
    if (this.#index.isMapped) spans.push(partOf(this.#index, 0, this.#index.content.length))
  }
}

function partOf({ offset, content }: Copy, from: number, to: number): TableSpan {
  const isIntact = (bytes: Buffer): boolean => content.compare(bytes, 0, to - from, from, to) === 0
  return { offset: offset + from, length: to - from, isIntact }
}
