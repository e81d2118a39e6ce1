/**
 * Stores what an append schedules and unschedules, in the batch of that append. Each scheduled event has a record by
 * its *name* (topic and key), and an entry by its *position*, a text that sorts by the due time and then by `order`. To
 * replace or remove an event, the writer first reads its record, which tells that position.
 */
import type { AbortSignalLike } from '../../../contract/api/abort-signal.js'
import type { Receipt } from '../../../contract/api/append-api.js'
import type { AppendPart, CheckedSchedule } from '../../../contract/append/append-part.js'
import type { WorkOptions } from '../../append/work.js'
import {
  type WaitingTime,
  positionOf,
  waitingName,
} from '../../../contract/arguments/waiting-position.js'
import type { BytePool } from '../../../contract/format/byte-pool.js'
import type { LogFeature } from '../../../contract/format/features.js'
import {
  type WaitingContent,
  decodeWaiting,
  encodeWaiting,
  featuresToWait,
} from '../../../contract/format/waiting-record.js'
import { scheduleTimeMsMax } from '../../../contract/limits.js'
import { waitingReadsMax } from './tuning.js'
import { mapped } from '../../../contract/support/mapped.js'
import type { Store, StoreOperation } from '../../store/store.js'
import type { StoreFormat } from '../../store/store-format.js'
import { decoded } from '../../store/stored-entry.js'
import { deleteWaiting, poolFor, putWaiting, waitingKey } from '../../store/waiting-entries.js'
import { ruleOf } from '../../../contract/schedule/calendar.js'
import type { ConditionIndex } from './condition-index.js'
import type { DueTimer } from './due-timer.js'
import { type FirstTimes, checkRecurring } from '../../../contract/schedule/occurrence.js'
import { keepsFormer, withScheduledAfter } from '../../../contract/schedule/scheduled-after.js'
import type { ScheduleClock } from '../../schedule-clock.js'
import { isFromWrongClock } from '../../../contract/schedule/wrong-clock.js'

interface WriterContext {
  store: Store
  format: StoreFormat
  time: ScheduleClock
  timer: DueTimer
  conditions: ConditionIndex
  lastId(): bigint
}

/** When an event is due, and by which rule it comes again. */
interface Timing extends WaitingTime {
  readonly rule: string | undefined
  readonly unless: WaitingContent['unless']
}

/** The timings of scheduled events by their names; undefined for a damaged record. */
type Timings = Map<string, Timing | undefined>

export class ScheduleWriter {
  readonly #context: WriterContext
  /** What earlier appends of the same commit have changed; null for a removed event. */
  readonly #planned = new Map<string, Timing | null>()
  readonly #pool: BytePool
  #lastOrder = 0

  constructor(context: WriterContext) {
    this.#context = context
    this.#pool = poolFor(context.store)
  }

