/**
 * Begins a read with pages, which `Pages` reads synchronously and without an iterator. At the first page that fails, it
 * hands the rest over to another scan. A read that may stop soon takes a few growing pages, which together cost less
 * than an iterator.
 */
import type { CheckedTopics } from '../../contract/arguments/position.js'
import type { BlockRange } from '../../contract/format/block-range.js'
import { isPromise } from '../../contract/support/kinds.js'
import { pagedEventsMax } from './tuning.js'
import { type DirectRead, rangesUpTo } from './direct-scan.js'
import type { Pages } from './pages.js'
import type { Renewal } from './renewal.js'
import type { BlockScan, TopicPlace } from './topic-scan.js'

/** Opens a scan at an id. `last` is the event that the reader has got last. */
export type OpenScan = (id: bigint, last: TopicPlace | undefined) => BlockScan | Promise<BlockScan>

interface PagedStart {
  readonly topics: CheckedTopics
  /** The first id to read, or in reverse the last one. */
  readonly id: bigint
  readonly last: TopicPlace | undefined
  /** True if it first tries the whole read as one page, into which no trim can cut a gap. */
  readonly isWhole: boolean
  /** The events of the first growing page; 0 for none. */
  readonly firstLimit: number
  /** True if the other scan must take its snapshot before a write removes events that the read has not reached. */
  readonly needsSnapshot: boolean
  readonly otherwise: OpenScan
}

export class PagedScan implements BlockScan {
  readonly #pages: Pages
  readonly #read: DirectRead
  readonly #start: PagedStart
  #id: bigint
  #last: TopicPlace | undefined
  #limit: number
  /** The last id of the log at the first page. A forward read ends there. */
  #endId: bigint | undefined
  #hasEnded = false
  #opening: BlockScan | Promise<BlockScan> | undefined
  #other: BlockScan | undefined

  constructor(pages: Pages, read: DirectRead, start: PagedStart) {
    this.#pages = pages
    this.#read = read
    this.#start = start
    this.#id = start.id
    this.#last = start.last
    this.#limit = start.firstLimit
  }

  async next(): Promise<BlockRange[]> {
    if (this.#opening === undefined) {
      const step = this.#pages.runStep(this.#page)
      let ranges = isPromise(step) ? await step : step
      const loading = ranges === undefined ? this.#pages.prepare(this.#start.topics) : undefined
      // The other scan reports a failure, after the events before it.
      if (loading !== undefined)
        ranges = await loading.then(() => this.#pages.runStep(this.#page), nothing)
      if (ranges !== undefined) return this.#upToEnd(ranges)
      this.#handOver()
    }
    const opening = this.#opening!
    this.#other = isPromise(opening) ? await opening : opening
    return this.#upToEnd(await this.#other.next())
  }

  get mayTear(): boolean {
    return this.#other?.mayTear === true
  }

  get isFinished(): boolean {
    return this.#opening === undefined ? this.#hasEnded : this.#other?.isFinished === true
  }

  async renew(renewal: Renewal): Promise<void> {
    await (await this.#opening)?.renew(renewal)
  }

  async close(): Promise<void> {
    this.#hasEnded = true
    this.#read.store.removals.delete(this.#handOver)
    if (this.#opening !== undefined)
      await Promise.resolve(this.#opening).then((scan) => scan.close(), nothing)
  }

  readonly #handOver = (): void => {
    if (this.#opening !== undefined) return
    this.#read.store.removals.delete(this.#handOver)
    // A write may be the caller, so only the next step reports a failure.
    try {
      this.#opening = this.#start.otherwise(this.#id, this.#last)
    } catch (error) {
      this.#opening = Promise.reject(error as Error)
    }
    if (isPromise(this.#opening)) this.#opening.catch(nothing)
  }

  /** Reads the next page. Returns undefined if the other scan must take over. */
  readonly #page = (): BlockRange[] | undefined => {
    if (this.#opening !== undefined) return undefined
    if (this.#hasEnded) return []
    const { topics, isWhole, needsSnapshot } = this.#start
    const read = this.#read
    const { removals } = read.store
    let limit = read.limit ?? Infinity
    const isFirst = this.#endId === undefined
    let ranges = isWhole && isFirst ? this.#pages.page(topics, this.#id, read) : undefined
    if (ranges === undefined) {
      // A scan of several topics costs so much that a last page tries to take all that is left.
      const isLast = this.#limit > pagedEventsMax
      if (!isLast) limit = this.#limit
      if (limit === 0 || (isLast && topics.type === 'topic')) return undefined
      // `removals` calls its listeners before a write removes events. During such a write, that is too late.
      if (needsSnapshot && removals.isRemoving) return undefined
      ranges = this.#pages.page(topics, this.#id, { ...read, limit })
      if (ranges === undefined) return undefined
      this.#limit *= 4
      if (needsSnapshot) removals.add(this.#handOver)
    }
    this.#endId ??= this.#pages.context.lastId()
    this.#hasEnded = ranges.reduce((sum, { count }) => sum + count, 0) < limit
    if (this.#hasEnded) removals.delete(this.#handOver)
    else this.#advancePast(ranges.at(-1)!)
    return ranges
  }

  #advancePast({ block, to, firstId, lastId }: BlockRange): void {
    this.#last = { id: lastId, sequence: block.firstSequence + to - 1 }
    this.#id = this.#read.reverse ? firstId - 1n : lastId + 1n
  }

  #upToEnd(ranges: BlockRange[]): BlockRange[] {
    return this.#read.reverse || this.#endId === undefined
      ? ranges
      : rangesUpTo(this.#endId, ranges)
  }
}

function nothing(): undefined {
  return undefined
}
