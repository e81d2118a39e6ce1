import { checksumWord, pageWords } from '../format/run-format.js'
import { Pace } from '../system/pace.js'

/** The pages take up to 24 MiB, which cover the slices of 1 to 2 GB of events, or 250,000 lone events. */
const slots = 16_384

/** One allocation costs as much as the read of a page. */
const slotsPerBuffer = 32

interface Slot {
  /** The number of its page among those of all runs; -1 while it has none. */
  page: number
  readonly words: Uint32Array
  readonly bytes: Uint8Array
  /** The bytes without the checksum. */
  readonly postings: Uint8Array
}

/** Verified pages of all runs. A page has only one slot, and takes it from the page that was there. */
export class PageCache {
  /** Decides whether the others are read at once. */
  readonly pace = new Pace(2)
  readonly #slots: (Slot | undefined)[] = []
  #buffer = new ArrayBuffer(0)
  #usedBytes = 0
  #pages = 0

  /** Returns the number of a new run's first page. Neighbours get different slots, so a small index fits whole. */
  addRun(pages: number): number {
    this.#pages += pages
    while (this.#slots.length < Math.min(this.#pages, slots)) this.#slots.push(undefined)
    return this.#pages - pages
  }

  slotOf(page: number): Slot {
    return (this.#slots[page % slots] ??= this.#newSlot())
  }

  #newSlot(): Slot {
    if (this.#usedBytes === this.#buffer.byteLength) {
      this.#buffer = new ArrayBuffer(4 * pageWords * slotsPerBuffer)
      this.#usedBytes = 0
    }
    const [buffer, at] = [this.#buffer, this.#usedBytes]
    this.#usedBytes += 4 * pageWords
    return {
      page: -1,
      words: new Uint32Array(buffer, at, pageWords),
      bytes: new Uint8Array(buffer, at, 4 * pageWords),
      postings: new Uint8Array(buffer, at, 4 * checksumWord),
    }
  }
}
