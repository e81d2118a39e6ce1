import { isPromise } from '@goethe/core/internal/support'
import {
  AbstractIterator,
  type AbstractIteratorOptions,
  type AbstractSeekOptions,
} from 'abstract-level'
import { type KeyRange, isWithin } from '../keys.js'
import { type Later, closeLater, later } from '../system/later.js'
import type { Reads } from '../leveldb/checked-reads.js'
import { type ValueReader, checkIntact, damageOf } from '../segments/value-reader.js'

type Entry = [key: Uint8Array, value: Uint8Array]

/** Reads entries of LevelDB, and replaces pointers by their values. */
export class SegmentIterator<Level, K, V> extends AbstractIterator<Level, K, V> {
  #below: Later<Reads>
  readonly #values: ValueReader
  readonly #bytesMax: number
  readonly #emptyIfDamaged: boolean
  readonly #leave: () => void
  /** Entries that LevelDB has returned, whose values were not read yet. */
  #stored: Entry[] = []
  /** Entries for the next calls of `_next`. */
  #ready: Entry[] = []
  #size = 1
  readonly #range: KeyRange
  #isOutside = false

  /** `below` is a promise while LevelDB lacks earlier writes. `leave` is called when the iterator closes. */
  constructor(
    level: Level,
    below: Later<Reads>,
    values: ValueReader,
    options: AbstractIteratorOptions<Uint8Array, Uint8Array> & {
      highWaterMarkBytes?: number
      emptyIfDamaged?: boolean
    },
    leave: () => void,
  ) {
    super(level, options as AbstractIteratorOptions<any, any>)
    this.#below = later(below)
    this.#values = values
    this.#bytesMax = options.highWaterMarkBytes ?? bytesMaxDefault
    this.#emptyIfDamaged = options.emptyIfDamaged === true
    this.#range = options
    this.#leave = leave
  }

  async _next(): Promise<Entry | undefined> {
    if (this.#ready.length === 0) {
      this.#ready = (await this._nextv(this.#size)).reverse()
      // Most callers want only one entry at first, or many.
      this.#size = sizeMax
    }
    return this.#ready.pop()
  }

  async _nextv(size: number): Promise<Entry[]> {
    if (this.#isOutside) return []
    if (this.#ready.length > 0) return this.#ready.splice(-size).reverse()
    if (this.#stored.length === 0) this.#stored = await (await this.#below).nextv(size)
    const entries = this.#stored.slice(0, this.#countFor(size))
    if (entries.every(([, value]) => this.#values.locationOf(value) === undefined))
      return this.#stored.splice(0, entries.length)
    const values = await this.#values.resolve(entries.map(([, value]) => value))
    // The entries before a damaged one come first.
    const damaged = this.#emptyIfDamaged ? -1 : values.findIndex(damageOf)
    if (damaged === 0) checkIntact(values[0])
    return this.#stored
      .splice(0, damaged < 0 ? entries.length : damaged)
      .map(([key], index) => [key, values[index]!])
  }

  _seek(target: Uint8Array, _options: AbstractSeekOptions<Uint8Array>): void {
    this.#stored = []
    this.#ready = []
    this.#size = 1
    // On an empty LevelDB, such a seek ends the process.
    this.#isOutside = !isWithin(this.#range, target)
    if (this.#isOutside) return
    const seek = (below: Reads): Reads => {
      below.seek(target)
      return below
    }
    if (isPromise(this.#below)) this.#below = later(this.#below.then(seek))
    else seek(this.#below)
  }

  async _close(): Promise<void> {
    this.#leave()
    await closeLater(this.#below)
  }

  /** The number of entries that have about `bytesMax` bytes, but at least one. */
  #countFor(size: number): number {
    let bytes = 0
    let count = 0
    while (count < size && count < this.#stored.length) {
      const value = this.#stored[count]![1]
      bytes += this.#values.locationOf(value)?.length ?? value?.length ?? 0
      if (count > 0 && bytes > this.#bytesMax) break
      count++
    }
    return count
  }
}

/** As much as LevelDB reads at a time by default, and more because its values are small. */
const bytesMaxDefault = 256 * 1024
const sizeMax = 1000
