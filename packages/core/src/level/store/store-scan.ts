/**
 * Reads the entries of a range in order, about `readAheadBytes` at a time. Only classic-level has
 * an option to limit the bytes; for other stores, the scan derives the number of entries from the
 * size of the previous ones.
 */
import {
  type Database,
  type DatabaseIterator,
  type DatabaseRangeOptions,
  type DatabaseSnapshot,
  readViews,
} from './database.js'
import type { KeyRange } from './keyspace.js'
import { readAheadBytes } from './tuning.js'
import { ReadSize } from './read-size.js'
import { throwReadError } from './store-errors.js'
import type { OpenReads, ReadGeneration } from './open-reads.js'

export type StoreEntry = [key: Uint8Array, value: Uint8Array]

/** The database, or a snapshot that reads in its place. */
export type ReadSource = Pick<Database, 'supports' | 'get' | 'getMany' | 'iterator'>

export interface ScanOptions {
  reverse?: boolean
  limit?: number
  /** Keys only: the values are empty. */
  keysOnly?: boolean
  /** After how many entries the caller probably stops. */
  needed?: number | undefined
  /** After about how many bytes it then stops. LevelDB returns those in one read, whatever size its entries have. */
  neededBytes?: number | undefined
  /** Limits the entries of each read. The caller may change the number between two reads. */
  step?: { readonly next: number } | undefined
  /** True if the caller hands out no value without copying it. A store in memory then returns its own bytes. */
  borrows?: boolean | undefined
  /** About how many bytes to read at a time. Default: `readAheadBytes`. */
  bytesAtATime?: number | undefined
  snapshot?: DatabaseSnapshot | undefined
}

export class StoreScan {
  /** True if the values are the store's own bytes. See `borrows`. */
  readonly isBorrowing: boolean
  readonly #countRead: () => void
  readonly #iterator: DatabaseIterator
  readonly #size: ReadSize
  readonly #step: ScanOptions['step']
  readonly #copies: boolean
  /** Counts this scan among the store's open reads. Undefined once the scan is closed. */
  #read: ReadGeneration | undefined
  /** What `peek` has read. */
  #ahead: StoreEntry[] | undefined

  /** `countRead` is called for each read. */
  constructor(
    root: ReadSource,
    range: KeyRange,
    options: ScanOptions,
    reads: OpenReads,
    countRead: () => void,
  ) {
    this.#countRead = countRead
    const isInMemory = root.supports.permanence === false
    this.isBorrowing = isInMemory && options.borrows === true
    this.#copies = isInMemory && !this.isBorrowing
    this.#size = new ReadSize(options.needed, options.bytesAtATime)
    this.#step = options.step
    // Only LevelDB and its relatives declare `createIfMissing`.
    const bytesMax = root.supports.createIfMissing ? options.neededBytes : undefined
    // If the entries are small or the store limits their bytes, the first read need not find out their size.
    if (options.keysOnly === true || bytesMax !== undefined) this.#size.expectSmall()
    const { reverse = false, limit = -1, keysOnly = false, snapshot } = options
    this.#iterator = openIterator(root, {
      reverse,
      limit,
      values: !keysOnly,
      ...range,
      ...readViews,
      // classic-level has this option; other stores ignore it.
      ...{ highWaterMarkBytes: bytesMax ?? readAheadBytes },
      ...(snapshot && { snapshot }),
    })
    this.#read = reads.begin()
  }

  /** Returns the next entry without taking it; undefined at the end. */
  async peek(): Promise<StoreEntry | undefined> {
    this.#ahead = await this.next()
    return this.#ahead[0]
  }

  /** The next entries; an empty array at the end. */
  async next(): Promise<StoreEntry[]> {
    const ahead = this.#ahead
    this.#ahead = undefined
    if (ahead !== undefined) return ahead
    this.#countRead()
    try {
      const count = Math.min(this.#size.next, this.#step?.next ?? Infinity)
      const entries = (await this.#iterator.nextv(count)) as StoreEntry[]
      const bytes = entries.reduce((sum, [, value]) => sum + (value?.length ?? 0), 0)
      this.#size.note(entries.length, bytes)
      return this.#copies ? entries.map(([key, value]) => [key, ownValue(value)]) : entries
    } catch (error) {
      return throwReadError(error)
    }
  }

  async close(): Promise<void> {
    try {
      await this.#iterator.close()
    } finally {
      this.#read?.end()
      this.#read = undefined
    }
  }

  /** Yields the results of `next`, and closes the scan. For small entries, a promise for each costs as much as the read. */
  async *batches(): AsyncGenerator<StoreEntry[], void, undefined> {
    try {
      for (;;) {
        const entries = await this.next()
        if (entries.length === 0) return
        yield entries
      }
    } finally {
      await this.close()
    }
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<StoreEntry, void, undefined> {
    for await (const entries of this.batches()) yield* entries
  }
}

/** A database in memory returns the bytes that it stores, which no reader may get. */
export function ownValue<Value extends Uint8Array | undefined>(value: Value): Value {
  return value?.length ? (new Uint8Array(value) as Value) : value
}

export function openIterator(root: ReadSource, options: DatabaseRangeOptions): DatabaseIterator {
  try {
    return root.iterator(options)
  } catch (error) {
    return throwReadError(error)
  }
}
