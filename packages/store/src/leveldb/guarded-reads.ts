/** Has the guard check the keys that each step of a scan has passed. */
import type { AbstractIteratorOptions } from 'abstract-level'
import { hasCode } from '../system/files.js'
import { compareKeys } from '../keys.js'
import type { Reads } from './checked-reads.js'
import type { ReadGuard } from './read-guard.js'

type Bytes = Uint8Array

export class GuardedReads implements Reads {
  readonly #below: Reads
  readonly #guard: ReadGuard
  readonly #reverse: boolean
  readonly #end: Bytes | undefined
  /** True if the scan ends at the first version of the key `#end`. */
  readonly #stopsAtEnd: boolean
  readonly #newestTable: number
  /** The scan has checked the keys before this one. */
  #position: Bytes | undefined

  /** The caller keeps to the limit of the options. `newestTable` is that of the guard for what the scan sees. */
  constructor(
    below: Reads,
    guard: ReadGuard,
    { gt, gte, lt, lte, reverse = false }: AbstractIteratorOptions<Bytes, Bytes>,
    newestTable: number,
  ) {
    this.#newestTable = newestTable
    this.#stopsAtEnd = lte === undefined
    this.#below = below
    this.#guard = guard
    this.#reverse = reverse
    this.#position = reverse ? (lte ?? lt) : (gte ?? gt)
    this.#end = reverse ? (gte ?? gt) : (lte ?? lt)
  }

  async nextv(size: number): ReturnType<Reads['nextv']> {
    const entries = await this.#below.nextv(size).catch(async (error: unknown) => {
      if (hasCode(error, 'LEVEL_CORRUPTION')) await this.#checkTo(this.#end, false)
      throw error
    })
    const last = entries.at(-1)?.[0]
    // Damage can make up any key. One that is out of order tells nothing about the scan's position.
    const isAtLast = last !== undefined && this.#areInOrder(entries)
    const to = isAtLast ? Uint8Array.from(last) : this.#end
    // The next step passes the older versions of the last key, and checks them.
    await this.#checkTo(to, isAtLast || this.#stopsAtEnd)
    if (last !== undefined) this.#position = to
    return entries
  }

  seek(target: Bytes): void {
    this.#position = Uint8Array.from(target)
    this.#below.seek(target)
  }

  close(): Promise<void> {
    return this.#below.close()
  }

  /** A scan in reverse meets the oldest version of a key first, so it always passes all. */
  #checkTo(key: Bytes | undefined, stopsAtKey: boolean): Promise<void> {
    if (this.#reverse) return this.#guard.checkRange(key, this.#position, true)
    return this.#guard.checkRange(this.#position, key, false, stopsAtKey ? this.#newestTable : 0)
  }

  #areInOrder(entries: readonly (readonly [Bytes, Bytes])[]): boolean {
    const sign = this.#reverse ? -1 : 1
    let before = this.#position
    for (const entry of entries) {
      if (before !== undefined && sign * compareKeys(before, entry[0]) > 0) return false
      before = entry[0]
    }
    return true
  }
}
