/**
 * The pages of a section, which is a sorted, immutable part of the index of the events whose times are out of order.
 * That index has a list for the log, and for each topic, type and tag. An entry puts one event on one list, and has six
 * words of 32 bits:
 *
 *     the hash of the list, the millisecond (two words, with a sign), the id (two words), the topic and the size
 *
 * The first five are its key, by which the entries of a section are sorted. The last one has the number of the topic
 * within the page in its upper 9 bits. The directory has the first key of each page, so a search reads one page.
 *
 * A page stores these words as they are, or with the feature `compact` as differences (`packed-rows.ts`).
 */
import { RecordError, RecordReader, RecordWriter } from '../../contract/format/record.js'
import { packRows, unpackRows } from '../format/packed-rows.js'
import type { Keyspace } from '../store/keyspace.js'
import type { StoreOperation } from '../store/store.js'
import { timePageEntries } from './tuning.js'
import { type DatedEvent, logList } from './listed-event.js'
import { type Section, type SectionName, pageKey, sectionOperation } from './time-records.js'

export const keyWords = 5
export const entryWords = 6
/** The next entry often has the next id. */
const entryStep = [0, 0, 0, 0, 1, 0]
const sizeBits = 23
/** A larger payload counts as this size. */
const sizeMax = 2 ** sizeBits - 1

const scratch = new DataView(new ArrayBuffer(8))

export function putKey(words: Uint32Array, list: number, ms: number, id: bigint): Uint32Array {
  scratch.setBigUint64(0, id)
  words[0] = list
  words[1] = Math.floor(ms / 2 ** 32)
  words[2] = ms % 2 ** 32
  words[3] = scratch.getUint32(0)
  words[4] = scratch.getUint32(4)
  return words
}

export function compareKeys(
  one: Uint32Array,
  at: number,
  other: Uint32Array,
  otherAt: number,
): number {
  for (let word = 0; word < keyWords; word++) {
    const difference = one[at + word]! - other[otherAt + word]!
    if (difference === 0) continue
    return word === 1 ? (one[at + 1]! | 0) - (other[otherAt + 1]! | 0) : difference
  }
  return 0
}

/** How many of the sorted items in `words` are lower than a key. Each has `width` words. */
export function countBelow(words: Uint32Array, width: number, key: Uint32Array): number {
  let low = 0
  for (let high = words.length / width; low < high;) {
    const middle = (low + high) >>> 1
    if (compareKeys(words, middle * width, key, 0) < 0) low = middle + 1
    else high = middle
  }
  return low
}

function idAt(words: Uint32Array, at: number): bigint {
  scratch.setUint32(0, words[at + 3]!)
  scratch.setUint32(4, words[at + 4]!)
  return scratch.getBigUint64(0)
}

function compareIds(words: Uint32Array, one: number, other: number): number {
  return words[one + 3]! - words[other + 3]! || words[one + 4]! - words[other + 4]!
}

/** An id as two words, so that a scan need not make a bigint of each entry. */
export interface IdWords {
  readonly upper: number
  readonly lower: number
}

export function wordsOfId(id: bigint): IdWords {
  return { upper: Number(id >> 32n), lower: Number(id & 0xffff_ffffn) }
}

/** Its methods take the offset of an entry in `words`. */
export class Page {
  readonly words: Uint32Array
  readonly #topics: readonly string[]

  /** Throws RecordError if the bytes are damaged, or are not the page with this number in the directory. */
  constructor(value: Uint8Array, directory: Directory, number: number) {
    const reader = new RecordReader(value)
    this.#topics = reader.text().split(':')
    const plain = reader.words()
    // A compact page has an empty list of words, and then the number of its entries and their packed bytes.
    const count = plain.length === 0 ? reader.number() : 0
    this.words = count === 0 ? plain : unpackRows(reader.bytes(), count, entryStep)
    if (compareKeys(this.words, 0, directory.keys, (number - 1) * keyWords) !== 0)
      throw new RecordError('it does not begin as its directory says')
  }

  /** About its size in memory. */
  get heldBytes(): number {
    return this.#topics.reduce((sum, { length }) => sum + 32 + length, 300 + this.words.byteLength)
  }

  topic(at: number): string {
    return this.#topics[this.words[at + 5]! >>> sizeBits]!
  }

  id(at: number): bigint {
    return idAt(this.words, at)
  }

  isIdBelow(at: number, { upper, lower }: IdWords): boolean {
    const entryUpper = this.words[at + 3]!
    return entryUpper < upper || (entryUpper === upper && this.words[at + 4]! < lower)
  }

  ms(at: number): number {
    return (this.words[at + 1]! | 0) * 2 ** 32 + this.words[at + 2]!
  }

  bytes(at: number): number {
    return this.words[at + 5]! & sizeMax
  }
}

