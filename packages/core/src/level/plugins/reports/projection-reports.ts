/**
 * Stores what projections report. An error message may quote events, so redactions and deletions erase
 * it. Once a record has had a message, each later one has a message too, until an erasure removes all.
 *
 * The log stores at most `projectionsMax` reports, each in one *slot*. When all are taken, the first report of a new
 * projection displaces another; `report-slots.ts` chooses whose.
 */
import type { LogEvent } from '../../../contract/api/log-event.js'
import type {
  FailedEvent,
  ProjectionReport,
  ReportOptions,
} from '../../../contract/api/projection-api.js'
import type { ReadTopics } from '../../../contract/api/read-api.js'
import type { Committer } from '../../append/committer.js'
import {
  type CheckedSelector,
  type CheckedTopics,
  checkReadTopics,
  readsTopic,
} from '../../../contract/arguments/position.js'
import {
  type CheckedReport,
  checkInstance,
  checkReport,
} from '../../../contract/arguments/projection-report.js'
import type { Clock } from '../../../contract/clock.js'
import { GoetheError, isGoetheError } from '../../../contract/errors.js'
import { allTopics } from '../../../contract/arguments/cursor-topics.js'
import { decodeCursor } from '../../../contract/format/cursor-entry.js'
import type { CursorRecord } from '../../../contract/format/cursor-record.js'
import {
  encodeLogCursorRecord,
  newLogCursorRecord,
} from '../../../contract/format/log-cursor-record.js'
import type { StoredError, StoredReport } from '../../../contract/format/projection-record.js'
import { isRedacted } from '../../../contract/format/redaction-mark.js'
import { lowerVersionMs, projectionsMax, queueBytesPerPayload } from '../../../contract/limits.js'
import type { EventSpan } from '../../store/erasure-records.js'
import { isReportKey, reportKey, reportsRange, reportsSpan } from '../../store/projection-keys.js'
import type { SharedScans } from '../../store/shared-scans.js'
import type { Store, StoreOperation } from '../../store/store.js'
import type { StoreFormat } from '../../store/store-format.js'
import { decoded } from '../../store/stored-entry.js'
import { HashedQuery } from '../../../contract/cursor/hashed-query.js'
import { ProjectionInstances } from './projection-instances.js'
import { crowdedSlots } from './report-slots.js'
import {
  goneMessage,
  listedTopics,
  tooManyProjections,
} from '../../../contract/reports/report-rules.js'
import { ReportTurns } from '../../../contract/reports/report-turns.js'
import { reportedQuery } from '../../../contract/reports/reported-query.js'

interface ReportsContext {
  store: Store
  scans: SharedScans
  format: StoreFormat
  committer: Committer
  clock: Clock
  readOne(topic: string, id: bigint): Promise<LogEvent | undefined>
  /** True if this log must not write. */
  onlyReads(): boolean
  /** Returns the operations that store a pending erasure, which removes old bytes from the files. */
  operationsToErase(spans: readonly EventSpan[]): StoreOperation[]
}

export interface ReportEntry {
  readonly key: Uint8Array
  readonly updatedAt: bigint
  readonly report: StoredReport
}

interface Found {
  readonly key: Uint8Array
  /** Also true for a damaged report. */
  readonly hasSlot: boolean
  readonly before: ReportEntry | undefined
}

/** A slot in the list, by its key as text. */
interface Slot {
  readonly name: string
  readonly topics: ReadTopics
}

interface StoredSlot extends Slot {
  readonly entry: ReportEntry
}

interface Arrival extends Slot {
  readonly displaced: readonly StoredSlot[]
}

type Slots = Map<string, StoredSlot | Arrival>

export class ProjectionReports {
  readonly #context: ReportsContext
  /** The first reports of projections that are being written. They count for the limit. */
  readonly #arriving = new Map<CheckedReport | null, Arrival>()
  readonly #instances: ProjectionInstances
  readonly #locks = new ReportTurns()
  /** The reports that the log has accepted, but not yet stored. */
  readonly #accepted = new Set<Promise<void>>()
  /** The stored list. It stays in memory only while reports wait, so that a burst reads it once. */
  #slots: Promise<Slots> | undefined

