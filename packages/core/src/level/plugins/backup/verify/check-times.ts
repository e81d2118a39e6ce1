/**
 * Checks the `times` sublevel: each record by itself, and all of them against the events that are out of order. The
 * blocks and the records have these in different orders, so the check compares sums, as that of the time index does.
 *
 * The sublevel indexes the events whose times differ from their ids. Each such event is on several *lists*: those of
 * the log, its topic, its type and its tags. A commit writes an unsorted *note* of them. A *section* replaces many
 * notes, and has its entries in sorted *pages*, with a *directory* as page 0. The *totals* correct the counts of
 * histograms.
 */
import type { VerifyStep } from '../../../../contract/api/upkeep-api.js'
import type { Block } from '../../../../contract/format/block.js'
import { RecordError } from '../../../../contract/format/record.js'
import { KeptIds } from '../../../read/kept-ids.js'
import { trailingId } from '../../../store/keyspace.js'
import type { StoreEntry } from '../../../store/store-scan.js'
import { decoded } from '../../../store/stored-entry.js'
import { type DatedEvent, listHash, listedEventsOf, logList } from '../../../times/listed-event.js'
import { decodeNote } from '../../../times/time-notes.js'
import { Directory, Page, compareKeys, entryWords } from '../../../times/time-pages.js'
import {
  type Section,
  decodeLastId,
  decodeSection,
  isSameSection,
  kindOf,
  sectionKey,
  sectionNameOf,
  topicOfLastIdKey,
} from '../../../times/time-records.js'
import {
  type Totals,
  addCorrection,
  decodeTotals,
  topicOfTotalsKey,
} from '../../../times/time-totals.js'
import { RecordSum } from './record-sum.js'
import { type VerifyReads, problem } from './verify-reads.js'

/** With more redacted events, the check leaves out the lists of types and tags, so that its memory stays small. */
const redactedEventsMax = 100_000

/** What either the blocks or the records say. */
class TimeSums {
  readonly ofTopics = new RecordSum()
  readonly ofLabels = new RecordSum()
  readonly totals = new RecordSum()
  readonly lastIds = new RecordSum()

  addEntry(list: number, { topic, id, ms }: Omit<DatedEvent, 'bytes'>): void {
    const sum = isOfLabel(list, topic) ? this.ofLabels : this.ofTopics
    // This folds the list's hash and the time into one number of 32 bits.
    sum.add(topic, id, (list ^ (ms % 2 ** 32) ^ (ms / 2 ** 32)) >>> 0)
  }

  addTotals(topic: string, totals: Totals): void {
    for (const [interval, { count }] of totals) this.totals.add(topic, 0n, interval, count)
  }

  addCorrection(event: DatedEvent, intervalNs: bigint): void {
    const totals: Totals = new Map()
    addCorrection(totals, intervalNs, event, 1, 0)
    this.addTotals(event.topic, totals)
  }
}

/** How far the check of a section has come. */
interface SectionWalk {
  readonly section: Section
  directory?: Directory | undefined
  lastPage?: Page | undefined
  entries: number
}

export class TimesCheck {
  readonly #reads: VerifyReads
  readonly #intervalNs: bigint
  /** The lowest id that each topic still has. The records may still list trimmed events. */
  readonly #kept: KeptIds
  readonly #ofBlocks = new TimeSums()
  readonly #ofRecords = new TimeSums()
  /** The lists of the redacted events. They may still be on others. */
  readonly #redacted = new Map<bigint, Uint32Array>()
  #last: DatedEvent | undefined
  #hasDamage = false

  constructor(reads: VerifyReads, intervalNs: bigint) {
    this.#reads = reads
    this.#intervalNs = intervalNs
    this.#kept = new KeptIds(reads)
  }

  /** Whether any block had an event out of order. */
  get hasEvents(): boolean {
    return this.#last !== undefined
  }