  /** The work for parts of which some change scheduled events. Throws ArgumentError for a wrong recurrence. */
  work(
    parts: readonly AppendPart[],
    bytes: number,
    signal: AbortSignalLike | undefined,
  ): WorkOptions {
    const { timer, time } = this.#context
    const firstTimes = checkRecurring(timer.calendar, parts, () => time.latest())
    const stored: Timings = new Map()
    return {
      parts,
      bytes,
      signal,
      prepare: () => {
        // A commit prepares all of its works before it plans the first one.
        if (this.#planned.size > 0) this.#planned.clear()
        return this.#load(parts, stored)
      },
      // The event of a repeated append may have been appended or unscheduled since.
      operations: (receipts) =>
        receipts.every(({ repeated }) => repeated)
          ? []
          : this.#plan(parts, receipts, stored, firstTimes),
      effect: () => 'change',
    }
  }

  async #load(parts: readonly AppendPart[], stored: Timings): Promise<void> {
    const { store } = this.#context
    const names: string[] = []
    for (const { changes } of parts) {
      if (changes === undefined) continue
      for (const { topic, key } of changes.removed) names.push(waitingName(topic, key))
      for (const { topic, key } of changes.added) names.push(waitingName(topic, key))
    }
    for (let from = 0; from < names.length; from += waitingReadsMax) {
      const some = names.slice(from, from + waitingReadsMax)
      const records = await store.getMany(
        mapped(some, (name) => waitingKey(store, name, this.#pool)),
      )
      for (let index = 0; index < some.length; index++) {
        const name = some[index]!
        if (records[index] !== undefined) stored.set(name, storedTiming(records[index]!))
      }
    }
  }

  #plan(
    parts: readonly AppendPart[],
    receipts: readonly Receipt[],
    stored: Timings,
    firstTimes: FirstTimes,
  ): StoreOperation[] {
    const { format, time } = this.#context
    const operations: StoreOperation[] = []
    let needed: Set<LogFeature> | undefined
    const nowNs = time.latest()
    // Rounded up, so that a delay is never shorter.
    const nowMs = Number((nowNs + 999_999n) / 1_000_000n)
    // In microseconds, so that the order goes on after a restart.
    this.#lastOrder = Math.max(this.#lastOrder, Number(nowNs / 1000n))
    let lastId = this.#context.lastId()
    for (const [at, { changes }] of parts.entries()) {
      if (receipts[at]!.lastId > lastId) lastId = receipts[at]!.lastId
      if (changes === undefined) continue
      for (const { topic, key } of changes.removed) {
        this.#remove(waitingName(topic, key), stored, operations)
      }
      for (const added of changes.added) {
        const name = waitingName(added.topic, added.key)
        // Two fields of the metadata serve the starts of workflows. With `$keepsFormer`, an event replaces none that
        // waits under its key, and `$scheduledAfter` gets the log's last id.
        if (keepsFormer(added) && this.#isWaiting(name, stored)) continue
        const former = this.#remove(name, stored, operations)
        const event = withScheduledAfter(added, lastId)
        this.#add(name, event, this.#timeOf(added, former, nowMs, firstTimes), operations)
        for (const feature of featuresToWait(added))
          if (!format.has(feature)) (needed ??= new Set()).add(feature)
      }
    }
    for (const feature of needed ?? []) operations.push(...format.add(feature))
    return operations
  }

  /** Only the recurrence decides whether an event keeps its time. Its content may differ at each start of a program. */
  #timeOf(
    { atMs, delayMs, recurrence, unless }: CheckedSchedule,
    former: Timing | undefined,
    nowMs: number,
    firstTimes: FirstTimes,
  ): WaitingTime {
    if (recurrence === undefined)
      return { atMs: atMs ?? nowMs + delayMs!, order: ++this.#lastOrder }
    const rule = ruleOf(recurrence)
    const first = (): number => {
      const firstMs = firstTimes?.get(rule) ?? nowMs
      if (firstMs > nowMs) return firstMs
      return this.#context.timer.calendar.next(recurrence, nowMs) ?? scheduleTimeMsMax
    }
    if (
      former?.rule === rule &&
      !(this.#isFromWrongClock(former, nowMs) && first() < former.atMs)
    ) {
      if (JSON.stringify(former.unless?.in) === JSON.stringify(unless?.in)) return former
      // A server checks the permission to read these topics before it runs a position, so other topics need another
      // position.
      this.#lastOrder = Math.max(this.#lastOrder, former.order)
      return { atMs: former.atMs, order: ++this.#lastOrder }
    }
    return { atMs: first(), order: ++this.#lastOrder }
  }

  #isFromWrongClock({ atMs, order }: WaitingTime, nowMs: number): boolean {
    const lastIdMs = Number(this.#context.lastId() / 1_000_000n)
    return isFromWrongClock({ atMs, scheduledMs: order / 1000, lastIdMs, nowMs })
  }

  #isWaiting(name: string, stored: Timings): boolean {
    const planned = this.#planned.get(name)
    return planned === undefined ? stored.has(name) : planned !== null
  }

  /** Returns the timing that the event had. */
  #remove(name: string, stored: Timings, into: StoreOperation[]): Timing | undefined {
    const { store, timer } = this.#context
    if (!this.#isWaiting(name, stored)) return undefined
    const timing = this.#planned.get(name) ?? stored.get(name)
    this.#planned.set(name, null)
    timer.noteRemoved()
    into.push(...deleteWaiting(store, name, timing && positionOf(name, timing), this.#pool))
    return timing
  }

  #add(name: string, added: CheckedSchedule, time: WaitingTime, into: StoreOperation[]): void {
    const { store, timer } = this.#context
    const position = positionOf(name, time)
    this.#planned.set(name, timingOf(time, added))
    timer.noteAdded(time.atMs, position)
    this.#context.conditions.note(added.topic, added)
    const record = encodeWaiting(this.#pool, time, added)
    into.push(...putWaiting(store, name, position, record, this.#pool))
  }
}

function timingOf({ atMs, order }: WaitingTime, { recurrence, unless }: WaitingContent): Timing {
  return { atMs, order, unless, rule: recurrence && ruleOf(recurrence) }
}

function storedTiming(bytes: Uint8Array): Timing | undefined {
  const record = decoded(() => decodeWaiting(bytes))
  return record instanceof Error ? undefined : timingOf(record, record)
}
