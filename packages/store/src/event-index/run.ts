/** Reads a run. Each page is compared with its checksum whenever it is read. */
import { closeFile, openFile, readBytes } from '../system/files.js'
import type { Pace } from '../system/pace.js'
import {
  type Fetches,
  type PostingSource,
  type Visit,
  comparePostings,
  compareRemovals,
  field,
  firstNotBefore,
  idAt,
  postingWords,
  removalWords,
  unknownTags,
  disorderedTags,
} from '../format/posting.js'
import {
  EventIndexDamage,
  type RunFacts,
  bytesOfWords,
  checksumWord,
  fenceWords,
  footerChecksum,
  footerField,
  pageChecksum,
  pagePostings,
  pageWords,
} from '../format/run-format.js'

const pageBytes = 4 * pageWords

export class Run implements PostingSource {
  readonly facts: RunFacts
  readonly firstId: bigint
  readonly lastId: bigint
  readonly hasUnknownTags: boolean
  readonly mayHaveDisorder: boolean
  readonly pages: number
  /** The words of the removals, in their order. */
  readonly removals: Uint32Array
  readonly #file: number
  readonly #pace: Pace
  readonly #salt: number
  readonly #fences: Uint32Array
  /** The page that was read last. A command looks at it for its load and for its condition. */
  readonly #page = new Uint32Array(pageWords)
  readonly #pageBytes = bytesOfWords(this.#page)
  readonly #pagePostings = this.#pageBytes.subarray(0, 4 * checksumWord)
  #pageNumber = -1
  readonly #reads = new Set<Promise<unknown>>()
  #closed: Promise<void> | undefined

  /** Takes the open file. */
  constructor(file: number, facts: RunFacts, footer: Uint32Array, pace: Pace) {
    this.facts = facts
    this.pages = pagesOf(facts)
    this.#file = file
    this.#pace = pace
    this.#salt = footer[footerField.salt]!
    this.firstId = idAt(footer, footerField.firstId)
    this.lastId = idAt(footer, footerField.lastId)
    const end = footerField.fences + this.pages * fenceWords
    this.#fences = footer.subarray(footerField.fences, end)
    this.removals = footer.subarray(end)
    this.hasUnknownTags = this.#fences[field.label] === unknownTags
    this.mayHaveDisorder = this.hasUnknownTags || this.#fences[field.label] === disorderedTags
  }

  /** Rejects with EventIndexDamage, and with the errors of the file system. */
  static async open(path: string, facts: RunFacts, pace: Pace): Promise<Run> {
    const file = await openFile(path, 'r')
    try {
      const pages = pagesOf(facts)
      const words = footerField.fences + pages * fenceWords + facts.removals * removalWords
      const footer = await readWords(file, pages * pageBytes, words)
      if (footerChecksum(footer) !== facts.checksum) throw new EventIndexDamage()
      return new Run(file, facts, footer, pace)
    } catch (error) {
      await closeFile(file)
      throw error
    }
  }

  get removalCount(): number {
    return this.facts.removals
  }

  removes(words: Uint32Array, at: number): boolean {
    const { removals } = this
    const count = this.facts.removals
    if (count === 0 || compareRemovals(removals, 0, words, at) > 0) return false
    if (compareRemovals(removals, (count - 1) * removalWords, words, at) < 0) return false
    const found = firstNotBefore(
      count,
      (number) => compareRemovals(removals, number * removalWords, words, at) < 0,
    )
    return compareRemovals(removals, found * removalWords, words, at) === 0
  }

  /** Throws EventIndexDamage. */
  visit(from: Uint32Array, reverse: boolean, fetches: Fetches, visit: Visit): void {
    if (reverse) this.#visitBack(from, fetches, visit)
    else this.#visitOn(from, fetches, visit)
  }

  /** The number of words that the postings of a page take. */
  endOf(page: number): number {
    return Math.min(this.facts.postings - page * pagePostings, pagePostings) * postingWords
  }

