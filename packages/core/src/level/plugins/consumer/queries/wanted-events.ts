/**
 * Which events the instances of a consumer want. Usually all have the same query. While a new version
 * of a program replaces the old one, their queries may differ. Then the consumer reads what any of
 * them wants, and each event goes to an instance that wants it.
 *
 * The cursor stores the queries, so that a query outlives a restart of its instances or of the log:
 *
 *     present --last instance leaves--> absent --absentQueryMs--> retired --nothing in flight--> forgotten
 *
 * All events of an absent query wait. A retired query only finds the events that were delivered before.
 *
 * An instance is one worker. The text '' stands for a query that matches all events. A stored query has a `waitMs`, the
 * time for which its events still wait, which is 0 once it has retired. A consumer of several topics stores its work
 * after the position as *spans* of ids, and `aheadId` is the end of the last one. A query that is added later must
 * select nothing from these spans, so `#starts` notes the id after which it applies.
 */
import { anyOf, matchesEvent, textOfQuery } from '../../../../contract/arguments/event-match.js'
import type { CheckedQuery } from '../../../../contract/arguments/event-query.js'
import type { LogEvent } from '../../../../contract/api/log-event.js'
import type { Clock } from '../../../../contract/clock.js'
import { HashedQuery, hashedLabels } from '../../../../contract/cursor/hashed-query.js'
import { QueryStarts } from '../../../../contract/cursor/query-starts.js'
import type { CursorRecord } from '../../../../contract/format/cursor-record.js'
import { absentQueriesMax, absentQueryMs } from '../../../../contract/limits.js'
import type { GroupInstance } from '../group-instance.js'
import { InterruptedEvents } from './interrupted-events.js'
import { WakeTimer } from '../wake-timer.js'

/** No text of a query starts with this. */
const restoredPrefix = '\u0000'

interface TrackedQuery {
  /** What the consumer reads for it. That may be too much if it `isRestored`. */
  readonly query: CheckedQuery | undefined
  readonly hashed: HashedQuery
  /** True if it comes from the stored cursor, which has only hashes of its tags, and no instance has named it since. */
  readonly isRestored: boolean
  /** True once its retirement needs no more report. */
  isReported: boolean
  /** When it retires, in monotonic time; Infinity while it is present. */
  untilMs: number
}

interface WantedListener {
  /** A query has got another state. */
  changed(): void
  /** Events after this id may be passed over, although an instance has wanted them. */
  narrowed(after: bigint): void
}

export class WantedEvents {
  /** Events that have begun, although the cursor shows no attempt or delay. They are stored among the queries. */
  readonly interrupted = new InterruptedEvents()
  readonly #starts = new QueryStarts()
  readonly #elapsedMs: () => number
  readonly #on: WantedListener
  readonly #timer: WakeTimer
  #isStopped = false
  /** The stored position; undefined before the group has taken over the cursor. */
  #positionId: bigint | undefined
  /** By their texts, with a prefix if they are restored. */
  readonly #queries = new Map<string, TrackedQuery>()