  constructor(context: ReportsContext) {
    this.#context = context
    this.#instances = new ProjectionInstances(context.clock)
  }

  /** Undefined if the log cannot tell. */
  isRunning({ key, report }: ReportEntry): boolean | undefined {
    return this.#context.onlyReads()
      ? undefined
      : this.#instances.isRunning(this.#textOf(key), report)
  }

  /** Leaves out damaged reports: the next report of their projection replaces them. */
  async all(): Promise<ReportEntry[]> {
    const { store } = this.#context
    const entries: ReportEntry[] = []
    for await (const [key, value] of store.scan(reportsRange(store))) {
      const entry = isReportKey(store, key) ? entryOf(key, value) : undefined
      if (entry !== undefined) entries.push(entry)
    }
    return entries
  }

  /** Stores a projection's report, or removes it for null. A heartbeat only tells memory that its instance lives. */
  async store(
    topics: ReadTopics,
    name: string,
    report: ProjectionReport | null,
    options?: ReportOptions,
  ): Promise<void> {
    const { selector, checked: given } = checkReport(topics, name, report, options)
    const checked = given && { ...given, instance: checkInstance(given.instance) }
    if (checked !== null && this.#context.onlyReads()) return
    const listed = listedTopics(selector)
    const commit = (): Promise<void> =>
      checked?.instance?.isHeartbeat
        ? this.#noteHeartbeat(listed, name, checked)
        : this.#commit(listed, name, checked, options)
    // The reports of a projection keep their order. An error has its own commit, which reads its event, so
    // appends must not find many of them in the queue.
    const stored = this.#locks.run(JSON.stringify([listed, name]), options?.signal, () =>
      checked?.error ? this.#locks.run('errors', options?.signal, commit) : commit(),
    )
    this.#accepted.add(stored)
    await stored.finally(() => {
      this.#accepted.delete(stored)
      if (this.#accepted.size === 0) this.#slots = undefined
    })
  }

  /** Waits for the reports so far. Other writes overtake those that wait for a lock. */
  async settled(): Promise<void> {
    await Promise.allSettled(this.#accepted)
  }

  async #noteHeartbeat(topics: ReadTopics, name: string, checked: CheckedReport): Promise<void> {
    const { key, before } = await this.#find(topics, name)
    this.#instances.note(this.#textOf(key), checked, before?.report)
    if (before === undefined) this.#instances.noteUnlisted(this.#textOf(key))
  }

  async #find(topics: ReadTopics, name: string): Promise<Found> {
    const { store } = this.#context
    const key = reportKey(store, topics, name)
    const value = await store.get(key)
    const before = value && entryOf(key, value)
    if (before !== undefined) checkSame(before.report, topics, name)
    return { key, hasSlot: value !== undefined, before }
  }

