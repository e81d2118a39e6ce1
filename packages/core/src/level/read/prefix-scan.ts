/**
 * Reads the blocks of all topics with a prefix, or of those in a list. As long as they make up much of the log, it reads what
 * the commits list. If others lie between them, it merges the topics themselves, so that the cost does
 * not grow with what others append.
 */
import type { BlockRange } from '../../contract/format/block-range.js'
import type { Store } from '../store/store.js'
import type { TopicStates } from '../state/topic-state.js'
import { LogScan } from './log-scan.js'
import type { BlockScan } from './topic-scan.js'
import { TopicsScan, mergedTopicsMax, selectedStates } from './topics-scan.js'
import type { CheckedTopics } from '../../contract/arguments/position.js'

/**
 * After so many blocks of other topics in a row, the topics are read side by side, unless there are more than
 * `topics`: each needs a scan of its own.
 */
const stages = [
  { skipped: 1000, topics: 100 },
  { skipped: 30_000, topics: mergedTopicsMax },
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
    const topics = await selectedStates(this.#options, stages[this.#stage++]!.topics)
    if (this.#isClosed) return []
    if (topics === undefined) this.#listed = this.#scanCommits()
    else this.#merged = new TopicsScan(topics, { ...this.#options, id: this.#id })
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
