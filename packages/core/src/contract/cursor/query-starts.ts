/**
 * Where queries begin that have joined a consumer of several topics. A span of unsettled events also covers those
 * that the earlier queries have passed over, so a wider query must not look into it.
 */
import type { StoredQuery } from '../format/cursor-queries.js'
import type { HashedQuery } from './hashed-query.js'

/** The cursor stores them as a query for a type that no event has, which changes nothing for a released version. */
const start = '\u0006'
const end = '\u0001\u0003'

export class QueryStarts {
  /** The id after which a query applies, by its hash. */
  readonly #after = new Map<string, bigint>()

  set(query: HashedQuery, after: bigint): void {
    if (after > 0n) this.#after.set(query.hash, after)
  }

  applies(query: HashedQuery, id: bigint): boolean {
    return this.#after.size === 0 || id > (this.#after.get(query.hash) ?? 0n)
  }

  delete(query: HashedQuery): void {
    this.#after.delete(query.hash)
  }

  clear(): void {
    this.#after.clear()
  }

  /** Returns the other queries. */
  restore(stored: readonly StoredQuery[]): StoredQuery[] {
    const own = stored.find(({ text }) => text.startsWith(start))
    this.clear()
    // Release 0.3 ignores the starts, and may deliver events before them. It then stores its own query first.
    const valid = own === stored[0] ? own : undefined
    for (const [, key, id] of valid?.text.matchAll(/(\w+),(\d+)/g) ?? [])
      this.#after.set(key!, BigInt(id!))
    return stored.filter((query) => query !== own)
  }

  /** Adds those after the position to the queries. */
  addTo(queries: StoredQuery[], positionId: bigint): void {
    for (const [key, id] of this.#after) if (id <= positionId) this.#after.delete(key)
    if (this.#after.size > 0)
      queries.unshift({ text: start + [...this.#after].join(' ') + end, waitMs: 0 })
  }
}
