/**
 * Reads key ranges that are mostly empty or short, such as the cursors of a topic. An iterator costs as much as a hundred
 * keys, so the ranges that wait together share one: it reads a few keys ahead, and so answers each range before the last of them.
 */
import { type KeyRange, compareBytes, isWithin } from './keyspace.js'
import type { Store } from './store.js'
import type { StoreEntry } from './store-scan.js'

export type ClosedRange = Required<Pick<KeyRange, 'gte' | 'lt'>>

interface Request {
  readonly range: ClosedRange
  /** Gets undefined if the range has too many keys. */
  resolve(keys: Uint8Array[] | undefined): void
  reject(error: unknown): void
}

type SharedRead<Result> = (store: Store, scans: SharedScans) => Promise<Result>

/** A range with this many keys gets a scan of its own. */
const keysAhead = 32

export class SharedScans {
  readonly #store: Store
  #waiting: Request[] = []
  #isReading = false
  /** For each function of `together`, its last read, and whether that has yet to begin. */
  readonly #reads = new Map<SharedRead<unknown>, { result: Promise<unknown>; isWaiting: boolean }>()

  constructor(store: Store) {
    this.#store = store
  }

  /** Yields the entries that a range has after the call. */
  async *entries(range: ClosedRange): AsyncGenerator<StoreEntry, void, undefined> {
    const keys = await this.#fewKeys(range)
    if (keys === undefined) return yield* this.#store.scan(range)
    for (const [at, value] of (await this.#store.getMany(keys)).entries()) {
      if (value !== undefined) yield [keys[at]!, value]
    }
  }

  /** The first keys that a range has after the call. */
  async keys(range: ClosedRange, limit = Infinity): Promise<Uint8Array[]> {
    const keys = await this.#fewKeys(range)
    return keys?.slice(0, limit) ?? this.#firstKeys(range, limit)
  }

  /**
   * Resolves with the result of a read that begins after the call. Callers that wait together with the same function
   * share one read. It never joins a read in flight, which could lack a write that has ended before the call.
   */
  together<Result>(read: SharedRead<Result>): Promise<Result> {
    const last = this.#reads.get(read)
    if (last?.isWaiting) return last.result as Promise<Result>
    const begin = async (): Promise<Result> => {
      next.isWaiting = false
      try {
        return await read(this.#store, this)
      } finally {
        if (this.#reads.get(read) === next) this.#reads.delete(read)
      }
    }
    const next = { result: Promise.resolve(last?.result).then(begin, begin), isWaiting: true }
    this.#reads.set(read, next)
    return next.result
  }

  #fewKeys(range: ClosedRange): Promise<Uint8Array[] | undefined> {
    return new Promise((resolve, reject) => {
      this.#waiting.push({ range, resolve, reject })
      if (this.#isReading) return
      this.#isReading = true
      void Promise.resolve().then(() => this.#readAll())
    })
  }

  async #readAll(): Promise<void> {
    while (this.#waiting.length > 0) {
      const requests = this.#waiting.sort((one, other) =>
        compareBytes(one.range.gte, other.range.gte),
      )
      this.#waiting = []
      try {
        const found = await this.#read(requests.map(({ range }) => range))
        // The callers go on together, so their next requests share a scan too.
        for (const [at, request] of requests.entries()) request.resolve(found[at])
      } catch (error) {
        for (const request of requests) request.reject(error)
      }
    }
    this.#isReading = false
  }

  /** The ranges are in the order of their first keys. */
  async #read(ranges: readonly ClosedRange[]): Promise<(Uint8Array[] | undefined)[]> {
    const end = ranges.reduce(
      (last, { lt }) => (compareBytes(lt, last) > 0 ? lt : last),
      ranges[0]!.lt,
    )
    const found: (Uint8Array[] | undefined)[] = []
    let from: Uint8Array | undefined
    let ahead: Uint8Array[] = []
    const reaches = ({ lt }: ClosedRange): boolean =>
      ahead.length < keysAhead || compareBytes(ahead.at(-1)!, lt) >= 0
    for (const range of ranges) {
      if (from === undefined || (!reaches(range) && compareBytes(from, range.gte) < 0)) {
        from = range.gte
        ahead = await this.#firstKeys({ gte: from, lt: end }, keysAhead)
      }
      found.push(reaches(range) ? ahead.filter((key) => isWithin(key, range)) : undefined)
    }
    return found
  }

  async #firstKeys(range: ClosedRange, limit: number): Promise<Uint8Array[]> {
    const options = { keysOnly: true, limit: limit === Infinity ? -1 : limit }
    const keys: Uint8Array[] = []
    for await (const entries of this.#store.scan(range, options).batches()) {
      for (const [key] of entries) keys.push(key)
    }
    return keys
  }
}
