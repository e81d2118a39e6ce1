/**
 * Reads a range with a new iterator for each page. A store on SQL may keep its only connection busy while an
 * iterator is open: sqlite-level then crashes at the next write.
 */
import type { AnyDatabase, DatabaseIterator, DatabaseRangeOptions } from './database.js'
import type { StoreEntry } from './store-scan.js'

export class PagedIterator implements DatabaseIterator {
  readonly #database: AnyDatabase
  /** The part of the range that was not read yet. */
  readonly #rest: DatabaseRangeOptions
  #entriesLeft: number

  constructor(database: AnyDatabase, { limit = -1, ...range }: DatabaseRangeOptions) {
    this.#database = database
    this.#rest = range
    this.#entriesLeft = limit < 0 ? Infinity : limit
  }

  async next(): Promise<StoreEntry | undefined> {
    return (await this.nextv(1))[0]
  }

  async nextv(size: number): Promise<StoreEntry[]> {
    const limit = Math.min(size, this.#entriesLeft)
    if (limit === 0) return []
    const rest = this.#rest
    const entries = await readPage(this.#database, { limit, ...rest })
    this.#entriesLeft = entries.length < limit ? 0 : this.#entriesLeft - limit
    delete rest[rest.reverse ? 'lte' : 'gte']
    rest[rest.reverse ? 'lt' : 'gt'] = entries.at(-1)?.[0]
    return entries
  }

  close(): Promise<void> {
    return Promise.resolve()
  }
}

/**
 * A synchronous store of abstract-level 1 reads a page in a chain of `nextTick` callbacks, between which Node.js
 * continues no promise. So if the iterator also opens in such a callback, no write finds it open.
 */
function readPage(database: AnyDatabase, options: DatabaseRangeOptions): Promise<StoreEntry[]> {
  const read = async (): Promise<StoreEntry[]> =>
    (database.iterator(options) as DatabaseIterator & { all(): Promise<StoreEntry[]> }).all()
  const { nextTick } = database as { nextTick?: (callback: () => void) => void }
  return nextTick === undefined ? read() : new Promise((resolve) => nextTick(() => resolve(read())))
}
