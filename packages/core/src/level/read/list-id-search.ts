/**
 * Finds the first id among the entries of one time list within a range. Such a list has the events of the log, a topic,
 * a type or a tag that are out of order. It is sorted by place, which is an event's millisecond and then its id.
 *
 * The entries of the last commits are in memory, in notes. Older ones are in sections, which are divided into pages.
 * The ids in a range are not sorted, so the search looks at each of its pages, unless the section's directory tells
 * that the page has no better id.
 */
import { readsTopic } from '../../contract/arguments/position.js'
import { type Place, type Span, idOfPlace, msOfPlace, placeAt } from '../../contract/time/places.js'
import type { IdSearch } from '../../contract/time/time-source.js'
import type { Store } from '../store/store.js'
import { readPages } from '../times/section-reads.js'
import type { StoredTimes } from '../times/stored-times.js'
import { countBelow, entryWords, keyWords, putKey, wordsOfId } from '../times/time-pages.js'
import type { Section } from '../times/time-records.js'
import { pagesAtATime } from './tuning.js'
import type { KeptIds } from './kept-ids.js'

export class ListIdSearch {
  readonly #store: Store
  readonly #times: StoredTimes
  /** The lowest id that each topic still has. The lists may have entries of removed events. */
  readonly #kept: KeptIds
  /** Names the list. Each key of a section begins with it. */
  readonly #hash: number
  readonly #search: IdSearch
  /** The ids that would be better than the one found so far. */
  #low: bigint
  #high: bigint
  #found: bigint | undefined

  constructor(store: Store, times: StoredTimes, kept: KeptIds, hash: number, search: IdSearch) {
    this.#store = store
    this.#times = times
    this.#kept = kept
    this.#hash = hash
    this.#search = search
    this.#low = search.ids.low
    this.#high = search.ids.high
  }

  /** Resolves with undefined if a merge has replaced a section meanwhile. */
  async run(): Promise<{ id: bigint | undefined } | undefined> {
    const { places, reverse } = this.#search
    // Both are of one moment, so no event is missed while it moves from its note to a section.
    const [sections, noted] = [this.#times.sections, [...this.#times.notedList(this.#hash)]]
    for (const { topic, id, ms } of reverse ? noted.toReversed() : noted) {
      if (id < this.#low || id >= this.#high) continue
      const place = placeAt(ms, id)
      if (place >= places.low && place < places.high) await this.#offer(topic, id)
    }
    for (const [at, section] of reverse
      ? [...sections.entries()].toReversed()
      : sections.entries()) {
      const firstId = (sections[at - 1]?.lastId ?? 0n) + 1n
      if (section.lastId < this.#low || firstId >= this.#high) continue
      if (!overlaps(section, places)) continue
      if (!(await this.#searchSection(section))) return undefined
    }
    return { id: this.#found }
  }

  /** Resolves with false if the section is gone. */
  async #searchSection(section: Section): Promise<boolean> {
    const { places, reverse } = this.#search
    const directory = await this.#times.directoryOf(section)
    if (directory === undefined) return false
    const [lowKey, highKey] = [this.#keyOf(places.low), this.#keyOf(places.high)]
    let first = Math.max(directory.pageBefore(lowKey), 1)
    let last = directory.pageBefore(highKey)
    // Events mostly arrive in the order of their times, so in this order the first entry is mostly the best one.
    for (let size = 1; first <= last; size = Math.min(2 * size, pagesAtATime)) {
      const numbers: number[] = []
      while (numbers.length < size && first <= last) {
        const number = reverse ? last-- : first++
        if (directory.mayHaveIds(number, this.#low, this.#high)) numbers.push(number)
      }
      const pages = await readPages(this.#store, section, directory, numbers)
      if (pages === undefined) return false
      for (const page of pages) {
        const from = countBelow(page.words, entryWords, lowKey)
        const to = countBelow(page.words, entryWords, highKey)
        const [low, high] = [wordsOfId(this.#low), wordsOfId(this.#high)]
        for (let step = 0; step < to - from; step++) {
          const at = entryWords * (reverse ? to - 1 - step : from + step)
          if (page.isIdBelow(at, low) || !page.isIdBelow(at, high)) continue
          // The bounds may have narrowed within this page.
          const id = page.id(at)
          if (id < this.#low || id >= this.#high) continue
          const loading = this.#offer(page.topic(at), id)
          if (loading !== undefined) await loading
        }
      }
    }
    return true
  }

  /** Takes an id that is better, unless its event is in another topic or was removed. */
  #offer(topic: string, id: bigint): Promise<void> | undefined {
    if (!readsTopic(this.#search.topics, topic)) return undefined
    const keptId = this.#kept.peek(topic)
    if (keptId === undefined) return this.#kept.load(topic).then(() => this.#offer(topic, id))
    if (id < keptId) return undefined
    this.#found = id
    if (this.#search.reverse) this.#low = id + 1n
    else this.#high = id
    return undefined
  }

  #keyOf(place: Place): Uint32Array {
    return putKey(new Uint32Array(keyWords), this.#hash, msOfPlace(place), idOfPlace(place))
  }
}

/** Whether a section may have entries in a span of places. */
export function overlaps({ firstMs, lastMs }: Section, { low, high }: Span): boolean {
  return lastMs >= msOfPlace(low) && firstMs <= msOfPlace(high)
}