  #textOf(key: Uint8Array): string {
    return this.#context.store.keyspaces.cursors.text(key)
  }

  async #commit(
    topics: ReadTopics,
    name: string,
    checked: CheckedReport | null,
    options: ReportOptions | undefined,
  ): Promise<void> {
    const { store, format, committer } = this.#context
    const query = reportedQuery(HashedQuery.of(checked?.match).text)
    let found: Found
    let operations: StoreOperation[] = []
    const stored = committer.commit({
      parts: [],
      bytes: queueBytesPerPayload,
      signal: options?.signal,
      // Another report of the same commit would not know of the message.
      alone: checked === null || checked.error !== undefined,
      prepare: async () => {
        found = await this.#find(topics, name)
        operations = await this.#plan(found, topics, name, checked, query)
      },
      operations: () => {
        this.#updateSlots(operations)
        if (checked !== null)
          this.#instances.note(this.#textOf(found.key), checked, found.before?.report)
        return checked === null ? operations : [...format.add('attributes'), ...operations]
      },
      isLazy: () => checked !== null,
    })
    await stored.finally(() => this.#arriving.delete(checked))
    for (const operation of operations) {
      const key = operation.key as Uint8Array
      if (operation.type === 'del' && isReportKey(store, key))
        this.#instances.noteUnlisted(this.#textOf(key))
    }
  }

  /** Erases the messages of the projections that read these topics, and those about events that are gone. */
  async eraseMessages(erased: CheckedSelector): Promise<void> {
    const reads = ({ topics }: StoredReport): boolean => overlap(checkReadTopics(topics), erased)
    const withMessages = async (): Promise<ReportEntry[]> =>
      (await this.all()).filter(({ report }) => report.error?.message !== undefined)
    await this.settled()
    const { store, scans } = this.#context
    // Most logs have no reports, and deletions that wait together share this read.
    if ((await scans.keys(reportsRange(store), 1)).length === 0) return
    const entries = await withMessages()
    if (entries.length === 0) return
    // Appends must not wait for these reads. A later report checks its own event.
    const gone = await this.#goneEvents(entries.filter(({ report }) => !reads(report)))
    await this.#context.committer.change(async () => {
      const operations = this.#context.operationsToErase([reportsSpan])
      for (const { key, updatedAt, report } of await withMessages()) {
        const error = report.error!
        if (reads(report) || gone.has(keyOfEvent(error.event))) {
          operations.push(
            put(key, updatedAt, { ...report, error: { ...error, message: undefined } }),
          )
        }
      }
      this.#updateSlots(operations)
      return operations
    })
  }

  /** Returns the keys of the events that these reports name and that are gone. */
  async #goneEvents(entries: readonly ReportEntry[]): Promise<Set<string>> {
    const events = entries.map(({ report }) => report.error?.event)
    const gone = new Set<string>()
    for (const [key, event] of new Map(events.map((one) => [keyOfEvent(one), one]))) {
      await this.#context.store.root.dueTurn?.()
      if (await this.#isGone(event)) gone.add(key)
    }
    return gone
  }

  async #plan(
    { key, hasSlot, before }: Found,
    topics: ReadTopics,
    name: string,
    checked: CheckedReport | null,
    query: string,
  ): Promise<StoreOperation[]> {
    const { clock } = this.#context
    if (checked === null) return this.#removal(key, before)
    const removals = hasSlot ? [] : await this.#admit(checked, key, topics)
    const { version, lastId = before?.report.lastId ?? 0n, state } = checked
    const now = clock.now()
    // During a rolling update, an older version must not overwrite the recent report of a newer one.
    const isLower = before !== undefined && version < before.report.version
    if (isLower && now - before.updatedAt < BigInt(lowerVersionMs) * 1_000_000n) return []
    const error = checked.error ? await this.#storedError(checked.error, now) : before?.report.error
    const hasInstance = checked.instance !== undefined
    return [
      ...removals,
      put(key, now, { name, topics, version, lastId, state, query, error, hasInstance }),
    ]
  }

  /** Finds a slot for the first report of a projection. Returns the operations that free it. */
  async #admit(
    report: CheckedReport,
    key: Uint8Array,
    topics: ReadTopics,
  ): Promise<StoreOperation[]> {
    this.#slots ??= this.#storedSlots().catch((error: unknown) => {
      this.#slots = undefined
      throw error
    })
    const slots = new Map(await this.#slots)
    for (const arrival of this.#arriving.values()) {
      for (const { name } of arrival.displaced) slots.delete(name)
      slots.set(arrival.name, arrival)
    }
    const name = this.#textOf(key)
    slots.delete(name)
    const displaced: StoredSlot[] = []
    while (slots.size >= projectionsMax) {
      const crowded = crowdedSlots([...slots.values()], topics)
      const [slot] = crowded.filter((one) => 'entry' in one).sort(byDispensability)
      if (slot === undefined) throw tooManyProjections()
      slots.delete(slot.name)
      displaced.push(slot)
    }
    this.#arriving.set(report, { name, topics, displaced })
    return displaced.flatMap(({ entry }) => this.#removal(entry.key, entry))
  }

  async #storedSlots(): Promise<Slots> {
    const slots: Slots = new Map()
    for (const entry of await this.all()) {
      const name = this.#textOf(entry.key)
      slots.set(name, { name, topics: entry.report.topics, entry })
    }
    return slots
  }

  /** Takes the operations of a commit. If that fails, the log plans no further report. */
  #updateSlots(operations: readonly StoreOperation[]): void {
    const { store } = this.#context
    const update = (slots: Slots): void => {
      for (const operation of operations) {
        const key = operation.key as Uint8Array
        if (!isReportKey(store, key)) continue
        const name = store.keyspaces.cursors.text(key)
        const entry =
          operation.type === 'put' ? entryOf(key, operation.value as Uint8Array) : undefined
        if (entry === undefined) slots.delete(name)
        else slots.set(name, { name, topics: entry.report.topics, entry })
      }
    }
    void this.#slots?.then(update, () => undefined)
  }

  #removal(key: Uint8Array, entry: ReportEntry | undefined): StoreOperation[] {
    const hasMessage = entry?.report.error?.message !== undefined
    return [
      { type: 'del', key },
      ...(hasMessage ? this.#context.operationsToErase([reportsSpan]) : []),
    ]
  }

  /** The projection may have read the event before its redaction. */
  async #storedError(
    { message, attempts, event }: NonNullable<CheckedReport['error']>,
    at: bigint,
  ): Promise<StoredError> {
    const isGone = await this.#isGone(event)
    return { at, attempts, event, message: isGone ? goneMessage : message }
  }

  async #isGone(event: FailedEvent | undefined): Promise<boolean> {
    if (event === undefined) return false
    try {
      const stored = await this.#context.readOne(event.topic, event.id)
      return stored === undefined || isRedacted(stored.attributes)
    } catch (error) {
      if (isGoetheError(error, 'GOETHE_CORRUPT')) return true
      throw error
    }
  }
}

