/**
 * Tracks what a consumer of several topics has done, by the ids of events. Everything after the cursor's position is
 * divided into *spans*: ranges of ids whose events have the same attempts and delay, or are all *settled*, which means
 * that they need no further delivery. Each event stands for the ids from behind the previous event up to its own.
 */
import type { EventReference } from '../../../../contract/api/cursor-api.js'
import type { LogEvent } from '../../../../contract/api/log-event.js'
import type { CursorRecord } from '../../../../contract/format/cursor-record.js'
import { newLogCursorRecord } from '../../../../contract/format/log-cursor-record.js'
import {
  type EventPlace,
  EventSpans,
  type SpanState,
  settled,
} from '../../../format/event-spans.js'
import { overdueMs } from '../../../../contract/format/postponed-events.js'
import { noWorkAhead } from '../../../../contract/format/work-ahead.js'
import type { Progress, Task } from './progress.js'

/** An event of one of several topics. `sequence` is its number among the events of the consumer. */
interface LogTask extends Task {
  /** The id of the event that the consumer read before it, or a later id. */
  readonly after: bigint
}

/** Progress by ids, for a consumer of several topics. */
export class LogProgress implements Progress {
  /** All events up to this id were read. */
  #readId: bigint
  #number = 0
  readonly #spans: EventSpans
  /** Number of events that were read and are not settled. */
  #open = 0
  /** Number of unsettled events in the stored record that were not read again yet; Infinity if it does not tell. */
  #unread: number
  /** The last id that the stored record says anything about. */
  readonly #storedId: bigint
  #countsTooMany = false

  /** Starts from the stored record, at `now` on the wall clock and `nowMs` in monotonic time. */
  constructor(record: CursorRecord = newLogCursorRecord, now = 0n, nowMs = 0) {
    const { id, ahead = noWorkAhead } = record
    this.#readId = id
    this.#spans = new EventSpans(id, ahead, now, nowMs)
    this.#unread = ahead.open ?? (ahead.spans.length > 0 ? Infinity : 0)
    this.#storedId = ahead.spans.at(-1)?.to ?? id
  }

  /** True if the stored record counts attempts that the program never received. */
  get countsTooMany(): boolean {
    return this.#countsTooMany
  }

  get countsUnread(): boolean {
    return this.#unread > 0
  }

  get hasUnreadRetries(): boolean {
    return this.#readId < this.#storedId
  }

  get settledId(): bigint {
    return this.#spans.position
  }

  get aheadId(): bigint {
    return this.#spans.aheadId
  }

  read({ topic, id }: LogEvent): Task | undefined {
    const after = this.#readId < this.#storedId ? this.#skipToSpanOf(id) : this.#readId
    const state = this.#spans.at(id)
    this.#readId = id
    if (id >= this.#storedId) this.#unread = 0
    if (state !== undefined && state.attempts === undefined) return undefined
    this.#spans.set(after, id, state ?? undelivered)
    if (this.#unread > 0) this.#unread--
    this.#open++
    const task: LogTask = { topic, id, sequence: ++this.#number, after }
    return task
  }

  /** Records that the unread events up to this one do not match. Returns false if that was known. */
  pass({ id }: EventReference): boolean {
    const isNew = id > this.#readId || (this.#unread > 0 && id >= this.#storedId)
    if (id >= this.#storedId) this.#unread = 0
    if (id > this.#readId) {
      const after = this.#readId < this.#storedId ? this.#skipToSpanOf(id) : this.#readId
      const state = this.#spans.at(id)
      // Both parts of a settled span would count its acknowledgements.
      if (state === undefined || state.attempts !== undefined) this.#spans.set(after, id, settled)
      this.#readId = id
    }
    return isNew
  }

  attempts({ id }: Task): number {
    return this.#spans.at(id)?.attempts ?? 0
  }

  dueMs({ id }: Task): number | undefined {
    const dueMs = this.#spans.at(id)?.dueMs ?? 0
    // `overdueMs` marks a delay that has ended before a restart, or by `retryNow`.
    return dueMs === 0 || dueMs === overdueMs ? undefined : dueMs
  }

  delivered(task: Task, attempt: number): void {
    this.#set(task, { attempts: attempt, acknowledged: 0, dueMs: 0 })
  }

  postpone(task: Task, dueMs: number): void {
    const attempts = this.attempts(task)
    this.#set(task, { attempts, acknowledged: 0, dueMs: Math.ceil(dueMs) })
  }

  isPostponed({ id }: Task): boolean {
    return (this.#spans.at(id)?.dueMs ?? 0) !== 0
  }

  endDelays(events: readonly EventPlace[], nowMs: number): number {
    return this.#spans.endDelays(events, nowMs)
  }

  takeBack(task: Task, attempt: number): void {
    this.#set(task, { attempts: attempt - 1, acknowledged: 0, dueMs: 0 })
    this.#countsTooMany = true
  }

  settle(task: Task): void {
    this.#set(task, acknowledged)
    this.#open--
  }

  record(before: CursorRecord, updatedAt: bigint, nowMs: number): CursorRecord {
    const id = this.#spans.advance()
    this.#countsTooMany = false
    const { storedAt, spans } = this.#spans.toRecord(updatedAt, nowMs)
    const open = this.#unread === Infinity ? undefined : this.#open + this.#unread
    const ahead = { storedAt, open, spans }
    return { ...before, id, updatedAt, ahead }
  }

  /**
   * Settles the unread spans before that of an event, and returns the id at which they end. Their events were
   * trimmed or do not match. As a part of this event's task, the acknowledged ones would be open again.
   */
  #skipToSpanOf(id: bigint): bigint {
    const start = this.#spans.startOf(id)
    if (start <= this.#readId) return this.#readId
    this.#spans.set(this.#readId, start, settled)
    return start
  }

  #set(task: Task, state: SpanState): void {
    this.#spans.set((task as LogTask).after, task.id, state)
  }
}

// A span without `attempts` is settled, and a `dueMs` of 0 means that it has no delay.
const undelivered: SpanState = { attempts: 0, acknowledged: 0, dueMs: 0 }
const acknowledged: SpanState = { attempts: undefined, acknowledged: 1, dueMs: 0 }
