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
  /** The scan has checked the keys before this one. */
  #position: Bytes | undefined

  /** The caller keeps to the limit of the options. */
  constructor(
    below: Reads,
    guard: ReadGuard,
    { gt, gte, lt, lte, reverse = false }: AbstractIteratorOptions<Bytes, Bytes>,
  ) {
    this.#below = below
    this.#guard = guard
    this.#reverse = reverse
    this.#position = reverse ? (lte ?? lt) : (gte ?? gt)
    this.#end = reverse ? (gte ?? gt) : (lte ?? lt)
  }

  async nextv(size: number): ReturnType<Reads['nextv']> {
    const entries = await this.#below.nextv(size).catch(async (error: unknown) => {
      if (hasCode(error, 'LEVEL_CORRUPTION')) await this.#checkTo(this.#end)
      throw error
    })
    const last = entries.at(-1)?.[0]
    // Damage can make up any key. One that is out of order tells nothing about the scan's place.
    const to = last !== undefined && this.#areInOrder(entries) ? Uint8Array.from(last) : this.#end
    await this.#checkTo(to)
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

  #checkTo(key: Bytes | undefined): Promise<void> {
    const [low, high] = this.#reverse ? [key, this.#position] : [this.#position, key]
    return this.#guard.checkRange(low, high, this.#reverse)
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
