/**
 * A member of a cluster keeps its journal in the store, as values under one prefix with ascending keys.
 * Each entry goes to a segment. When the member applies it, LevelDB gets pointers into that entry, so the
 * events are on the disk only once.
 */
import type { LevelView } from '../leveldb/level-view.js'
import type { ValueLocation, Pointers } from '../format/pointer.js'
import { startsWith } from '../format/written-once.js'

/** The default of the option `journalPrefix`. Programs that create the store of a member rely on it. */
export const journalPrefix = '!cluster!entry:'

type Beginning = Pick<ValueLocation, 'segment' | 'offset'>

export class JournalEntries {
  readonly #locations = new WeakMap<Uint8Array, Beginning>()
  /** No entry has a lower key. A search from here need not skip the deleted ones. */
  #lowest: Uint8Array
  readonly #prefix: Buffer
  readonly #beyond: Buffer

  constructor(prefix: string) {
    this.#prefix = Buffer.from(prefix)
    this.#lowest = this.#prefix
    this.#beyond = Buffer.from(prefix)
    this.#beyond[this.#beyond.length - 1]!++
  }

  has(key: Uint8Array): boolean {
    return startsWith(key, this.#prefix)
  }

  add(key: Uint8Array, entry: Uint8Array, location: Beginning): void {
    this.#locations.set(entry, location)
    if (Buffer.compare(key, this.#lowest) < 0) this.#lowest = this.#prefix
  }

  /**
   * Returns where a segment has a value that is a view of an entry. An entry in another segment does not
   * count, so that each segment names the keys of all its values.
   */
  offsetOf(value: Uint8Array, entry: Uint8Array, segment: number): number | undefined {
    const location = this.#locations.get(entry)
    if (location?.segment !== segment || value.buffer !== entry.buffer) return undefined
    const at = value.byteOffset - entry.byteOffset
    return at >= 0 && at + value.length <= entry.length ? location.offset + at : undefined
  }

  /** Finds the segment of the oldest entry. No write may be in progress. */
  async firstSegment(view: LevelView, pointers: Pointers): Promise<number | undefined> {
    const first = await view.first({ gte: this.#lowest, lt: this.#beyond })
    if (first === undefined) return undefined
    this.#lowest = first[0]
    return pointers.decode(first[1])?.segment ?? 0
  }
}
