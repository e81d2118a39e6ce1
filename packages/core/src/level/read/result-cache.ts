/**
 * Keeps the results of repeated loads, so that the next load reads only the events that came since. A load is a forward
 * read that wants all events of a topic or of a query, as a command does.
 *
 * Appends never make a result wrong, because it covers only the events up to its `throughId`. Only removals do. The
 * `RemovalFeed` counts those, and a result has that count as its mark. Like a state that `decide` keeps, a result is
 * valid only if the feed knows of no removal from its topic since the mark, and is settled: no read can have seen a
 * removal that it does not know yet. The feed of a cluster's member or of a bucket's replica is never settled, so those
 * cache nothing.
 */
import { textOfQuery } from '../../contract/arguments/event-match.js'
import type { CheckedQuery } from '../../contract/arguments/event-query.js'
import type { RemovalFeed } from '../../contract/read/range-source.js'
import { ByteCache } from '../byte-cache.js'
import type { Store } from '../store/store.js'
import { notedLoadsMax } from './tuning.js'
import { CachedResult } from './cached-result.js'

/** The share of `cacheBytesMax` for results. A log that caches none leaves that share to the label index. */
export function resultCacheBytes({ eventIndex, root }: Store, cacheBytesMax: number): number {
  const cachesResults = eventIndex !== undefined && root.localCopy === undefined
  return cachesResults ? Math.floor(cacheBytesMax / 2) : 0
}

export class ResultCache {
  readonly #removals: RemovalFeed
  #results: ByteCache
  /** The hashes of recent loads. Only a second load makes a result, so an entity that is read once costs no copy. */
  readonly #loads = new Set<number>()

  constructor(removals: RemovalFeed, bytesMax: number) {
    this.#removals = removals
    this.#results = new ByteCache(bytesMax)
  }

  /** The result that a read can use and extend. Only a load, which wants all events, gets a new one. */
  find(topic: string, match: CheckedQuery | undefined, isLoad: boolean): CachedResult | undefined {
    if (this.#results.bytesMax === 0 || !this.#removals.isSettled) return undefined
    const key = match === undefined ? topic : `${topic}\u0000${textOfQuery(match)}`
    const known = this.#results.get(key) as CachedResult | undefined
    if (known !== undefined && this.confirm(known)) return known.isTooLong ? undefined : known
    if (known !== undefined) this.#results.delete(key)
    if (!isLoad || !this.#isRepeated(key)) return undefined
    return new CachedResult(key, topic, this.#removals.mark())
  }

  /** True if the topic still has the events of a result, and all that were read from it since `find`. */
  confirm(result: CachedResult): boolean {
    const removals = this.#removals
    if (!removals.isSettled) return false
    if (removals.hasSince(result.mark, { type: 'topic', topic: result.topic })) return false
    // The feed remembers only its last removals.
    result.mark = removals.mark()
    return true
  }

  /** Keeps a result that was just confirmed, with its present size. */
  keep(result: CachedResult): void {
    this.#results.set(result.key, result, result.heldBytes)
  }

  clear(): void {
    if (this.#results.bytes > 0) this.#results = new ByteCache(this.#results.bytesMax)
  }

  #isRepeated(key: string): boolean {
    const hash = hashOf(key)
    if (this.#loads.delete(hash)) return true
    if (this.#loads.size >= notedLoadsMax) this.#loads.clear()
    this.#loads.add(hash)
    return false
  }
}

/** FNV-1a, cut to the 30 bits that V8 stores without an object. */
function hashOf(text: string): number {
  let hash = 0x811c9dc5
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193)
  return hash >>> 2
}
