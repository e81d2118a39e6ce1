/**
 * Merges some sections into one, and leaves out the entries of removed events. A *section* is a sorted file of the
 * index of the events whose times are out of order, and is stored in *pages*. The merge has a cursor in each source,
 * and always copies the lowest entry.
 */
import type { KeptIds } from '../../read/kept-ids.js'
import type { Store } from '../../store/store.js'
import { readDirectory, readPages } from '../../times/section-reads.js'
import {
  type Directory,
  type IdWords,
  type Page,
  type SectionWriter,
  compareKeys,
  entryWords,
  wordsOfId,
} from '../../times/time-pages.js'
import type { Section } from '../../times/time-records.js'
import { pagesAtATime } from '../../read/tuning.js'

export class SectionMerge {
  /** The section that was read last. After a failure, it is the damaged one. */
  reading: Section | undefined
  /** The lowest id that each topic still has. */
  readonly #kept: KeptIds
  readonly #writer: SectionWriter
  #cursors: Cursor[]

  /** Nobody else may replace the sources. */
  constructor(store: Store, sources: readonly Section[], kept: KeptIds, writer: SectionWriter) {
    this.#kept = kept
    this.#writer = writer
    this.#cursors = sources.map((section) => new Cursor(store, section))
  }

  /** Goes through so many entries. Resolves with false at the end. */
  async step(entries: number): Promise<boolean> {
    const kept = this.#kept
    let keptOf: { topic: string; id: IdWords } | undefined
    for (let left = entries; left > 0;) {
      for (const cursor of this.#cursors) {
        if (cursor.page !== undefined) continue
        this.reading = cursor.section
        await cursor.loadNextPage()
      }
      const cursors = (this.#cursors = this.#cursors.filter(({ page }) => page !== undefined))
      if (cursors.length === 0) return false
      for (let isAtEnd = false; !isAtEnd; left--) {
        const cursor = lowestOf(cursors)
        const { page, at } = cursor
        const topic = page!.topic(at)
        if (topic !== keptOf?.topic)
          keptOf = { topic, id: wordsOfId(kept.peek(topic) ?? (await kept.load(topic))) }
        if (!page!.isIdBelow(at, keptOf.id)) this.#writer.copy(page!, at)
        isAtEnd = cursor.advance()
      }
    }
    return true
  }
}

/** A read position in a section. */
class Cursor {
  readonly section: Section
  /** Undefined if `loadNextPage` must come first, and at the end. */
  page: Page | undefined
  at = 0
  readonly #store: Store
  #directory: Directory | undefined
  #ahead: Page[] = []
  #nextNumber = 1

  constructor(store: Store, section: Section) {
    this.#store = store
    this.section = section
  }

  /** Returns true at the end of the page. */
  advance(): boolean {
    this.at += entryWords
    if (this.at < this.page!.words.length) return false
    this.page = undefined
    return true
  }

  async loadNextPage(): Promise<void> {
    if (this.#ahead.length === 0) {
      const directory = (this.#directory ??= (await readDirectory(this.#store, this.section))!)
      const length = Math.min(directory.pages + 1 - this.#nextNumber, pagesAtATime)
      const numbers = Array.from({ length }, () => this.#nextNumber++)
      this.#ahead = (await readPages(this.#store, this.section, directory, numbers))!
    }
    this.page = this.#ahead.shift()
    this.at = 0
  }
}

function lowestOf(cursors: readonly Cursor[]): Cursor {
  let lowest = cursors[0]!
  for (let number = 1; number < cursors.length; number++) {
    const other = cursors[number]!
    if (compareKeys(other.page!.words, other.at, lowest.page!.words, lowest.at) < 0) lowest = other
  }
  return lowest
}
