/**
 * Returns the events of a cached result, scans the store for later ones, and adds those to the result. It asks the store
 * even if nothing was appended, so a store that has failed still refuses the read, and the event loop gets its turns.
 *
 * A result has the events of one topic that match a query, up to its `throughId`. If the topic has lost events since
 * they were cached, the read begins again without the cache.
 */
import type { CheckedQuery } from '../../contract/arguments/event-query.js'
import type { BlockRange } from '../../contract/format/block-range.js'
import type { CachedResult } from './cached-result.js'
import type { ResultCache } from './result-cache.js'
import type { BlockScan, TopicPlace } from './topic-scan.js'
import type { Renewal } from './renewal.js'

interface CachedRead {
  readonly match: CheckedQuery | undefined
  /** The first id to read. No event may lie between the result and this id. */
  readonly id: bigint
  /** The last id of the log, at which `scan` ends. */
  readonly endId: bigint
  scan(id: bigint, last: TopicPlace | undefined): BlockScan
  /** Begins the read again without the cache. */
  restart(): Promise<BlockScan>
}

export class CachedScan implements BlockScan {
  readonly #cache: ResultCache
  readonly #read: CachedRead
  /** Undefined once the result has missed a step. */
  #result: CachedResult | undefined
  /** The events from the cache, until the first step returns them. */
  #cached: BlockRange[] | undefined
  #scan: BlockScan
  #hasEnded = false

  constructor(cache: ResultCache, result: CachedResult, read: CachedRead) {
    const { last, throughId } = result
    this.#cache = cache
    this.#read = read
    this.#result = result
    this.#cached = last && result.rangesFrom(read.id)
    this.#scan = read.scan(last === undefined ? read.id : throughId + 1n, last)
  }

  async next(): Promise<BlockRange[]> {
    if (this.#hasEnded) return []
    const cached = this.#cached
    this.#cached = undefined
    try {
      const ranges = await this.#scan.next()
      const isConfirmed = this.#extend(ranges)
      if (cached === undefined) return ranges
      if (isConfirmed) {
        this.#hasEnded = ranges.length === 0
        return cached.concat(ranges)
      }
    } catch (error) {
      this.#result = undefined
      // The new scan returns the events before the damage, and then reports it.
      if (cached === undefined) throw error
    }
    await this.#scan.close()
    this.#scan = await this.#read.restart()
    return this.#scan.next()
  }

  get mayTear(): boolean {
    return this.#scan.mayTear === true
  }

  get isFinished(): boolean {
    return this.#scan.isFinished === true
  }

  async renew(renewal: Renewal): Promise<void> {
    await this.#scan.renew(renewal)
  }

  close(): Promise<void> {
    // A closed scan may end early, which must not count as the end of the events.
    this.#result = undefined
    return this.#scan.close()
  }

  /** Adds a step to the result. Returns false if the result no longer counts. */
  #extend(ranges: readonly BlockRange[]): boolean {
    const result = this.#result
    if (result === undefined || result.isTooLong || !this.#cache.confirm(result)) {
      this.#result = undefined
      return false
    }
    const { match, endId } = this.#read
    result.add(ranges, match)
    const isAtEnd = ranges.length === 0 || this.isFinished
    if (isAtEnd && endId > result.throughId) result.throughId = endId
    this.#cache.keep(result)
    return true
  }
}
