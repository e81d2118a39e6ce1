/**
 * An iterator of LevelDB skips a table that it cannot open, and reports that only when it ends. Until then it leaves
 * out entries, and returns deleted ones. These reads make it end before they return entries.
 */
import type { AbstractIterator } from 'abstract-level'
import type { ClassicLevel, IteratorOptions } from 'classic-level'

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

/** `options` have the encoding 'view'. */
export function checkedReads(index: ClassicLevel<Uint8Array, Uint8Array>, options: Options): Reads {
  if (options.reverse !== true) return new ForwardReads(index, options)
  // To end early, a reverse iterator would pass all that trims have deleted at the start of the database.
  return options.limit! > 0 ? new LimitedReads(index, options) : index.iterator(options)
}

/** Moves the iterator to its end after each read, and back before the next one. Ignores the limit. */
class ForwardReads implements Reads {
  readonly #iterator: AbstractIterator<unknown, Uint8Array, Uint8Array>
  readonly #beyond: Uint8Array
  readonly #bytesMax: number
  /** The last key that was returned, while the iterator is at its end instead. */
  #lastKey: Uint8Array | undefined

  constructor(index: ClassicLevel<Uint8Array, Uint8Array>, options: Options) {
    const { lt, lte, highWaterMarkBytes = highWaterMarkBytesDefault } = options
    this.#iterator = index.iterator({ ...options, keys: true, limit: -1 })
    this.#beyond = lte ? Buffer.concat([lte, Buffer.alloc(1)]) : (lt ?? Buffer.alloc(8, 0xff))
    this.#bytesMax = highWaterMarkBytes
  }

  async nextv(size: number): Promise<Entry[]> {
    const iterator = this.#iterator
    const repeated = this.#lastKey === undefined ? 0 : 1
    if (this.#lastKey !== undefined) iterator.seek(this.#lastKey)
    this.#lastKey = undefined
    const entries = await iterator.nextv(size + repeated)
    const bytes = entries.reduce((sum, [key, value]) => sum + key.length + (value?.length ?? 0), 0)
    const hasEnded = entries.length < size + repeated && bytes <= this.#bytesMax
    if (hasEnded) return entries.slice(repeated)
    const fresh = entries.length > repeated ? entries.slice(repeated) : await iterator.nextv(1)
    if (fresh.length === 0) return fresh
    iterator.seek(this.#beyond)
    while ((await iterator.nextv(size)).length > 0);
    // The caller may change the bytes of its key.
    this.#lastKey = Buffer.from(fresh.at(-1)![0])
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

/** Makes the iterator end at its limit. */
class LimitedReads implements Reads {
  readonly #iterator: AbstractIterator<unknown, Uint8Array, Uint8Array>

  constructor(index: ClassicLevel<Uint8Array, Uint8Array>, options: Options) {
    this.#iterator = index.iterator({ ...options, limit: options.limit! + 1 })
  }

  async nextv(size: number): Promise<Entry[]> {
    const iterator = this.#iterator
    const entries = await iterator.nextv(size)
    // Unlike `nextv`, this asks LevelDB for more entries than the limit allows.
    if (iterator.count === iterator.limit - 1) await iterator.next()
    return entries
  }

  seek(target: Uint8Array): void {
    this.#iterator.seek(target)
  }

  close(): Promise<void> {
    return this.#iterator.close()
  }
}