/** What a section has in each of its pages. The first page has the number 1. */
export class Directory {
  /** The first key of each page. */
  readonly keys: Uint32Array
  /** The lowest and the highest id of each page. Release 0.14 stored none. */
  readonly #ids: BigUint64Array | undefined

  /** Throws RecordError if the bytes are damaged. */
  constructor(value: Uint8Array) {
    const reader = new RecordReader(value)
    this.keys = reader.words()
    if (!reader.ended)
      this.#ids = BigUint64Array.from({ length: 2 * this.pages }, () => reader.id())
  }

  get pages(): number {
    return this.keys.length / keyWords
  }

  get bytes(): number {
    return this.keys.byteLength + (this.#ids?.byteLength ?? 0)
  }

  /** The number of the last page that begins before a key; 0 if there is none. */
  pageBefore(key: Uint32Array): number {
    return countBelow(this.keys, keyWords, key)
  }

  /** False if a page has no id with `low <= id < high`. */
  mayHaveIds(number: number, low: bigint, high: bigint): boolean {
    const ids = this.#ids
    return ids === undefined || (ids[2 * number - 2]! < high && ids[2 * number - 1]! >= low)
  }
}

/** Makes the operations of a section from its entries, which it gets in their order. */
export class SectionWriter {
  /** The finished pages. The caller may take and write them at any time. */
  readonly operations: StoreOperation[] = []
  readonly #times: Keyspace
  readonly #name: SectionName
  readonly #isCompact: boolean
  readonly #firstKeys: number[] = []
  readonly #idBounds = new RecordWriter()
  readonly #page = new Uint32Array(timePageEntries * entryWords)
  readonly #key = new Uint32Array(keyWords)
  readonly #topics = new Map<string, number>()
  #at = 0
  #entries = 0
  #events = 0
  #firstMs = Infinity
  #lastMs = -Infinity

  constructor(times: Keyspace, name: SectionName, isCompact: boolean) {
    this.#isCompact = isCompact
    this.#times = times
    this.#name = name
  }

  add(list: number, { topic, id, ms, bytes }: DatedEvent): void {
    this.#add(putKey(this.#key, list, ms, id), 0, topic, ms, Math.min(bytes, sizeMax))
  }

  copy(page: Page, at: number): void {
    this.#add(page.words, at, page.topic(at), page.ms(at), page.bytes(at))
  }

  /** The operations that complete the section. A section without entries is not stored. */
  finish(removed: number): StoreOperation[] {
    if (this.#entries === 0) return []
    if (this.#at > 0) this.#endPage()
    this.#put(
      0,
      new RecordWriter().words(Uint32Array.from(this.#firstKeys)).raw(this.#idBounds.fields()),
    )
    const section: Section = {
      entries: this.#entries,
      events: this.#events,
      removed,
      firstMs: this.#firstMs,
      lastMs: this.#lastMs,
      ...this.#name,
    }
    return [sectionOperation(this.#times, section), ...this.operations.splice(0)]
  }

  #add(words: Uint32Array, from: number, topic: string, ms: number, bytes: number): void {
    const [page, at] = [this.#page, this.#at]
    let number = this.#topics.get(topic)
    if (number === undefined) this.#topics.set(topic, (number = this.#topics.size))
    for (let word = 0; word < keyWords; word++) page[at + word] = words[from + word]!
    page[at + keyWords] = (number << sizeBits) | bytes
    this.#entries++
    // Each event is on the log's list exactly once.
    if (page[at] === logList) {
      this.#events++
      this.#firstMs = Math.min(this.#firstMs, ms)
      this.#lastMs = Math.max(this.#lastMs, ms)
    }
    this.#at += entryWords
    if (this.#at === page.length) this.#endPage()
  }

  #endPage(): void {
    const words = this.#page.subarray(0, this.#at)
    const topics = [...this.#topics.keys()].join(':')
    this.#firstKeys.push(...words.subarray(0, keyWords))
    let [lowest, highest] = [0, 0]
    for (let at = entryWords; at < words.length; at += entryWords) {
      if (compareIds(words, at, highest) > 0) highest = at
      else if (compareIds(words, at, lowest) < 0) lowest = at
    }
    this.#idBounds.id(idAt(words, lowest)).id(idAt(words, highest))
    const packed = this.#isCompact ? packRows(words, entryStep) : undefined
    const writer = new RecordWriter((packed ?? words).byteLength + topics.length + 32).text(topics)
    if (packed === undefined) writer.words(words)
    else
      writer
        .number(0)
        .number(words.length / entryWords)
        .bytes(packed)
    this.#put(this.#firstKeys.length / keyWords, writer)
    this.#topics.clear()
    this.#at = 0
  }

  #put(number: number, writer: RecordWriter): void {
    const key = pageKey(this.#times, this.#name, number)
    this.operations.push({ type: 'put', key, value: writer.seal() })
  }
}
