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
 */
import { anyOf, matchesEvent, queryOfText, textOfQuery } from '../arguments/event-match.js'
import type { CheckedQuery } from '../arguments/event-query.js'
import type { LogEvent } from '../api/log-event.js'
import type { Clock } from '../clock.js'
import type { CursorRecord } from '../format/cursor-record.js'
import { absentQueriesMax, absentQueryMs } from '../limits.js'
import type { GroupInstance } from './group-instance.js'
import { WakeTimer } from './wake-timer.js'

interface KnownQuery {
  readonly query: CheckedQuery | undefined
  /** When it retires, in monotonic time; Infinity while it is present. */
  untilMs: number
}

export class WantedEvents {
  readonly #elapsedMs: () => number
  readonly #onChange: () => void
  readonly #timer: WakeTimer
  #isStopped = false
  /** By their texts. */
  readonly #queries = new Map<string, KnownQuery>()

  /** Calls `onChange` when a query gets another state. */
  constructor(clock: Clock, elapsedMs: () => number, onChange: () => void) {
    this.#elapsedMs = elapsedMs
    this.#onChange = onChange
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

  /** Whether an instance wants the event that is present, or one that may return. */
  whoWants(event: LogEvent): 'present' | 'absent' | 'nobody' {
    let latestMs = -Infinity
    for (const { query, untilMs } of this.#queries.values()) {
      if (untilMs > latestMs && matchesEvent(query, event)) latestMs = untilMs
    }
    if (latestMs === Infinity) return 'present'
    return latestMs > this.#elapsedMs() ? 'absent' : 'nobody'
  }

  /** Takes note of the present instances. */
  update(instances: Iterable<GroupInstance>): void {
    const present = new Map(
      Array.from(instances, ({ options }) => [textOfQuery(options.match), options.match]),
    )
    const before = [...this.#queries].filter(([, { untilMs }]) => untilMs === Infinity)
    if (before.length === present.size && before.every(([text]) => present.has(text))) return
    for (const [, known] of before) known.untilMs = this.#elapsedMs() + absentQueryMs
    for (const [text, query] of present) this.#queries.set(text, { query, untilMs: Infinity })
    this.#changed()
  }

  /** Adds the queries of the stored cursor. */
  restore(record: CursorRecord): void {
    const stored = record.queries ?? (isOfOneTopic(record) ? [{ text: '', waitMs: 0 }] : [])
    // A program whose instances agreed has ended, and starts with another query: that is no restart.
    const isReplaced = stored.filter(({ waitMs }) => waitMs > 0).length === 1
    for (const { text, waitMs } of stored) {
      if (this.#queries.has(text)) continue
      const untilMs = this.#elapsedMs() + (isReplaced ? 0 : waitMs)
      this.#queries.set(text, { query: queryOfText(text), untilMs })
    }
    this.#forgetRetired(record)
    this.#changed()
  }

  /** Returns the queries to store with the cursor's next record. */
  toRecord(record: CursorRecord): CursorRecord['queries'] {
    if (this.differ && this.#forgetRetired(record)) {
      void Promise.resolve().then(() => this.#changed())
    }
    if (!this.differ && this.#queries.has('') && isOfOneTopic(record)) return undefined
    const nowMs = this.#elapsedMs()
    return Array.from(this.#queries, ([text, { untilMs }]) => {
      return { text, waitMs: Math.min(Math.max(Math.ceil(untilMs - nowMs), 0), absentQueryMs) }
    })
  }

  stop(): void {
    this.#isStopped = true
    this.#timer.stop()
  }

  /** Returns true if it has forgotten a query. */
  #forgetRetired({ sequence, deliveredTo, attempts, ahead }: CursorRecord): boolean {
    if (deliveredTo > sequence || attempts.size > 0) return false
    if (ahead?.spans.some((span) => (span.attempts ?? 0) > 0)) return false
    const { size } = this.#queries
    for (const [text, { untilMs }] of this.#queries) {
      if (untilMs <= this.#elapsedMs()) this.#queries.delete(text)
    }
    return this.#queries.size < size
  }

  #changed(): void {
    if (this.#isStopped) return
    const absent = [...this.#queries].filter(([, { untilMs }]) => untilMs !== Infinity)
    absent.sort(([, one], [, other]) => one.untilMs - other.untilMs)
    for (const [text] of absent.slice(0, -absentQueriesMax)) this.#queries.delete(text)
    this.#timer.stop()
    for (const [, { untilMs }] of absent) {
      if (untilMs > this.#elapsedMs()) this.#timer.wakeAt(untilMs)
    }
    this.#onChange()
  }
}

/** Such a record tells without the queries which events were delivered. Spans of ids do not. */
function isOfOneTopic({ ahead }: CursorRecord): boolean {
  return ahead === undefined
}
