/**
 * Once a day, retention redacts the events that exceed its age but stay behind younger ones, which no trim can pass.
 * Their idempotency keys and their dead letters stay. It spares an event
 *
 * - for a day after its arrival, as trims do (`age-bounds.ts`);
 * - until every cursor and consumer has passed it, with or without a hold, because none reports a redaction as a loss;
 * - if a trim takes it within a day. So a topic whose events are only a little late is never redacted.
 *
 * Redacted events may stay for as long as the age. Each topic stores its progress, so no day reads them again, and the next
 * process continues where one has stopped.
 *
 * A progress covers each event with a time before `beforeMs` and an id up to `throughId`. Its `doneAt` is when that
 * day's work ended, or 0 while it has not.
 */
import type { LogEvent } from '../api/log-event.js'
import type { EventReader, ReadOptions } from '../api/read-api.js'
import { dateOf, msOfTime } from '../clock.js'
import { isGoetheError } from '../errors.js'
import { originOf } from '../format/dead-letter-origin.js'
import type { ExpiryProgress } from '../format/expiry-progress.js'
import { type Redactor, expiryMark, redactedEvent } from '../format/redaction-mark.js'
import { arrivalKeptMs, earliestTimeMs } from '../limits.js'
import { type OrderedReadOptions, logOrderKey } from '../read/exact-period.js'
import { higher, lower } from '../time/places.js'
import { expiredEventsMax } from '../tuning.js'
import type { RetentionTime } from './retention-time.js'
import { isSameDay } from './unmoved-holds.js'

/** What an engine gives for a topic that has a retention by age, and events out of order. */
export interface ExpiringTopic {
  readonly ageMs: number
  readonly progress: ExpiryProgress | undefined
  read(options: ReadOptions): EventReader
  /** The highest id up to this one that every cursor and consumer has passed. It is 0 if the topic has another age now. */
  passedId(throughId: bigint): Promise<bigint>
  /**
   * The ids ascend. Like a trim, it first drops the scheduled events whose condition `unless` matches one of these
   * events, because the condition could not find them afterwards.
   */
  redact(ids: readonly bigint[], redact: Redactor): Promise<void>
  store(progress: ExpiryProgress): Promise<void>
}

/** Does today's work in a topic. It asks `isInterrupted` after each step, so each call gets somewhere. */
export async function redactExpired(
  topic: ExpiringTopic,
  time: RetentionTime,
  isInterrupted: () => boolean,
): Promise<void> {
  const { ageMs } = topic
  const earlier = topic.progress?.ageMs === ageMs ? topic.progress : undefined
  const now = time.now()
  // An event that arrived late has expired if its time is at most `late.time`, and its id at most `late.lastId`.
  const { late } = time.boundsOfAge(ageMs)
  if (late === undefined || (earlier !== undefined && isSameDay(earlier.doneAt, now))) return
  const beforeMs = msOfTime(late.time) + 1
  if (beforeMs <= earliestTimeMs || late.lastId <= 0n) return
  try {
    const throughId = await topic.passedId(late.lastId)
    // The first event that is still within the age tomorrow. Trims take all events before it.
    const young = { since: new Date(beforeMs + arrivalKeptMs), to: throughId + 1n, limit: 1 }
    const [kept] = await topic.read(inLogOrder(young)).toArray()
    if (kept === undefined) return
    const goal = { ageMs, beforeMs, throughId, doneAt: now }
    await new Expiry(topic, goal, isInterrupted).run(earlier, kept.id)
  } catch (error) {
    // Readers and `verify` report the damage.
    if (!isGoetheError(error, 'GOETHE_CORRUPT')) throw error
  }
}

/** One day's redactions in one topic, from its stored progress to today's goal. */
class Expiry {
  readonly #topic: ExpiringTopic
  readonly #goal: ExpiryProgress
  readonly #isInterrupted: () => boolean
  readonly #redact: Redactor
  /** The events that the next step redacts. */
  readonly #ids: bigint[] = []
  #readCount = 0

  constructor(topic: ExpiringTopic, goal: ExpiryProgress, isInterrupted: () => boolean) {
    this.#topic = topic
    this.#goal = goal
    this.#isInterrupted = isInterrupted
    const mark = expiryMark(dateOf(goal.doneAt))
    // Dead letters, which have an origin, and placeholders for lost events stay as they are.
    this.#redact = (event) =>
      originOf(event) !== undefined || event.redacted?.lost === true
        ? undefined
        : redactedEvent(event, mark, [])
  }

  /** Tomorrow's trim ends before `keptId`. */
  async run(earlier: ExpiryProgress | undefined, keptId: bigint): Promise<void> {
    const goal = this.#goal
    const doneId = lower(earlier?.throughId ?? 0n, goal.throughId)
    const until = new Date(goal.beforeMs)
    const unfinished = { ...goal, doneAt: 0n }
    // First come the events that have expired since the earlier progress, and then those that it had to spare.
    if (earlier !== undefined && doneId > keptId && earlier.beforeMs < goal.beforeMs) {
      const period = { since: new Date(earlier.beforeMs), until, expired: true }
      const progressAt = ({ time }: LogEvent): ExpiryProgress => ({
        ...unfinished,
        beforeMs: time.getTime(),
        throughId: doneId,
      })
      if (!(await this.#pass(period, keptId, doneId, progressAt))) return
    }
    const rest = { until, from: { after: higher(doneId, keptId) }, to: goal.throughId + 1n }
    const progressAt = ({ id }: LogEvent): ExpiryProgress => ({ ...unfinished, throughId: id })
    if (!(await this.#pass(inLogOrder(rest), keptId, goal.throughId, progressAt))) return
    if (this.#readCount > 0) await this.#step(goal)
  }

  /** Takes the events of a period that lie between two ids. Resolves with false if the work must stop. */
  async #pass(
    period: ReadOptions,
    afterId: bigint,
    throughId: bigint,
    progressAt: (last: LogEvent) => ExpiryProgress,
  ): Promise<boolean> {
    for await (const events of this.#topic.read(period).batches()) {
      for (const event of events) {
        if (event.id > afterId && event.id <= throughId && this.#redact(event) !== undefined)
          this.#ids.push(event.id)
        if (++this.#readCount % expiredEventsMax > 0) continue
        if (!(await this.#step(progressAt(event))) || this.#isInterrupted()) return false
      }
    }
    return true
  }

  /** Resolves with false if a cursor has moved back meanwhile, or the retention has changed. */
  async #step(progress: ExpiryProgress): Promise<boolean> {
    const topic = this.#topic
    const { throughId } = this.#goal
    if ((await topic.passedId(throughId)) < throughId) return false
    const ids = this.#ids.splice(0).sort((one, other) => (one < other ? -1 : 1))
    if (ids.length > 0) await topic.redact(ids, this.#redact)
    await topic.store(progress)
    return true
  }
}

function inLogOrder(period: ReadOptions): OrderedReadOptions {
  return { ...period, [logOrderKey]: true }
}
