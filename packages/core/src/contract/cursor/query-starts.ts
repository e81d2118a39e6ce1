/**
 * The id after which each query applies that was added to a consumer of several topics later.
 *
 * Such a consumer stores its unfinished events as spans of ids. A span also covers the events that the earlier queries
 * did not match, so an added query must not select events from it.
 */
import type { StoredQuery } from '../format/cursor-queries.js'
import type { HashedQuery } from './hashed-query.js'

/**
 * The cursor stores the starts as the text of one more query, between these delimiters. That query asks for a type that
 * no event has, so it changes nothing for a version that does not know the starts.
 */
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

  /** Reads the starts from the stored queries, and returns the real queries. */
  restore(stored: readonly StoredQuery[]): StoredQuery[] {
    const encoded = stored.find(({ text }) => text.startsWith(start))
    this.clear()
    // Release 0.3 ignores the starts, and may deliver events before them. It then stores its own query first.
    const valid = encoded === stored[0] ? encoded : undefined
    for (const [, key, id] of valid?.text.matchAll(/(\w+),(\d+)/g) ?? [])
      this.#after.set(key!, BigInt(id!))
    return stored.filter((query) => query !== encoded)
  }

  /** Forgets the starts that the position has reached, and puts the others in front of the queries to store. */
  addTo(queries: StoredQuery[], positionId: bigint): void {
    for (const [key, id] of this.#after) if (id <= positionId) this.#after.delete(key)
    if (this.#after.size > 0)
      queries.unshift({ text: start + [...this.#after].join(' ') + end, waitMs: 0 })
  }
}
