import type { CheckedQuery } from '../../contract/arguments/event-query.js'
import { Block, blockOffsets } from '../../contract/format/block.js'
import { partsOf } from '../../contract/format/block-parts.js'
import { BlockRange } from '../../contract/format/block-range.js'
import { uint64LittleEndian } from '../../contract/format/fixed-integers.js'
import { cachedResultBytesMax } from './tuning.js'
import type { TopicPlace } from './topic-scan.js'

const noBytes = new Uint8Array(0)

/** About how much memory the objects of a result take. */
const overheadBytes = 600

/**
 * The events of a topic that match a query, from the first one up to an id. They are blocks in one buffer, which
 * costs the garbage collector little. Only copies go in and out.
 */
export class CachedResult {
  readonly key: string
  readonly topic: string
  /** The log's count of removals at which the topic still had these events. */
  mark: number
  /** The result lacks no event up to this id. */
  throughId = 0n
  /** The last event of the result. */
  last: TopicPlace | undefined
  /** Such a result has no events. It stays in the cache so that later reads do not copy them again. */
  isTooLong = false
  #bytes: Uint8Array = noBytes
  /** Where each block begins, and where the last one ends. */
  #offsets: number[] = [0]

  constructor(key: string, topic: string, mark: number) {
    this.key = key
    this.topic = topic
    this.mark = mark
  }

  get heldBytes(): number {
    return overheadBytes + 2 * this.key.length + this.#bytes.length + 12 * this.#offsets.length
  }

  /** Copies the events from an id on. */
  rangesFrom(id: bigint): BlockRange[] {
    const offsets = this.#offsets
    const first = id === 0n ? 0 : this.#blockWith(id)
    const begin = offsets[first]!
    const { buffer } = this.#bytes.slice(begin, offsets.at(-1))
    const ranges: BlockRange[] = []
    for (let at = first; at < offsets.length - 1; at++) {
      const bytes = new Uint8Array(buffer, offsets[at]! - begin, offsets[at + 1]! - offsets[at]!)
      const block = new Block(this.topic, bytes)
      const from = at === first ? block.indexOf(id) : 0
      if (from < block.count) ranges.push(new BlockRange(block, from, block.count))
    }
    return ranges
  }

  /** Takes a step of a scan that has skipped nothing behind `throughId`. Another scan may have added some of it. */
  add(ranges: readonly BlockRange[], match: CheckedQuery | undefined): void {
    const blocks: Block[] = []
    let end = this.#offsets.at(-1)!
    for (const range of ranges) {
      const { firstId, lastId } = range
      if (lastId <= this.throughId) continue
      const unknown = firstId > this.throughId ? range : range.within(this.throughId + 1n, lastId)
      for (const block of exactBlocks(match === undefined ? unknown : unknown.matching(match))) {
        blocks.push(block)
        end += block.bytes.length
      }
      if (end > cachedResultBytesMax) return this.#giveUp()
      this.throughId = lastId
    }
    if (blocks.length > 0) this.#append(blocks, end)
  }

  #append(blocks: readonly Block[], end: number): void {
    if (end > this.#bytes.length) {
      // An append follows most such reads, so the buffer gets room for more.
      const larger = new Uint8Array(Math.ceil(1.5 * end))
      larger.set(this.#bytes)
      this.#bytes = larger
    }
    for (const { bytes } of blocks) {
      const begin = this.#offsets.at(-1)!
      this.#bytes.set(bytes, begin)
      this.#offsets.push(begin + bytes.length)
    }
    const { lastId, lastSequence } = blocks.at(-1)!
    this.last = { id: lastId, sequence: lastSequence }
  }

  #giveUp(): void {
    this.isTooLong = true
    this.#bytes = noBytes
    this.#offsets = [0]
  }

  /** The last block that begins at or before an id, or else the first. Most such reads want the last events. */
  #blockWith(id: bigint): number {
    for (let at = this.#offsets.length - 2; at > 0; at--) {
      const firstId = uint64LittleEndian(this.#bytes, this.#offsets[at]! + blockOffsets.firstIdAt)
      if (firstId <= id) return at
    }
    return 0
  }
}

/** Blocks that have only the events of a range. */
function exactBlocks(range: BlockRange): Block[] {
  if (range.count === 0) return []
  return range.count === range.block.count ? [range.block] : partsOf(range)
}
