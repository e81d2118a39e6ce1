/**
 * A snapshot for a database that has none. Before each write, the log saves the values that the write will replace.
 * A read asks the database first and the saved values afterwards, so it undoes every write that it may have seen.
 */
import { undoBytesMax } from './tuning.js'
import {
  type Database,
  type DatabaseIterator,
  type DatabaseRangeOptions,
  type DatabaseSnapshot,
  readViews,
} from './database.js'
import { compareBytes } from './keyspace.js'
import type { ReadSource, StoreEntry } from './store-scan.js'

export class UndoSnapshot implements DatabaseSnapshot, ReadSource {
  readonly supports: Database['supports']
  readonly #root: Database
  readonly #written: Promise<void>
  readonly #onClose: () => void
  /** The earlier value of each changed key; undefined if the key is new. */
  readonly #saved = new Map<string, Uint8Array | undefined>()
  /** Those of the saved entries that had a value. */
  readonly #replaced: StoreEntry[] = []
  #bytes = 0
  #failure: Error | undefined

  /** The snapshot includes the write that is in flight, at whose end `written` resolves. */
  constructor(root: Database, written: Promise<void>, onClose: () => void) {
    this.supports = root.supports
    this.#root = root
    this.#written = written
    this.#onClose = onClose
  }

  /** Never rejects: a failure ends the reads of the snapshot, and the write goes ahead. */
  async save(changed: readonly Uint8Array[]): Promise<void> {
    if (this.#failure !== undefined) return
    try {
      const values = (await this.#root.getMany([...changed], readViews)) as (
        | Uint8Array
        | undefined
      )[]
      for (const [index, key] of changed.entries()) {
        const [name, value] = [key.toHex(), values[index]]
        if (this.#saved.has(name)) continue
        this.#saved.set(name, value)
        if (value !== undefined) this.#replaced.push([key, value])
        this.#bytes += name.length + (value?.length ?? 0)
      }
      if (this.#bytes > undoBytesMax) throw new Error('too much has changed since the read began')
    } catch (error) {
      this.#failure = error as Error
    }
  }

  async get(key: Uint8Array): Promise<unknown> {
    return (await this.getMany([key]))[0]
  }

  async getMany(keys: Uint8Array[]): Promise<unknown[]> {
    await this.#written
    const values = await this.#root.getMany(keys, readViews)
    if (this.#failure !== undefined) throw this.#failure
    return keys
      .map((key) => key.toHex())
      .map((name, index) => (this.#saved.has(name) ? this.#saved.get(name) : values[index]))
  }

  iterator({ limit = -1, ...range }: DatabaseRangeOptions): DatabaseIterator {
    delete range.snapshot
    const [start, end] = range.reverse ? (['lt', 'gte'] as const) : (['gt', 'lte'] as const)
    let stored: DatabaseIterator | undefined
    /** The part of the range that was not read yet; undefined at the end. */
    let rest: DatabaseRangeOptions | undefined = range
    let ahead: StoreEntry[] = []
    let entriesLeft = limit < 0 ? Infinity : limit
    const nextv = async (size: number): Promise<StoreEntry[]> => {
      await this.#written
      stored ??= this.#root.iterator(range)
      while (ahead.length === 0 && rest !== undefined) {
        const page = (await stored.nextv(size)) as StoreEntry[]
        const last = page.at(-1)?.[0]
        ahead = this.#undone(page, last ? { ...rest, [end]: last } : rest)
        rest = last && { ...rest, [start]: last }
      }
      const entries = ahead.splice(0, Math.min(size, entriesLeft))
      entriesLeft -= entries.length
      return entries
    }
    return { nextv, next: async () => (await nextv(1))[0], close: async () => stored?.close() }
  }

  close(): Promise<void> {
    this.#onClose()
    return Promise.resolve()
  }

  /** Turns the present entries of a range into those of the snapshot. */
  #undone(present: StoreEntry[], range: DatabaseRangeOptions): StoreEntry[] {
    if (this.#failure !== undefined) throw this.#failure
    return [
      ...present.filter(([key]) => !this.#saved.has(key.toHex())),
      ...this.#replaced.filter(([key]) => isInRange(key, range)),
    ].sort(([one], [other]) => compareBytes(one, other) * (range.reverse ? -1 : 1))
  }
}

function isInRange(key: Uint8Array, { gt, gte, lt, lte }: DatabaseRangeOptions): boolean {
  return (
    (!gt || compareBytes(key, gt) > 0) &&
    (!gte || compareBytes(key, gte) >= 0) &&
    (!lt || compareBytes(key, lt) < 0) &&
    (!lte || compareBytes(key, lte) <= 0)
  )
}
