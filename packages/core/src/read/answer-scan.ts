/**
 * Reads the events of a topic that match a query: first those that an earlier read has found, then
 * the later ones. Begins at the first event.
 */
import type { CheckedQuery } from '../arguments/event-query.js'
import type { LogEvent } from '../api/log-event.js'
import type { BlockRange } from '../format/block-range.js'
import { ownEvents } from '../format/own-events.js'
import { contentBytesOf } from '../state/answer-events.js'
import type { Answer, AnswerCache } from '../state/answer-cache.js'
import { isTooLong } from '../state/topic-cache.js'
import type { TopicState } from '../state/topic-state.js'
import { HeldScan } from './held-scan.js'
import type { BlockScan } from './topic-scan.js'

interface AnswerScanOptions {
  cache: AnswerCache
  state: TopicState
  query: CheckedQuery
  /** The last id of the log. */
  lastId: bigint
  /** Returns the blocks that may match, from an id on. */
  search(id: bigint): BlockScan
}

export class AnswerScan implements BlockScan {
  readonly #options: AnswerScanOptions
  readonly #answer: Answer
  /** Up to where the answer was complete when this scan began. */
  readonly #upTo: bigint
  readonly #held: HeldScan | undefined
  /** What was found after `#upTo`; undefined if it is too much to keep. */
  #found: LogEvent[] | undefined = []
  #foundBytes = 0
  #search: BlockScan | undefined

  constructor(options: AnswerScanOptions) {
    const { cache, state, query } = options
    const { topic } = state
    this.#options = options
    this.#answer = cache.get(topic, query) ?? cache.begin(topic, query)
    this.#upTo = this.#answer.upTo
    if (this.#upTo > 0n) this.#held = new HeldScan(cache.blocks(this.#answer), state, 0n, false)
  }

  async next(): Promise<BlockRange[]> {
    const { cache, state, query, search } = this.#options
    if (this.#search === undefined && this.#held !== undefined) {
      const held = await this.#held.next()
      if (held.length > 0) return held.map((range) => range.matchedBy(query))
      if (cache.isComplete(state, query, this.#upTo)) return []
    }
    this.#search ??= search(this.#upTo + 1n)
    for (;;) {
      const ranges = await this.#search.next()
      if (ranges.length === 0) {
        this.#keep()
        return []
      }
      const matching = ranges.map((range) => range.matching(query)).filter(({ count }) => count > 0)
      if (matching.length > 0) return this.#note(matching)
    }
  }

  async close(): Promise<void> {
    await this.#search?.close()
  }

  /** Copies the events, so that the answer does not keep all others in memory. */
  #note(ranges: BlockRange[]): BlockRange[] {
    const found = this.#found
    if (found === undefined) return ranges
    const count = ranges.reduce((sum, range) => sum + range.count, found.length)
    const events: LogEvent[] = []
    for (const range of ranges) {
      this.#foundBytes += contentBytesOf(range.events())
      if (isTooLong({ events: count, bytes: this.#foundBytes })) {
        this.#found = undefined
        return ranges
      }
      events.push(...range.events())
    }
    found.push(...ownEvents(events))
    return ranges
  }

  /** Extends the answer, unless another read has done so meanwhile. */
  #keep(): void {
    const { cache, lastId } = this.#options
    const answer = this.#answer
    if (answer.upTo !== this.#upTo) return
    if (this.#found === undefined) {
      cache.drop(answer)
      return
    }
    answer.events.add(this.#found)
    // The search may also have found events that were appended after it began.
    const foundId = this.#found.at(-1)?.id ?? 0n
    answer.upTo = foundId > lastId ? foundId : lastId
    cache.keep(answer)
  }
}
