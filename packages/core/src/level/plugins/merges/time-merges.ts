/**
 * Keeps the index of the events whose times are out of order quick to search. It works like an LSM tree: each commit
 * writes an unsorted *note* of such events, and a *section* has the entries of many notes in sorted *pages*. This class
 * sorts the notes into a section, merges sections of similar sizes, and writes a section again once many of its events
 * are gone. Runs in the background, on the only writer of the log.
 *
 * A merge writes its pages in many batches, and the last one replaces the sources. Pages without a section are
 * leftovers, of the sources or of an interrupted merge.
 *
 * The log gets the feature `compact` with its first section of many notes. So a few late events do not keep release 0.14
 * from opening it.
 */
import { queueBytesPerPayload } from '../../../contract/limits.js'
import { nextTurn } from '../../../contract/support/next-turn.js'
import type { Committer } from '../../append/committer.js'
import { KeptIds } from '../../read/kept-ids.js'
import type { TopicStates } from '../../state/topic-state.js'
import { type KeyRange, compareBytes, within } from '../../store/keyspace.js'
import type { Store, StoreOperation } from '../../store/store.js'
import type { StoreFormat } from '../../store/store-format.js'
import type { ListedEvent } from '../../times/listed-event.js'
import { newSection } from '../../times/new-section.js'
import { isDamage } from '../../times/section-reads.js'
import { type StoredTimes, entriesOf } from '../../times/stored-times.js'
import { SectionWriter } from '../../times/time-pages.js'
import {
  type Section,
  type SectionName,
  isSameSection,
  noteKey,
  pageKey,
  sectionKey,
  sectionNameOf,
  sectionOperation,
} from '../../times/time-records.js'
import { deletesPerBatch } from '../tuning.js'
import { mergedTimeSections, removedEventsShare, sectionEntriesMax } from './tuning.js'
import { notedEntriesMax, timeNotesMax } from '../../times/tuning.js'
import { BackgroundJob, type JobContext } from '../background-job.js'
import type { Rewrites } from './rewrites.js'
import { SectionMerge } from './section-merge.js'

interface TimeMergesContext extends JobContext {
  readonly store: Store
  readonly format: StoreFormat
  readonly states: TopicStates
  readonly times: StoredTimes
  readonly committer: Committer
  readonly rewrites: Rewrites
  readonly intervalNs: bigint
}

export class TimeMerges {
  readonly #context: TimeMergesContext
  readonly #job: BackgroundJob
  /** Damaged sections. They stay as they are until a repair. */
  readonly #damaged: SectionName[] = []
  /** The events of the notes that this process has removed. */
  #removedOfNotes = 0
  #mayHaveLeftovers = true
  #isStarted = false

  constructor(context: TimeMergesContext) {
    this.#context = context
    this.#job = new BackgroundJob(context, () => this.#run())
  }

