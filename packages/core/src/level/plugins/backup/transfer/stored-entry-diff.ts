/**
 * Finds the stored entries that an export lacks. Both come in the order of their keys, so one pass
 * is enough, however many there are.
 */
import { compareBytes } from '../../../store/keyspace.js'
import type { StoreEntry } from '../../../store/store-scan.js'

/** Called with the key of an entry that the export lacks. */
type OnSurplus = (key: Uint8Array) => unknown

export class StoredEntryDiff {
  readonly #entries: AsyncGenerator<StoreEntry, void, undefined>
  readonly #isKept: (key: Uint8Array) => boolean
  #next: StoreEntry | undefined
  #ended = false

  /** `scan` starts to read the keyspace of the exported entries. An entry that `isKept` is no surplus. */
  constructor(scan: () => AsyncIterable<StoreEntry>, isKept: (key: Uint8Array) => boolean) {
    this.#isKept = isKept
    this.#entries = entriesOf(scan)
  }

  /** Moves on to the next exported key. Returns the stored value of that key, if there is one. */
  async passTo(key: Uint8Array, onSurplus: OnSurplus): Promise<Uint8Array | undefined> {
    for (;;) {
      const entry = await this.#peek()
      const order = entry === undefined ? 1 : compareBytes(entry[0], key)
      if (order > 0) return undefined
      this.#next = undefined
      if (order === 0) return entry![1]
      if (!this.#isKept(entry![0])) await onSurplus(entry![0])
    }
  }

  /** Reports the remaining entries. Call it after the last exported key. */
  async finish(onSurplus: OnSurplus): Promise<void> {
    for (let entry = await this.#peek(); entry !== undefined; entry = await this.#peek()) {
      this.#next = undefined
      if (!this.#isKept(entry[0])) await onSurplus(entry[0])
    }
  }

  async close(): Promise<void> {
    this.#ended = true
    await this.#entries.return()
  }

  async #peek(): Promise<StoreEntry | undefined> {
    if (this.#next !== undefined || this.#ended) return this.#next
    const { value, done } = await this.#entries.next()
    if (done === true) this.#ended = true
    else this.#next = value
    return this.#next
  }
}

/** Starts to read only when the first entry is requested. */
async function* entriesOf(
  scan: () => AsyncIterable<StoreEntry>,
): AsyncGenerator<StoreEntry, void, undefined> {
  yield* scan()
}