  constructor(clock: Clock, elapsedMs: () => number, on: WantedListener) {
    this.#elapsedMs = elapsedMs
    this.#on = on
    this.#timer = new WakeTimer(clock, elapsedMs, () => {
      this.#changed()
    })
  }

  /** Matches what the consumer has to read; undefined for all events. */
  get query(): CheckedQuery | undefined {
    return anyOf(Array.from(this.#queries.values(), ({ query }) => query))
  }

  /** True if the instances may want different events. */
  get differ(): boolean {
    return this.#queries.size > 1
  }

  /** True for an event that the consumer reads only because a restored query lacks its tags, or a query begins later. */
  isSurplus(event: LogEvent): boolean {
    return (
      this.differ &&
      ![...this.#queries.values()].some(
        (tracked) => matches(tracked, event) && this.#starts.applies(tracked.hashed, event.id),
      )
    )
  }

  /** Whether an instance wants the event that is present, or one that may return. */
  whoWants(event: LogEvent): 'present' | 'absent' | 'nobody' {
    let latestMs = -Infinity
    for (const tracked of this.#queries.values()) {
      if (tracked.untilMs > latestMs && matches(tracked, event)) latestMs = tracked.untilMs
    }
    if (latestMs === Infinity) return 'present'
    return latestMs > this.#elapsedMs() ? 'absent' : 'nobody'
  }

  /** Takes note of the present instances. A new query begins after `aheadId`. */
  update(instances: Iterable<GroupInstance>, aheadId = 0n): void {
    const present = new Map(
      Array.from(instances, ({ options }) => [textOfQuery(options.match), options.match]),
    )
    const before = [...this.#queries].filter(([, { untilMs }]) => untilMs === Infinity)
    if (before.length === present.size && before.every(([text]) => present.has(text))) return
    for (const [, tracked] of before) tracked.untilMs = this.#elapsedMs() + absentQueryMs
    for (const [text, query] of present) {
      const hashed = HashedQuery.of(query)
      if (!this.#hasQuery(hashed.text)) this.#starts.set(hashed, aheadId)
      this.#queries.delete(restoredPrefix + hashed.text)
      this.#queries.set(text, {
        query,
        hashed,
        isRestored: false,
        isReported: false,
        untilMs: Infinity,
      })
    }
    this.#changed()
  }

  /** Adds the queries of the stored cursor. The others begin after `aheadId`. */
  restore(record: CursorRecord, aheadId = 0n): void {
    this.#positionId = record.id
    const stored = this.interrupted.restore(this.#starts.restore(queriesOf(record)))
    // The cursor may have been moved back.
    if (aheadId === 0n) this.#starts.clear()
    // Only the queries that a consumer has stored tell which events it has read.
    if (stored.some(({ waitMs }) => waitMs > 0)) {
      for (const { hashed } of this.#queries.values())
        if (!stored.some(({ text }) => text === hashed.text)) this.#starts.set(hashed, aheadId)
    }
    // A program whose instances agreed has ended, and starts with another query: that is no restart.
    const isReplaced = stored.filter(({ waitMs }) => waitMs > 0).length === 1
    for (const { text, waitMs } of stored) {
      if (this.#hasQuery(text)) continue
      const hashed = new HashedQuery(text)
      const untilMs = this.#elapsedMs() + (isReplaced ? 0 : waitMs)
      this.#queries.set(restoredPrefix + text, {
        query: hashed.wider,
        hashed,
        isRestored: true,
        isReported: waitMs === 0,
        untilMs,
      })
    }
    this.#forgetRetired(record)
    this.#changed()
  }

  /** The queries to store with the takeover. A record without any may also be of a release that stored none. */
  atTakeover(record: CursorRecord): CursorRecord['queries'] {
    const wantsAll = this.#queries.has('') && isOfOneTopic(record)
    return record.queries ?? (wantsAll ? [{ text: '', waitMs: absentQueryMs }] : undefined)
  }

  /** Whether the record has each query. */
  isStoredIn(record: CursorRecord): boolean {
    return [...this.#queries.values()].every(({ hashed }) =>
      queriesOf(record).some(({ text }) => text === hashed.text),
    )
  }

  /** Returns the queries to store with the cursor's next record. */
  toRecord(record: CursorRecord): CursorRecord['queries'] {
    if (this.differ && this.#forgetRetired(record)) {
      void Promise.resolve().then(() => this.#changed())
    }
    this.#positionId = record.id
    const nowMs = this.#elapsedMs()
    const queries = Array.from(this.#queries.values(), ({ hashed: { text }, untilMs }) => {
      return { text, waitMs: Math.min(Math.max(Math.ceil(untilMs - nowMs), 0), absentQueryMs) }
    })
    this.#starts.addTo(queries, record.id)
    return this.interrupted.addTo(queries, record.id)
  }

  stop(): void {
    this.#isStopped = true
    this.#timer.stop()
  }

  #hasQuery(text: string): boolean {
    return [...this.#queries.values()].some(({ hashed }) => hashed.text === text)
  }

  /** The later queries take over its events. */
  #forget(text: string): void {
    this.#queries.delete(text)
    this.#starts.clear()
  }

  /** Returns true if it has forgotten a query. */
  #forgetRetired({ sequence, deliveredTo, attempts, postponed, ahead }: CursorRecord): boolean {
    this.#reportRetired()
    if (deliveredTo > sequence || attempts.size > 0 || this.interrupted.ids.size > 0) return false
    if (postponed !== undefined) return false
    // Only the queries tell the events of a span from those that were passed over.
    if (ahead !== undefined && ahead.spans.length > 0) return false
    const { size } = this.#queries
    for (const [text, { untilMs }] of this.#queries) {
      if (untilMs <= this.#elapsedMs()) this.#forget(text)
    }
    return this.#queries.size < size
  }

  /** Nothing tells an update from an outage of all instances with a query, so the operator has to hear of it. */
  #reportRetired(): void {
    if (this.#positionId === undefined) return
    const nowMs = this.#elapsedMs()
    const all = [...this.#queries.values()]
    const active = all.filter(({ untilMs }) => untilMs > nowMs).map(({ hashed }) => hashed)
    const retired = all.filter(({ untilMs, isReported }) => untilMs <= nowMs && !isReported)
    for (const tracked of retired) tracked.isReported = true
    if (retired.some(({ hashed }) => !hashed.isWithin(active))) this.#on.narrowed(this.#positionId)
  }

  #changed(): void {
    if (this.#isStopped) return
    const absent = [...this.#queries].filter(
      ([text, { untilMs }]) => untilMs !== Infinity && text !== restoredPrefix,
    )
    absent.sort(([, one], [, other]) => one.untilMs - other.untilMs)
    const tooMany = absent.slice(0, -absentQueriesMax)
    for (const [, tracked] of tooMany) tracked.untilMs = -Infinity
    this.#reportRetired()
    for (const [text] of tooMany) this.#forget(text)
    // A retired query for all events finds the retries of the forgotten ones. It does not count for the limit.
    // Over several topics, it also finds the events that were passed over between them.
    if (tooMany.length > 0 && !this.#hasQuery('')) {
      this.#queries.set(restoredPrefix, {
        query: undefined,
        hashed: new HashedQuery(''),
        isRestored: true,
        isReported: true,
        untilMs: -Infinity,
      })
    }
    this.#timer.stop()
    for (const [, { untilMs }] of absent) {
      if (untilMs > this.#elapsedMs()) this.#timer.wakeAt(untilMs)
    }
    this.#on.changed()
  }
}

function matches({ query, hashed, isRestored }: TrackedQuery, event: LogEvent): boolean {
  return isRestored ? hashed.matches(hashedLabels(event)) : matchesEvent(query, event)
}

function queriesOf(record: CursorRecord): NonNullable<CursorRecord['queries']> {
  return record.queries ?? (isOfOneTopic(record) ? [{ text: '', waitMs: 0 }] : [])
}

/** Such a record tells without the queries which events were delivered. Spans of ids do not. */
function isOfOneTopic({ ahead }: CursorRecord): boolean {
  return ahead === undefined
}
