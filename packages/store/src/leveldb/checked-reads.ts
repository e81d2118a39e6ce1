/**
 * An iterator of LevelDB skips a table that it cannot open, and reports that only when it ends. Until then it leaves
 * out entries, and returns deleted ones. These reads make it end before they return entries.
 */
import type { AbstractIterator } from 'abstract-level'
import type { ClassicLevel, IteratorOptions } from 'classic-level'

type Level = ClassicLevel<Uint8Array, Uint8Array>
type Entry = [key: Uint8Array, value: Uint8Array]
type Options = IteratorOptions<Uint8Array, Uint8Array>

/** What the store needs of an iterator. */
export interface Reads {
  nextv(size: number): Promise<Entry[]>
  seek(target: Uint8Array): void
  close(): Promise<void>
}

/** The default of classic-level. */
const highWaterMarkBytesDefault = 16 * 1024

/** `options` have the encoding 'view'. The caller keeps to their limit. */
export function checkedReads(level: Level, options: Options): Reads {
  return options.limit === 1 ? new SingleRead(level, options) : new SeekingReads(level, options)
}

/**
 * Moves the iterator to the end of its range after each read, and back before the next one. These seeks run on the
 * main thread. A snapshot with an iterator for each read would need none, but it would split keys (`split-keys.ts`).
 */
class SeekingReads implements Reads {
  readonly #iterator: AbstractIterator<unknown, Uint8Array, Uint8Array>
  readonly #options: Options
  /** The last key that was returned, while the iterator is at its end instead. */
  #lastKey: Uint8Array | undefined

  constructor(level: Level, options: Options) {
    this.#iterator = level.iterator({ ...options, keys: true, limit: -1 })
    this.#options = options
  }

  async nextv(size: number): Promise<Entry[]> {
    const iterator = this.#iterator
    const repeated = this.#lastKey === undefined ? 0 : 1
    if (this.#lastKey !== undefined) iterator.seek(this.#lastKey)
    this.#lastKey = undefined
    const entries = await iterator.nextv(size + repeated)
    const bytes = entries.reduce((sum, [key, value]) => sum + key.length + (value?.length ?? 0), 0)
    // LevelDB's binding takes the option as a number of 32 bits.
    const bytesMax = (this.#options.highWaterMarkBytes ?? highWaterMarkBytesDefault) >>> 0
    const hasEnded = entries.length < size + repeated && bytes <= bytesMax
    if (hasEnded) return entries.slice(repeated)
    const fresh = entries.length > repeated ? entries.slice(repeated) : await iterator.nextv(1)
    if (fresh.length === 0) return fresh
    // The caller may change the bytes of its key.
    const lastKey = Buffer.from(fresh.at(-1)![0])
    iterator.seek(nearEnd(this.#options, lastKey))
    while ((await iterator.nextv(size)).length > 0);
    this.#lastKey = lastKey
    return fresh
  }

  seek(target: Uint8Array): void {
    this.#lastKey = undefined
    this.#iterator.seek(target)
  }

  close(): Promise<void> {
    return this.#iterator.close()
  }
}

/** Needs no seek, because an iterator also ends at its limit. */
class SingleRead implements Reads {
  readonly #iterator: AbstractIterator<unknown, Uint8Array, Uint8Array>

  constructor(level: Level, options: Options) {
    this.#iterator = level.iterator({ ...options, limit: 2 })
  }

  async nextv(): Promise<Entry[]> {
    const entries = await this.#iterator.nextv(1)
    // `nextv` stops before the limit ends the iterator. `next` asks LevelDB for many entries, and so reaches it.
    await this.#iterator.next()
    return entries
  }

  seek(target: Uint8Array): void {
    this.#iterator.seek(target)
  }

  close(): Promise<void> {
    return this.#iterator.close()
  }
}

/**
 * A key of the range after which a scan finds few entries, or none. A seek beyond the range would go to the end of
 * the whole database, and pass everything that was deleted there.
 */
function nearEnd({ gt, gte, lt, lte, reverse }: Options, lastKey: Buffer): Uint8Array {
  if (reverse === true) return gte ?? Buffer.concat([gt ?? noBytes, Buffer.alloc(1)])
  if (lte !== undefined) return lte
  if (lt === undefined) return highBytes
  const start = lt.subarray(0, -1)
  const key = lt.at(-1) === 0 ? start : Buffer.concat([start, Buffer.of(lt.at(-1)! - 1), highBytes])
  return lastKey.compare(key) > 0 ? lastKey : key
}

const noBytes = Buffer.alloc(0)
const highBytes = Buffer.alloc(8, 0xff)
