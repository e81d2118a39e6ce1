import type { EventReference } from '../../../../contract/api/cursor-api.js'
import type { LogEvent } from '../../../../contract/api/log-event.js'
import { type CursorRecord, newCursorRecord } from '../../../../contract/format/cursor-record.js'
import { DeliveryAttempts } from '../../../format/delivery-attempts.js'
import type { EventPlace } from '../../../format/event-spans.js'
import { PostponedEvents } from '../../../../contract/format/postponed-events.js'
import { SequenceRanges } from '../../../../contract/format/sequence-ranges.js'
import type { Progress } from './progress.js'

/**
 * Progress by sequences, for a consumer of one topic. An event is *settled* once it needs no further delivery. A
 * *group* is the consumer in memory, so an earlier group is one that has stored the record, as before a restart.
 */
export class TopicProgress implements Progress {
  /** All events up to this one are settled, and `record` has returned that. */
  #position: EventReference
  /** The last sequence read from the topic. */
  #read: number
  /** The stored record has no delivery after this sequence. */
  readonly #storedTo: number
  /** Settled events after the position. */
  readonly #settled: SequenceRanges
  readonly #attempts: DeliveryAttempts
  readonly #postponed: PostponedEvents
  /** True while the stored record may count attempts that the program never received. */
  #countsTooMany = false

  /** Starts from the stored record, at `now` on the wall clock and `nowMs` in monotonic time. */
  constructor(record: CursorRecord = newCursorRecord, now = 0n, nowMs = 0) {
    const { id, sequence } = record
    this.#position = { id, sequence }
    this.#read = sequence
    this.#storedTo = Math.max(record.deliveredTo, record.postponed?.ranges.at(-1)?.to ?? 0)
    // Earlier versions may have stored ranges that begin before the position.
    const ahead = record.acknowledged.filter(({ to }) => to > sequence)
    this.#settled = new SequenceRanges(
      ahead.map((range) => ({ ...range, from: Math.max(range.from, sequence + 1) })),
    )
    this.#attempts = new DeliveryAttempts(record)
    this.#postponed = new PostponedEvents(record.postponed, now, nowMs)
    this.#postponed.deleteTo(sequence)
  }

  get countsTooMany(): boolean {
    return this.#countsTooMany
  }

  get hasUnreadRetries(): boolean {
    return this.#read < this.#storedTo
  }

  get settledId(): bigint {
    return this.#position.id
  }

  /** Notes the next event that was read, and returns it unless it is settled. */
  read(event: LogEvent): LogEvent | undefined {
    const { id, sequence } = event
    const from = this.#read + 1
    const to = sequence - 1
    // The events in between were trimmed or do not match: no program will acknowledge them.
    if (from <= to) this.#skip(from, to, id - 1n)
    this.#read = Math.max(this.#read, sequence)
    // `#settled` no longer contains the events up to the position.
    return sequence > this.#position.sequence && !this.#settled.has(sequence) ? event : undefined
  }

  /** Notes that the unread events up to this one do not match. Returns false if there are none. */
  pass({ id, sequence }: EventReference): boolean {
    if (sequence <= this.#read) return false
    this.#skip(this.#read + 1, sequence, id)
    this.#read = sequence
    return true
  }

  attempts({ sequence }: EventReference): number {
    return this.#attempts.of(sequence)
  }

  delivered({ sequence }: EventReference, attempt: number): void {
    const begun = Math.max(this.#attempts.deliveredTo, this.#position.sequence)
    const isNext = sequence <= begun + 1
    const undelivered = isNext ? [] : this.#settled.missing(begun + 1, sequence - 1)
    this.#attempts.delivered(sequence, attempt, undelivered)
    this.#postponed.delete(sequence)
  }

  postpone({ sequence }: EventReference, dueMs: number): void {
    this.#postponed.add(sequence, dueMs)
  }

  dueMs({ sequence }: EventReference): number | undefined {
    return this.#postponed.dueMs(sequence)
  }

  isPostponed({ sequence }: EventReference): boolean {
    return this.#postponed.has(sequence)
  }

  endDelays(events: readonly EventPlace[], nowMs: number): number {
    return this.#postponed.endDelays(
      events.map(({ to }) => Number(to)),
      nowMs,
    )
  }

  /** Takes an attempt back, because the program never received the event. */
  takeBack({ sequence }: EventReference, attempt: number): void {
    this.#attempts.takeBack(sequence, attempt)
    this.#countsTooMany = true
  }

  settle({ id, sequence }: EventReference): void {
    this.#attempts.settled(sequence)
    this.#postponed.delete(sequence)
    this.#settled.add({ from: sequence, to: sequence, toId: id })
  }

  /** Moves the position past the settled events that follow it, and returns the record to store. */
  record(before: CursorRecord, updatedAt: bigint, nowMs: number): CursorRecord {
    const next = this.#settled.takeFrom(this.#position.sequence + 1)
    if (next !== undefined) {
      this.#position = { id: next.toId, sequence: next.to }
      // An earlier group may have settled events that this one has not read yet.
      this.#read = Math.max(this.#read, next.to)
      this.#attempts.settledTo(next.to)
      this.#postponed.deleteTo(next.to)
    }
    this.#countsTooMany = false
    const acknowledged = this.#settled.toArray()
    const postponed = this.#postponed.toRecord(updatedAt, nowMs)
    const attempts = this.#attempts.toRecord()
    return { ...before, ...this.#position, updatedAt, acknowledged, ...attempts, postponed }
  }

  #skip(from: number, to: number, toId: bigint): void {
    this.#settled.add({ from, to, toId })
    this.#postponed.delete(from, to)
  }
}
