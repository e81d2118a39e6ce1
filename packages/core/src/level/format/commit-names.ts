import { uint64LittleEndian } from '../../contract/format/fixed-integers.js'
import { RecordReader } from '../../contract/format/record.js'

const idBytes = 8

/**
 * The blocks that a `commits` entry names, each by its topic and its last id. A short read needs few of them, so each
 * is decoded only when it is asked for.
 */
export class CommitNames {
  /** The id in the entry's key. No event of the commit has a higher one. */
  readonly id: bigint
  readonly count: number
  /** True if the events of its blocks may interleave. */
  readonly hasMerged: boolean
  readonly #bytes: Uint8Array
  /** Where each name begins, and where the last one ends. */
  readonly #offsets: number[]

  /** Takes the bytes of `encodeCommit`. Throws RecordError if they are damaged. */
  constructor(id: bigint, bytes: Uint8Array) {
    const reader = new RecordReader(bytes)
    this.id = id
    this.count = reader.number()
    this.#bytes = bytes
    this.#offsets = [reader.position]
    for (let left = this.count; left > 0; left--) {
      reader.skip(reader.number() + idBytes)
      this.#offsets.push(reader.position)
    }
    this.hasMerged = !reader.ended
  }

  topicAt(index: number): string {
    return new RecordReader(this.#bytes, { at: this.#offsets[index]!, verified: true }).text()
  }

  lastIdAt(index: number): bigint {
    return uint64LittleEndian(this.#bytes, this.#offsets[index + 1]! - idBytes)
  }

  /** The index of the first block that ends at or after an id; `count` if there is none. */
  indexOf(id: bigint): number {
    let low = 0
    for (let high = this.count; low < high;) {
      const middle = (low + high) >>> 1
      if (this.lastIdAt(middle) < id) low = middle + 1
      else high = middle
    }
    return low
  }
}