  start(): void {
    this.#isStarted = true
    this.#context.times.onGrowth = () => {
      // After a failure, the job has planned its next attempt.
      if (this.#areNotesDue() && !this.#job.isPlanned) this.#job.begin()
    }
    if (this.#context.format.has('times')) this.#job.begin()
  }

  /** Ends the background work. An unfinished merge starts again when the log is opened. */
  close(): Promise<void> {
    return this.#job.close()
  }

  /** The operations that count removed events in their sections. Call it in the rewrite that removes them. */
  countRemoved(ids: readonly bigint[]): StoreOperation[] {
    const { store, times } = this.#context
    const operations: StoreOperation[] = []
    let later = ids
    for (const section of ids.length === 0 ? [] : times.sections) {
      const count = later.length
      later = later.filter((id) => id > section.lastId)
      if (later.length === count) continue
      const removed = section.removed + count - later.length
      operations.push(sectionOperation(store.keyspaces.times, { ...section, removed }))
    }
    this.#removedOfNotes += later.length
    // The job looks at the counts only after that rewrite.
    if (ids.length > 0 && this.#isStarted)
      void this.#context.rewrites.run(async () => this.#job.begin())
    return operations
  }

  async #run(): Promise<void> {
    while (!this.#job.isClosed) {
      await this.#sortNotes()
      await this.#deleteLeftovers()
      const sources = this.#nextSources()
      if (sources !== undefined) await this.#merge(sources)
      else if (!this.#areNotesDue()) return
    }
  }

  #areNotesDue(): boolean {
    const { notes, notedEntries } = this.#context.times
    if (notes.size >= timeNotesMax || notedEntries >= notedEntriesMax) return true
    if (this.#removedOfNotes === 0 || notes.size === 0) return false
    const events = [...notes.values()].reduce((sum, { length }) => sum + length, 0)
    return this.#removedOfNotes >= removedEventsShare * events
  }

  /** Turns the oldest notes into a section in one atomic write, if they are due. */
  async #sortNotes(): Promise<void> {
    if (!this.#areNotesDue()) return
    const { store, format, states, times, rewrites, intervalNs } = this.#context
    await rewrites.run(async () => {
      const ids: bigint[] = []
      const all: ListedEvent[] = []
      let entries = 0
      for (const [id, events] of times.notes) {
        ids.push(id)
        for (const event of events) all.push(event)
        entries += entriesOf(events)
        if (entries >= notedEntriesMax || ids.length >= timeNotesMax) break
      }
      // This has the lowest id that each topic still has, so trimmed events get no entries.
      const keptIds = new KeptIds(store, states)
      const kept: ListedEvent[] = []
      for (const event of all)
        if (event.id >= (keptIds.peek(event.topic) ?? (await keptIds.load(event.topic))))
          kept.push(event)
      const isFull = entries >= notedEntriesMax || ids.length >= timeNotesMax
      // Only a full section may add the feature, and a cluster refuses it until all members can read it.
      const isCompact = isFull ? format.refusal('compact') === undefined : format.has('compact')
      const section = await newSection(store, intervalNs, ids.at(-1)!, { all, kept }, isCompact)
      const keys = ids.map((id) => noteKey(store.keyspaces.times, id))
      await this.#write(deletions(keys).concat(section), isCompact)
      const left = this.#removedOfNotes - (all.length - kept.length)
      this.#removedOfNotes = times.notes.size === 0 ? 0 : Math.max(left, 0)
    })
  }

  /** Neighbours whose merge at least doubles the largest of them, or else a section that has lost many events. */
  #nextSources(): readonly Section[] | undefined {
    const { sections } = this.#context.times
    const isIntact = (section: Section): boolean =>
      !this.#damaged.some((other) => isSameSection(section, other))
    for (let at = 0; at + mergedTimeSections <= sections.length; at++) {
      const some = sections.slice(at, at + mergedTimeSections)
      const sizes = some.map(({ entries }) => entries)
      const sum = sizes.reduce((one, other) => one + other)
      if (sum <= sectionEntriesMax && sum >= 2 * Math.max(...sizes) && some.every(isIntact))
        return some
    }
    const thinned = sections.find(
      (section) => section.removed >= removedEventsShare * section.events && isIntact(section),
    )
    return thinned && [thinned]
  }

  async #merge(sources: readonly Section[]): Promise<void> {
    const { store, format, states, times, rewrites } = this.#context
    const generation = Math.max(...sources.map((source) => source.generation)) + 1
    const name = { lastId: sources.at(-1)!.lastId, generation }
    const writer = new SectionWriter(store.keyspaces.times, name, format.has('compact'))
    const merge = new SectionMerge(store, sources, new KeptIds(store, states), writer)
    this.#mayHaveLeftovers = true
    while (await this.#step(merge)) {
      if (this.#job.isClosed) return
      await this.#write(writer.operations.splice(0))
      // New notes must not fill the memory during a long merge.
      while (this.#areNotesDue() && !this.#job.isClosed) await this.#sortNotes()
      await nextTurn()
    }
    await rewrites.run(() => {
      const current = times.sections.filter((one) => sources.some((old) => isSameSection(one, old)))
      const keys = sources.map((source) => sectionKey(store.keyspaces.times, source))
      // The merge may have copied the events that trims have removed meanwhile.
      const removed = removedOf(current) - removedOf(sources)
      return this.#write(deletions(keys).concat(writer.finish(removed)))
    })
  }

  async #step(merge: SectionMerge): Promise<boolean> {
    try {
      return await merge.step(notedEntriesMax)
    } catch (error) {
      if (isDamage(error)) this.#damaged.push(merge.reading!)
      throw error
    }
  }

  async #deleteLeftovers(): Promise<void> {
    if (!this.#mayHaveLeftovers) return
    const { store } = this.#context
    const { times } = store.keyspaces
    const { gte, lt } = within(times.key('p'))
    for (let after = gte; !this.#job.isClosed;) {
      const [first] = await this.#keysIn({ gt: after, lt }, 1)
      if (first === undefined) return void (this.#mayHaveLeftovers = false)
      const name = sectionNameOf(times, first)
      const end = pageKey(times, name, Number.MAX_SAFE_INTEGER)
      const isUsed = (await store.get(sectionKey(times, name))) !== undefined
      const keys = isUsed ? [] : await this.#keysIn({ gte: first, lt: end }, deletesPerBatch)
      await this.#write(deletions(keys))
      // A damaged key may lie behind the end.
      after = keys.at(-1) ?? (compareBytes(first, end) < 0 ? end : first)
    }
  }

  async #keysIn(range: KeyRange, limit: number): Promise<Uint8Array[]> {
    const keys: Uint8Array[] = []
    for await (const [key] of this.#context.store.scan(range, { keysOnly: true, limit }))
      keys.push(key)
    return keys
  }

  async #write(operations: StoreOperation[], addsFeature = false): Promise<void> {
    if (operations.length === 0) return
    const { committer, format } = this.#context
    await committer.commit({
      parts: [],
      bytes: queueBytesPerPayload,
      operations: () => (addsFeature ? format.add('compact').concat(operations) : operations),
    })
  }
}

function deletions(keys: readonly Uint8Array[]): StoreOperation[] {
  return keys.map((key) => ({ type: 'del', key }))
}

function removedOf(sections: readonly Section[]): number {
  return sections.reduce((sum, { removed }) => sum + removed, 0)
}
