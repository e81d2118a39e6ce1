/** The entries that the segments have and LevelDB does not have yet. Most reads need not wait for them. */
import { compareKeys } from '../keys.js'

/** What LevelDB gets. Without a value, it deletes the key. */
export interface LevelEntry {
  readonly key: Uint8Array
  readonly value: Uint8Array | undefined
  /** True if the key may have a large value, which is no longer in use then. */
  readonly replaces: boolean
}

/** Searching more entries takes longer than waiting for LevelDB. */
const searchedMax = 2000

const hashBits = 14

export class PendingEntries {
  readonly #entries: LevelEntry[] = []
  /** Those of the first keys. Only reads compute them, so that a program that only writes pays nothing. */
  readonly #hashes: number[] = []
  /** How often `#hashes` has each hash. So most keys need no search. */
  readonly #counts = new Uint32Array(2 ** hashBits)

  get areFew(): boolean {
    return this.#entries.length <= searchedMax
  }

  add(entries: readonly LevelEntry[]): void {
    for (const entry of entries) this.#entries.push(entry)
  }

  /** Forgets the oldest entries. */
  drop(count: number): void {
    this.#entries.splice(0, count)
    for (const hash of this.#hashes.splice(0, count)) this.#counts[hash]!--
  }

  /** All entries except the newest `count`. */
  withoutLast(count: number): LevelEntry[] {
    return this.#entries.slice(0, this.#entries.length - count)
  }

  /** The last entry of a key. */
  find(key: Uint8Array): LevelEntry | undefined {
    const entries = this.#entries
    const hashes = this.#hashes
    if (entries.length === 0) return undefined
    while (hashes.length < entries.length) {
      const next = hashOf(entries[hashes.length]!.key)
      hashes.push(next)
      this.#counts[next]!++
    }
    const hash = hashOf(key)
    if (this.#counts[hash] === 0) return undefined
    for (let at = entries.length - 1; at >= 0; at--) {
      if (hashes[at] === hash && compareKeys(entries[at]!.key, key) === 0) return entries[at]
    }
    return undefined
  }

  /** True if some key lies between two others, inclusive. */
  hasBetween(first: Uint8Array, last: Uint8Array): boolean {
    return this.#entries.some(
      ({ key }) => compareKeys(key, first) >= 0 && compareKeys(key, last) <= 0,
    )
  }
}

function hashOf(key: Uint8Array): number {
  let hash = 0
  for (let at = 0; at < key.length; at++) hash = (Math.imul(hash, 31) + key[at]!) | 0
  return Math.imul(hash, 0x9e3779b1) >>> (32 - hashBits)
}
