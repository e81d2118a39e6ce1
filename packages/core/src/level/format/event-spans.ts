/**
 * What a consumer of several topics has done after its position, in memory. Such events have no common sequence, so the
 * ids are divided into spans whose events have the same state; work-ahead.ts has the stored form. Each event has the
 * ids from behind the event before it up to its own, so that neighbours with the same state join to one span. An event
 * is settled when it needs no further delivery.
 */
import { DelayedRows } from '../../contract/format/delayed-rows.js'
import { overdueMs } from '../../contract/format/postponed-events.js'
import { type StoredSpan, type WorkAhead, isDelayed } from '../../contract/format/work-ahead.js'

interface EventSpan {
  /** The last id of the span, which begins right after the one before. */
  readonly to: bigint
  /** Number of deliveries of its events; undefined if they are settled. */
  readonly attempts: number | undefined
  /** Number of its events that were acknowledged. */
  readonly acknowledged: number
  /** Earliest delivery, in monotonic time and whole milliseconds; 0 if the events were not postponed. */
  readonly dueMs: number
}

export type SpanState = Omit<EventSpan, 'to'>

/** The ids that stand for one event: those after `after`, up to its own. */
export interface EventPlace {
  readonly after: bigint
  readonly to: bigint
}

export const settled: SpanState = { attempts: undefined, acknowledged: 0, dueMs: 0 }

export class EventSpans {
  #position: bigint
  readonly #list: DelayedRows<EventSpan, StoredSpan>

  /**
   * Subtracts the time since `storedAt` from the delays. If the clock was set back since then, it
   * subtracts nothing, so that no event waits longer than its remaining delay.
   */
  constructor(position: bigint, { storedAt, spans }: WorkAhead, now: bigint, nowMs: number) {
    this.#position = position
    const passedMs = Math.max(Number((now - storedAt) / 1_000_000n), 0)
    const items = spans.map((span) => {
      const { to, attempts, acknowledged, delayMs } = span
      const dueMs = delayMs > passedMs ? Math.ceil(nowMs + delayMs - passedMs) : overdueMs
      return { to, attempts, acknowledged, dueMs: isDelayed(span) ? dueMs : 0 }
    })
    this.#list = new DelayedRows(items, rowOf)
  }

  /** All events up to this id are settled. */
  get position(): bigint {
    return this.#position
  }

  /** The last id that has a state. */
  get last(): bigint {
    return this.#spans.at(-1)?.to ?? this.#position
  }

  /** The end of the last span; 0n if there is none. */
  get aheadId(): bigint {
    return this.#spans.at(-1)?.to ?? 0n
  }

  /** The state of an event; undefined if it is behind all spans. */
  at(id: bigint): SpanState | undefined {
    return id <= this.#position ? settled : this.#spans[this.#search(id)]
  }

  /** The last id before the span of an event. */
  startOf(id: bigint): bigint {
    const index = this.#search(id)
    return index === 0 ? this.#position : this.#spans[index - 1]!.to
  }

  /** Sets the state of the ids after `after`, up to and including `to`. */
  set(after: bigint, to: bigint, state: SpanState): void {
    if (to <= this.#position) return
    const first = this.#search(after + 1n)
    const last = this.#search(to)
    const changed: EventSpan[] = []
    const [begun, ended] = [this.#spans[first], this.#spans[last]]
    if (first > 0) changed.push(this.#spans[first - 1]!)
    if (begun !== undefined && this.startOf(after + 1n) < after) join(changed, spanOf(after, begun))
    join(changed, spanOf(to, state))
    if (ended !== undefined && ended.to > to) join(changed, ended)
    const next = this.#spans[last + 1]
    if (next !== undefined) join(changed, next)
    this.#list.splice(Math.max(first - 1, 0), last + 2 - Math.max(first - 1, 0), changed)
  }

  /**
   * Ends the delays of these events, which must ascend. Returns how many of them were due after `nowMs`. It passes over
   * the spans only once.
   */
  endDelays(events: readonly EventPlace[], nowMs: number): number {
    const spans: EventSpan[] = []
    let [count, at, start] = [0, 0, this.#position]
    for (const span of this.#spans) {
      const isWaiting = span.dueMs !== 0 && span.dueMs > nowMs
      for (; at < events.length && events[at]!.to <= span.to; at++) {
        const { after, to } = events[at]!
        if (!isWaiting || to <= start) continue
        if (after > start) join(spans, spanOf(after, span))
        join(spans, { to, attempts: span.attempts, acknowledged: 0, dueMs: overdueMs })
        start = to
        count++
      }
      if (start < span.to) join(spans, span)
      start = span.to
    }
    this.#list.replace(spans)
    return count
  }

  /** Removes the settled spans at the front, and returns the last id of them. */
  advance(): bigint {
    let open = this.#spans.findIndex(({ attempts }) => attempts !== undefined)
    if (open < 0) open = this.#spans.length
    if (open === 0) return this.#position
    this.#position = this.#spans[open - 1]!.to
    this.#list.splice(0, open)
    return this.#position
  }

  toRecord(now: bigint, nowMs: number): Omit<WorkAhead, 'open'> {
    const { storedAt, rows } = this.#list.toRecord(now, nowMs)
    return { storedAt, spans: rows }
  }

  get #spans(): readonly EventSpan[] {
    return this.#list.items
  }

  /** The index of the first span that ends at or after the id. */
  #search(id: bigint): number {
    let low = 0
    let high = this.#spans.length
    while (low < high) {
      const middle = (low + high) >>> 1
      if (this.#spans[middle]!.to < id) low = middle + 1
      else high = middle
    }
    return low
  }
}

function rowOf({ to, attempts, acknowledged, dueMs }: EventSpan, sinceMs: number): StoredSpan {
  const delayMs = Math.max(Math.ceil(dueMs - sinceMs), 0)
  return dueMs !== 0 && delayMs === 0
    ? { to, attempts, acknowledged, delayMs, isOverdue: true }
    : { to, attempts, acknowledged, delayMs }
}

/** A spread would give each span a shape of its own, which makes a pass over all of them much slower. */
function spanOf(to: bigint, state: SpanState, acknowledged = state.acknowledged): EventSpan {
  return { to, attempts: state.attempts, acknowledged, dueMs: state.dueMs }
}

/** Adds a span behind the others, or extends the last one if it has the same state. */
function join(spans: EventSpan[], next: EventSpan): void {
  const last = spans.at(-1)
  if (last === undefined || last.attempts !== next.attempts || last.dueMs !== next.dueMs) {
    spans.push(next)
    return
  }
  spans[spans.length - 1] = spanOf(next.to, next, last.acknowledged + next.acknowledged)
}