function keyOfEvent(event: FailedEvent | undefined): string {
  return event === undefined ? '' : `${event.topic}:${event.id}`
}

function entryOf(key: Uint8Array, value: Uint8Array): ReportEntry | undefined {
  const record = decoded(() => decodeCursor(allTopics, value))
  if (record instanceof Error || record.report === undefined) return undefined
  // Earlier versions have stored queries of any size.
  const report = { ...record.report, query: reportedQuery(record.report.query) }
  return { key, updatedAt: record.updatedAt, report }
}

/** Projections that work go before those with a failure, and silent ones first. */
function byDispensability({ entry: one }: StoredSlot, { entry: other }: StoredSlot): number {
  const failures = Number(one.report.state !== 'ok') - Number(other.report.state !== 'ok')
  return failures || Number(one.updatedAt - other.updatedAt)
}

function put(key: Uint8Array, updatedAt: bigint, report: StoredReport): StoreOperation {
  const record: CursorRecord = { ...newLogCursorRecord, updatedAt, report }
  return { type: 'put', key, value: encodeLogCursorRecord(record) }
}

/** A report must not replace that of another projection with the same hashes. */
function checkSame(stored: StoredReport, topics: ReadTopics, name: string): void {
  if (stored.name === name && JSON.stringify(stored.topics) === JSON.stringify(topics)) return
  throw new GoetheError(
    'GOETHE_CONFLICT',
    `The name of projection '${name}' collides with that of another one; give it another name`,
  )
}

function overlap(read: CheckedTopics, erased: CheckedSelector): boolean {
  if (read.type === 'topic') return readsTopic(erased, read.topic)
  if (read.type === 'list') return read.topics.some((topic) => readsTopic(erased, topic))
  if (erased.type === 'topic') return read.matches(erased.topic)
  return read.matches(erased.prefix) || erased.matches(read.prefix)
}