  /** Takes the blocks of each topic in their order; undefined for a damaged one. */
  addBlock(block: Block | undefined, trimmedId: bigint): void {
    if (block === undefined) return void (this.#hasDamage = true)
    for (const event of listedEventsOf(block, trimmedId + 1n)) {
      if (event.topic !== this.#last?.topic) this.#endTopic()
      this.#last = event
      for (const list of event.lists) this.#ofBlocks.addEntry(list, event)
      this.#ofBlocks.addCorrection(event, this.#intervalNs)
      if (event.bytes > 0 || this.#redacted.size > redactedEventsMax) continue
      if (block.events()[block.indexOf(event.id)]!.redacted)
        this.#redacted.set(event.id, event.lists)
    }
  }

  /** Call this after the last block. */
  async *run(): AsyncGenerator<VerifyStep> {
    const { times } = this.#reads.keyspaces
    this.#endTopic()
    const walks: SectionWalk[] = []
    for await (const [key, value] of this.#reads.entries(times.rangeOf('s'))) {
      const section = decoded(() => decodeSection(sectionNameOf(times, key), value))
      if (!(section instanceof Error)) walks.push({ section, entries: 0 })
    }
    for await (const step of this.#reads.walk(times, 'index')) {
      const error = Array.isArray(step) ? await this.#check(step, walks) : undefined
      this.#hasDamage ||= Array.isArray(step) ? error !== undefined : step.type === 'problem'
      if (!Array.isArray(step)) yield step
      else if (error)
        yield problem('times', undefined, step[0], `The record cannot be read: ${error}`)
    }
    // A damaged block or record has been reported, and explains any difference.
    if (this.#hasDamage || !(await this.#reads.isUnchanged())) return
    for (const { section, entries } of walks) {
      if (entries === section.entries) continue
      const message = `The section has ${entries} entries instead of ${section.entries}`
      yield problem('times', undefined, sectionKey(times, section), message)
    }
    for (const message of this.#differences())
      yield problem('times', undefined, times.prefix, message)
  }

  *#differences(): Generator<string> {
    const [blocks, records] = [this.#ofBlocks, this.#ofRecords]
    const subjects = {
      ofTopics: 'The lists of the log and its topics',
      ofLabels: 'The lists of the types and tags',
      totals: 'The totals for histograms',
      lastIds: 'The last ids of the topics',
    }
    for (const name of ['ofTopics', 'ofLabels', 'totals', 'lastIds'] as const) {
      if (name === 'ofLabels' && this.#redacted.size > redactedEventsMax) continue
      if (records[name].equals(blocks[name])) continue
      const surplus = records[name].count - blocks[name].count
      const verb = surplus < 0 ? 'lack some of' : surplus > 0 ? 'name more than' : 'differ from'
      yield `${subjects[name]} ${verb} the events that are out of order`
    }
  }

  /** Resolves with what is wrong with a record. */
  async #check(
    [key, value]: StoreEntry,
    walks: readonly SectionWalk[],
  ): Promise<string | undefined> {
    const { times } = this.#reads.keyspaces
    const sums = this.#ofRecords
    try {
      // The kinds are: 's' a section, 't' the last id of a topic, 'h' totals, 'c' a note, and 'p' a page.
      const kind = kindOf(times, key)
      if (kind === 's') decodeSection(sectionNameOf(times, key), value)
      else if (kind === 't') sums.lastIds.add(topicOfLastIdKey(times, key), decodeLastId(value))
      else if (kind === 'h') sums.addTotals(topicOfTotalsKey(times, key), decodeTotals(key, value))
      else if (kind === 'c') await this.#checkNote(value)
      else if (kind === 'p') {
        const name = sectionNameOf(times, key)
        const walk = walks.find(({ section }) => isSameSection(section, name))
        // Other pages are the leftovers of a merge.
        if (walk !== undefined) await this.#checkPage(walk, Number(trailingId(key)), value)
      } else return 'its key is of no known kind'
      return undefined
    } catch (error) {
      if (error instanceof RecordError) return error.message
      throw error
    }
  }

  async #checkNote(value: Uint8Array): Promise<void> {
    for (const event of decodeNote(value)) {
      this.#ofRecords.addCorrection(event, this.#intervalNs)
      if (event.id < (this.#kept.peek(event.topic) ?? (await this.#kept.load(event.topic))))
        continue
      for (const list of event.lists) this.#addEntry(list, event)
    }
  }

  async #checkPage(walk: SectionWalk, number: number, value: Uint8Array): Promise<void> {
    if (number === 0) return void (walk.directory = new Directory(value))
    // Without its directory, the section counts as empty.
    if (walk.directory === undefined) return
    const { section, lastPage } = walk
    const page = (walk.lastPage = new Page(value, walk.directory, number))
    const { words } = page
    if (lastPage && compareKeys(lastPage.words, lastPage.words.length - entryWords, words, 0) >= 0)
      throw new RecordError('it overlaps the page before it')
    for (let at = 0; at < words.length; at += entryWords) {
      const event = { topic: page.topic(at), id: page.id(at), ms: page.ms(at) }
      if (at > 0 && compareKeys(words, at - entryWords, words, at) >= 0)
        throw new RecordError('its entries are not sorted')
      if (event.ms < section.firstMs || event.ms > section.lastMs)
        throw new RecordError('it has a time outside its section')
      if (!walk.directory.mayHaveIds(number, event.id, event.id + 1n))
        throw new RecordError('it has an id that its directory excludes')
      walk.entries++
      if (event.id >= (this.#kept.peek(event.topic) ?? (await this.#kept.load(event.topic))))
        this.#addEntry(words[at]!, event)
    }
  }

  #addEntry(list: number, event: Omit<DatedEvent, 'bytes'>): void {
    if (this.#redacted.get(event.id)?.includes(list) !== false)
      this.#ofRecords.addEntry(list, event)
  }

  #endTopic(): void {
    if (this.#last !== undefined) this.#ofBlocks.lastIds.add(this.#last.topic, this.#last.id)
  }
}

function isOfLabel(list: number, topic: string): boolean {
  return list !== logList && list !== listHash('topic', topic)
}
