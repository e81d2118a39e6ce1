/**
 * What memory has of the `times` sublevel, the index of the events whose times are out of order. The log, each topic,
 * each type and each tag have a list of such events, sorted by time.
 *
 * It works like an LSM tree. Each commit writes a note with its events, and the notes stay in memory. A background job
 * merges them into sections, which are sorted and stored in pages, with a directory of those. Of the sections, memory
 * has only the list, and a cache. It learns of all changes from the writes of the store, whoever made those.
 */
import { type GoetheError, copyOfError } from '../../contract/errors.js'
import type { ByteCache } from '../byte-cache.js'
import { trailingId } from '../store/keyspace.js'
import type { Store } from '../store/store.js'
import { DisorderedTopics } from './disordered-topics.js'
import { EventLists } from './event-lists.js'
import type { ListedEvent } from './listed-event.js'
import { isDamage, readDirectory, readPieceNow, readingTimes } from './section-reads.js'
import { decodeNote } from './time-notes.js'
import { Directory, Page } from './time-pages.js'
import {
  type Section,
  type SectionName,
  decodeSection,
  isSameSection,
  kindOf,
  sectionNameOf,
} from './time-records.js'

export class StoredTimes {
  readonly topics: DisorderedTopics
  /** Called when a note was added. */
  onGrowth: () => void = () => undefined
  readonly #store: Store
  readonly #cache: ByteCache
  #sections: readonly Section[] = []
  readonly #notes = new Map<bigint, readonly ListedEvent[]>()
  #notedEntries = 0
  /** The lists of the notes, except those in `unlisted`. Only a read makes them. */
  #noted: { readonly lists: EventLists; readonly unlisted: (readonly ListedEvent[])[] } | undefined
  /** The notes and sections that cannot be read, by their keys. */
  readonly #damage = new Map<string, GoetheError>()
  /** Writes before the end of `load`, in their order; undefined after that. */
  #pending: [key: Uint8Array, value: Uint8Array | undefined][] | undefined = []

  /** `cache` keeps the directories of sections, and the pages that seeks have read. */
  constructor(store: Store, cache: ByteCache) {
    this.#store = store
    this.#cache = cache
    this.topics = new DisorderedTopics(store)
  }

  /** In the order of the log. A write replaces the array. */
  get sections(): readonly Section[] {
    return this.#sections
  }

  /** By the ids of their commits, in the order of the log. */
  get notes(): ReadonlyMap<bigint, readonly ListedEvent[]> {
    return this.#notes
  }

  /** The number of entries that the events of the notes would have in a section. */
  get notedEntries(): number {
    return this.#notedEntries
  }

  /** The events of the notes that are on a list. A write may append to the result, as in `EventLists.get`. */
  notedList(hash: number): readonly ListedEvent[] {
    const { lists, unlisted } = (this.#noted ??= {
      lists: new EventLists(),
      unlisted: [...this.#notes.values()],
    })
    for (const events of unlisted.splice(0)) for (const event of events) lists.add(event)
    return lists.get(hash)
  }

  /** Resolves with undefined if a merge has replaced the section. */
  async directoryOf(section: Section): Promise<Directory | undefined> {
    const key = cacheKeyOf(section)
    const known = this.#cache.get(key) as Directory | undefined
    if (known !== undefined) return known
    const directory = await readDirectory(this.#store, section)
    if (directory !== undefined && this.#sections.includes(section))
      this.#cache.set(key, directory, 200 + directory.bytes)
    return directory
  }

  /** Like `directoryOf`, for one of `sections`. Also returns undefined if the read would have to wait. */
  directoryNow(section: Section): Directory | undefined {
    const key = cacheKeyOf(section)
    let directory = this.#cache.get(key) as Directory | undefined
    if (directory !== undefined) return directory
    directory = readPieceNow(this.#store, section, 0, (value) => new Directory(value))
    if (directory !== undefined) this.#cache.set(key, directory, 200 + directory.bytes)
    return directory
  }

  /** The same for a page. */
  pageNow(section: Section, directory: Directory, number: number): Page | undefined {
    const key = `${cacheKeyOf(section)}:${number}`
    let page = this.#cache.get(key) as Page | undefined
    if (page !== undefined) return page
    page = readPieceNow(this.#store, section, number, (value) => new Page(value, directory, number))
    if (page !== undefined) this.#cache.set(key, page, page.heldBytes)
    return page
  }

  /** Throws GOETHE_CORRUPT if a note or a section is damaged, because any list may lack its entries. */
  assertIntact(): void {
    for (const error of this.#damage.values()) throw copyOfError(error)
  }

  /** Reads what is stored, if the log has the feature. Writes may arrive meanwhile. */
  async load(hasTimes: boolean): Promise<void> {
    // A key begins with its kind: 's' for a section, 'c' for the note of a commit, 't' for a topic with such events.
    for (const kind of hasTimes ? ['s', 'c'] : []) {
      const range = this.#store.keyspaces.times.rangeOf(kind)
      for await (const [key, value] of this.#store.scan(range)) this.#take(key, value)
    }
    const pending = this.#pending ?? []
    this.#pending = undefined
    for (const [key, value] of pending) this.#take(key, value)
  }

  /** Takes note of a written entry; undefined for a deleted one. */
  noteWrite(key: Uint8Array, value: Uint8Array | undefined): void {
    if (this.#pending !== undefined) this.#pending.push([key, value])
    else this.#take(key, value)
  }

  #take(key: Uint8Array, value: Uint8Array | undefined): void {
    const { times } = this.#store.keyspaces
    const kind = kindOf(times, key)
    if (kind === 't') this.topics.noteWrite(key, value !== undefined)
    else if (kind === 'c') this.#setNote(trailingId(key), this.#decode(key, value, decodeNote))
    else if (kind === 's') {
      const name = sectionNameOf(times, key)
      const section = this.#decode(key, value, (bytes) => decodeSection(name, bytes))
      const others = this.#sections.filter((other) => !isSameSection(name, other))
      if (section !== undefined) others.push(section)
      this.#sections = others.sort((one, other) => (one.lastId < other.lastId ? -1 : 1))
      this.#cache.delete(cacheKeyOf(name))
    }
  }

  #setNote(id: bigint, events: readonly ListedEvent[] | undefined): void {
    const before = this.#notes.get(id)
    this.#notedEntries += entriesOf(events) - entriesOf(before)
    if (before !== undefined) this.#noted = undefined
    if (events === undefined) return void this.#notes.delete(id)
    this.#notes.set(id, events)
    this.#noted?.unlisted.push(events)
    this.onGrowth()
  }

  #decode<Result>(
    key: Uint8Array,
    value: Uint8Array | undefined,
    decode: (value: Uint8Array) => Result,
  ): Result | undefined {
    if (this.#damage.size > 0) this.#damage.delete(key.toHex())
    try {
      return value && readingTimes(this.#store, key, () => decode(value))
    } catch (error) {
      if (!isDamage(error)) throw error
      this.#damage.set(key.toHex(), error)
      return undefined
    }
  }
}

export function entriesOf(events: readonly ListedEvent[] = []): number {
  return events.reduce((sum, { lists }) => sum + lists.length, 0)
}

function cacheKeyOf({ lastId, generation }: SectionName): string {
  return `times:${lastId}:${generation}`
}
