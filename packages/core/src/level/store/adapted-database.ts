/**
 * Gives the log a `Database` on a store of abstract-level 1, and on a store that has only text. The log uses all
 * other stores directly.
 */
import { EventEmitter } from 'events'
import {
  type AnyDatabase,
  type Database,
  type DatabaseBatch,
  type DatabaseFeatures,
  type DatabaseIterator,
  type DatabaseRangeOptions,
  type DatabaseReadOptions,
  type DatabaseSnapshot,
  type EncodingOptions,
  type WrittenOperation,
  isOfLog,
  views,
} from './database.js'
import { PagedIterator } from './paged-iterator.js'
import { textKeys, textValues } from './text-encoding.js'

/** The database through which the log with this prefix reads and writes. */
export function adapted(root: AnyDatabase, prefix: string): Database {
  return needsAdapter(root) ? new AdaptedDatabase(root, prefix) : (root as Database)
}

export function needsAdapter(root: AnyDatabase): boolean {
  const { events } = root.supports as DatabaseFeatures
  // abstract-level 1 lists its events, but has no `write` among them.
  return (events !== undefined && events.write !== true) || hasOnlyText(root)
}

/** The encodings of the log's entries in this store. */
export function encodingsOf(root: AnyDatabase, prefix: string): EncodingOptions {
  return hasOnlyText(root) ? { keyEncoding: textKeys(prefix), valueEncoding: textValues } : views
}

function hasOnlyText({ supports: { encodings } }: AnyDatabase): boolean {
  return !encodings.view && !encodings.buffer
}

/** Emits `write` for the log's own operations. */
class AdaptedDatabase extends EventEmitter implements Database {
  readonly supports: DatabaseFeatures
  readonly approximateSize?: NonNullable<Database['approximateSize']>
  readonly compactRange?: NonNullable<Database['compactRange']>
  readonly #root: AnyDatabase
  readonly #encodings: EncodingOptions
  readonly #hasGetMany: boolean

  constructor(root: AnyDatabase, prefix: string) {
    super()
    this.#root = root
    this.#encodings = encodingsOf(root, prefix)
    this.#hasGetMany = implementsGetMany(root)
    this.supports = { ...root.supports, encodings: { view: true }, events: { write: true } }
    // A `PagedIterator` opens a new iterator for each page, so it has no snapshot, and the log must not merge blocks.
    if (hasOnlyText(root)) this.supports = { ...this.supports, explicitSnapshots: false }
    else if (root.approximateSize && root.compactRange) {
      this.approximateSize = root.approximateSize.bind(root)
      this.compactRange = root.compactRange.bind(root)
    }
  }

  get status(): string {
    return this.#root.status
  }

  open(): Promise<void> {
    return this.#root.open()
  }

  close(): Promise<void> {
    return this.#root.close()
  }

  keyEncoding(): { name: string } {
    return { name: 'view' }
  }

  valueEncoding(): { name: string } {
    return { name: 'view' }
  }

  snapshot(): DatabaseSnapshot {
    return (this.#root as Database).snapshot()
  }

  async get(key: Uint8Array, options: DatabaseReadOptions): Promise<unknown> {
    try {
      return await this.#root.get(key, { ...options, ...this.#encodings })
    } catch (error) {
      if ((error as { code?: unknown }).code === 'LEVEL_NOT_FOUND') return undefined
      throw error
    }
  }

  getMany(keys: Uint8Array[], options: DatabaseReadOptions): Promise<unknown[]> {
    return this.#hasGetMany
      ? this.#root.getMany(keys, { ...options, ...this.#encodings })
      : Promise.all(keys.map((key) => this.get(key, options)))
  }

  iterator(options: DatabaseRangeOptions): DatabaseIterator {
    if (!hasOnlyText(this.#root)) return this.#root.iterator(options)
    return new PagedIterator(this.#root, { ...options, ...this.#encodings })
  }

  batch(): DatabaseBatch {
    const batch = this.#root.batch()
    const written: WrittenOperation[] = []
    return {
      put: (key, value, options) => {
        // An application's operation in the same batch keeps its own encodings.
        if (!isOfLog(options)) return batch.put(key, value, options)
        written.push({ type: 'put', encodedKey: key, encodedValue: value })
        return batch.put(key, value, this.#encodings)
      },
      del: (key, options) => {
        if (!isOfLog(options)) return batch.del(key, options)
        written.push({ type: 'del', encodedKey: key })
        return batch.del(key, this.#encodings)
      },
      write: async (options) => {
        await batch.write(options)
        this.emit('write', written)
      },
      close: () => batch.close(),
    }
  }
}

/** If a store such as sqlite-level does not override `_getMany`, abstract-level answers that no key exists. */
function implementsGetMany(root: AnyDatabase): boolean {
  let definitions = 0
  for (let at: unknown = root; at !== null; at = Object.getPrototypeOf(at)) {
    if (Object.hasOwn(at as object, '_getMany')) definitions++
  }
  return definitions > 1
}
