/**
 * Reads the events of a topic that match a query: first those that an earlier read has found, then
 * the later ones. Begins at the first event.
 */
import type { CheckedQuery } from '../arguments/event-query.js'
import { partsOf } from '../format/block-parts.js'
import type { Block } from '../format/block.js'
import { BlockRange } from '../format/block-range.js'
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
  readonly #held: HeldScan
  /** What was found after `#upTo`; undefined if it is too much to keep. */
  #found: Block[] | undefined = []
  readonly #size = { events: 0, bytes: 0 }
  #search: BlockScan | undefined

  constructor(options: AnswerScanOptions) {
    const { cache, state, query } = options
    const { topic } = state
    this.#options = options
    this.#answer = cache.get(topic, query) ?? cache.begin(topic, query)
    this.#upTo = this.#answer.upTo
    this.#held = new HeldScan(this.#answer.events, state, 0n, false)
  }

  async next(): Promise<BlockRange[]> {
    const { cache, state, query, search } = this.#options
    if (this.#search === undefined) {
      const held = await this.#held.next()
      if (held.length > 0) return held.map((range) => range.matchedBy(query))
      if (this.#upTo > 0n && cache.isComplete(state, query, this.#upTo)) return []
      this.#search = search(this.#upTo + 1n)
    }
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

  /** Copies the events into small blocks, so that the answer does not keep all others in memory. */
  #note(ranges: BlockRange[]): BlockRange[] {
    const found = this.#found
    if (found === undefined) return ranges
    const parts = ranges.flatMap((range) => partsOf(range))
    for (const part of parts) {
      part.isShared = true
      found.push(part)
      this.#size.events += part.count
      this.#size.bytes += part.bytes.length
    }
    if (isTooLong(this.#size)) this.#found = undefined
    return parts.map((part) => new BlockRange(part, 0, part.count).matchedBy(this.#options.query))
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
    answer.events.add(...this.#found)
    // The search may also have found events that were appended after it began.
    const foundId = this.#found.at(-1)?.lastId ?? 0n
    answer.upTo = foundId > lastId ? foundId : lastId
    cache.keep(answer)
  }
}