  /** Reads pages in the thread pool. Rejects with EventIndexDamage, and with the errors of the file system. */
  async readPages(first: number, count: number): Promise<Uint32Array> {
    if (this.#closed !== undefined) throw new Error('The run is closed')
    const reading = readWords(this.#file, first * pageBytes, count * pageWords)
    this.#reads.add(reading)
    const words = await reading.finally(() => this.#reads.delete(reading))
    for (let page = 0, at = 0; page < count; page++, at += pageWords) {
      const postings = bytesOfWords(words.subarray(at, at + checksumWord))
      if (pageChecksum(postings, this.#salt, first + page) !== words[at + checksumWord])
        throw new EventIndexDamage()
    }
    return words
  }

  /** Closes the file after the reads in progress. */
  close(): Promise<void> {
    return (this.#closed ??= Promise.allSettled(this.#reads).then(() => closeFile(this.#file)))
  }

  #visitOn(from: Uint32Array, fetches: Fetches, visit: Visit): void {
    const label = from[field.label]!
    const first = Math.max(this.#pagesBefore(from, 0) - 1, 0)
    for (let page = first; page < this.pages && this.#fences[page * fenceWords]! <= label; page++) {
      const words = this.#pageNow(page, fetches)
      if (words === undefined) return
      for (let at = 0, end = this.endOf(page); at < end; at += postingWords) {
        if (words[at]! < label) continue
        if (words[at]! > label) return
        if (comparePostings(words, at, from, 0) >= 0 && !visit(words, at)) return
      }
    }
  }

  #visitBack(from: Uint32Array, fetches: Fetches, visit: Visit): void {
    const label = from[field.label]!
    for (let page = this.#pagesBefore(from, 1) - 1; page >= 0; page--) {
      const words = this.#pageNow(page, fetches)
      if (words === undefined) return
      for (let at = this.endOf(page) - postingWords; at >= 0; at -= postingWords) {
        if (words[at]! > label) continue
        if (words[at]! < label) return
        if (comparePostings(words, at, from, 0) <= 0 && !visit(words, at)) return
      }
    }
  }

  /** The number of pages that begin before a posting. With an `orEqual` of 1, also those that begin with it. */
  #pagesBefore(posting: Uint32Array, orEqual: 0 | 1): number {
    const fences = this.#fences
    let low = 0
    for (let high = this.pages; low < high;) {
      const middle = (low + high) >>> 1
      if (comparePostings(fences, middle * fenceWords, posting, 0) < orEqual) low = middle + 1
      else high = middle
    }
    return low
  }

  /** Returns undefined if the page needs the thread pool. `fetches` then says how to read it. */
  #pageNow(page: number, fetches: Fetches): Uint32Array | undefined {
    if (page === this.#pageNumber) return this.#page
    const fetched = fetches.pages?.get(this.#nameOf(page))
    if (fetched !== undefined) return fetched
    this.#pageNumber = -1
    if (!this.#pace.tryRead(this.#file, this.#pageBytes, pageBytes, page * pageBytes)) {
      fetches.missing ??= { name: this.#nameOf(page), read: () => this.readPages(page, 1) }
      return undefined
    }
    if (pageChecksum(this.#pagePostings, this.#salt, page) !== this.#page[checksumWord])
      throw new EventIndexDamage()
    this.#pageNumber = page
    return this.#page
  }

  #nameOf(page: number): string {
    return `${this.facts.number} ${page}`
  }
}

function pagesOf({ postings }: RunFacts): number {
  return Math.ceil(postings / pagePostings)
}

async function readWords(file: number, offset: number, count: number): Promise<Uint32Array> {
  const bytes = await readBytes(file, offset, 4 * count)
  if (bytes.length < 4 * count) throw new EventIndexDamage()
  return new Uint32Array(bytes.buffer, bytes.byteOffset, count)
}
