import { readAheadBlocks, readAheadBytes } from './tuning.js'

/** Number of entries in the first read, before their size is known. */
const firstEntries = 8

/**
 * Tells how many entries to read next: a certain number of bytes, by the size of the previous ones, and not
 * more than are needed. A block may have 100 KiB, and most reads with a limit need only one.
 */
export class ReadSize {
  readonly #bytes: number
  #fitting: number
  #needed: number

  /** `needed` is the number of entries after which the caller probably stops. */
  constructor(needed = Infinity, bytes = readAheadBytes) {
    this.#bytes = bytes
    this.#fitting = needed === Infinity && bytes === readAheadBytes ? firstEntries : 1
    this.#needed = needed
  }

  get next(): number {
    return Math.max(Math.min(this.#fitting, this.#needed), 1)
  }

  expectSmall(): void {
    this.#fitting = readAheadBlocks
  }

  note(entries: number, bytes: number): void {
    const fitting = Math.floor((this.#bytes * entries) / Math.max(bytes, 1))
    this.#fitting = Math.min(Math.max(fitting, 1), readAheadBlocks)
    this.#needed -= entries
  }
}
