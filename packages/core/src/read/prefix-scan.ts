/**
 * Reads the blocks of all topics with a prefix, or of those in a list. As long as they make up much of the log, it reads what
 * the commits list. If others lie between them, it merges the topics themselves, so that the cost does
 * not grow with what others append.
 */
import type { BlockRange } from '../format/block-range.js'
import { readAheadBytes } from '../tuning.js'
import type { Store } from '../store/store.js'
import type { TopicStates } from '../state/topic-state.js'
import { LogScan } from './log-scan.js'
import { RangeOrder } from './range-order.js'
import { topicNames } from './topic-catalog.js'
import { type BlockScan, ReverseTopicScan, TopicScan } from './topic-scan.js'
import { damagedRangeOf } from '../errors.js'
import type { CheckedTopics } from '../arguments/position.js'

/**
 * After so many blocks of other topics in a row, the topics are read side by side, unless there are more than
 * `topics`: each needs a scan of its own.
 */
const stages = [
  { skipped: 1000, topics: 100 },
  { skipped: 30_000, topics: 3000 },
]

interface PrefixScanOptions {
  readonly store: Store
  readonly states: TopicStates
  readonly selector: Exclude<CheckedTopics, { type: 'topic' }>
  /** The first id to read, or in reverse the last one. */
  readonly id: bigint
  /** The last event of the log. Others that arrive meanwhile are not read. */
  readonly lastId: bigint
  readonly reverse: boolean
  readonly needed: number | undefined
}

export class PrefixScan implements BlockScan {
  readonly #options: PrefixScanOptions
  /** Where another scan would continue. */
  #id: bigint
  #listed: LogScan | undefined
  #merged: TopicsScan | undefined
  #stage = 0
  #isClosed = false

  constructor(options: PrefixScanOptions) {
    this.#options = options
    this.#id = options.id
    this.#listed = this.#scanCommits()
  }

  async next(): Promise<BlockRange[]> {
    if (this.#merged !== undefined) return this.#merged.next()
    const listed = this.#listed!
    const ranges = await listed.next()
    const last = ranges.at(-1)
    if (last !== undefined) this.#id = this.#options.reverse ? last.firstId - 1n : last.lastId + 1n
    if (last !== undefined || !listed.isSparse) return ranges
    await listed.close()
    const { store, selector } = this.#options
    const topicsMax = stages[this.#stage++]!.topics
    const topics =
      selector.type === 'list'
        ? selector.topics
        : await topicNames(store, selector.prefix, undefined, topicsMax + 1)
    if (this.#isClosed) return []
    if (topics.length > topicsMax) this.#listed = this.#scanCommits()
    else this.#merged = await TopicsScan.open(topics, { ...this.#options, id: this.#id })
    return this.next()
  }

  async close(): Promise<void> {
    this.#isClosed = true
    await this.#listed?.close()
    await this.#merged?.close()
  }

  #scanCommits(): LogScan {
    const { store, selector, reverse, needed, lastId } = this.#options
    return new LogScan(store, selector.matches, this.#id, {
      reverse,
      needed,
      lastId,
      skippedMax: stages[this.#stage]?.skipped,
    })
  }
}

/** A topic that is being read. */
interface Lane {
  readonly scan: BlockScan
  /** The id of the last event that was read, until the reader has got it. */
  end: bigint | undefined
  /** True if damaged events follow `end`. */
  isDamaged?: boolean
}

/** Reads the blocks of several topics in the order of their events. */
class TopicsScan implements BlockScan {
  #lanes: readonly Lane[]
  readonly #order: RangeOrder
  readonly #lastId: bigint
  readonly #reverse: boolean

  private constructor(lanes: Lane[], { lastId, reverse }: PrefixScanOptions) {
    this.#lanes = lanes
    this.#order = new RangeOrder(reverse)
    this.#lastId = lastId
    this.#reverse = reverse
  }

  static async open(topics: readonly string[], options: PrefixScanOptions): Promise<TopicsScan> {
    const { store, states, id, lastId, reverse, needed } = options
    const size = { needed, bytesAtATime: readAheadBytes / topics.length }
    const loaded = await Promise.all(topics.map((topic) => states.load(topic)))
    const lanes = loaded.map((state) => ({
      scan: reverse
        ? new ReverseTopicScan(store, state, id < lastId ? id : lastId, size)
        : new TopicScan(store, state, id, size),
      end: undefined,
    }))
    return new TopicsScan(lanes, options)
  }

  async next(): Promise<BlockRange[]> {
    await this.#fill()
    const ends = this.#lanes.map(({ end }) => end!)
    if (ends.length === 0) return []
    // Up to here, the next events of all topics are known.
    const end = ends.reduce((one, other) => (one > other === this.#reverse ? one : other))
    for (const lane of this.#lanes) if (lane.end === end) lane.end = undefined
    const ranges = this.#order.takeBefore(this.#reverse ? end - 1n : end + 1n)
    return ranges.length > 0 ? ranges : this.next()
  }

  async close(): Promise<void> {
    await Promise.all(this.#lanes.map(({ scan }) => scan.close()))
  }

  /** Reads the next blocks of topics that have none left, and drops those that have ended. */
  async #fill(): Promise<void> {
    // A lane that went on after the failure of another one could open an iterator that nobody closes.
    const results = await Promise.allSettled(
      this.#lanes.map(async (lane) => {
        if (lane.end !== undefined) return
        for (const range of await this.#nextOf(lane)) {
          const part = range.within(0n, this.#lastId)
          if (part.count > 0) lane.end = this.#order.endOf(part)
          this.#order.add(part)
        }
        if (lane.end === undefined) await lane.scan.close()
      }),
    )
    for (const result of results) if (result.status === 'rejected') throw result.reason
    this.#lanes = this.#lanes.filter(({ end }) => end !== undefined)
  }

  /** Damage ends the scan only after the earlier events of the other topics, when the lane is read again. */
  async #nextOf(lane: Lane): Promise<BlockRange[]> {
    try {
      return await lane.scan.next()
    } catch (error) {
      const damaged = damagedRangeOf(error)
      if (damaged === undefined || lane.isDamaged === true) throw error
      lane.isDamaged = true
      lane.end = this.#reverse ? damaged.lastId + 1n : damaged.firstId - 1n
      return []
    }
  }
}
