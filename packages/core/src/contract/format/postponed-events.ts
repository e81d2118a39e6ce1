/**
 * Events that must not be delivered before some time. When a service that the consumer needs is
 * down, many events are postponed at once, so neighbours with the same time share a range.
 */
import { DelayedRows } from './delayed-rows.js'

interface PostponedRange {
  from: number
  to: number
  /** Earliest delivery, in monotonic time and whole milliseconds. */
  dueMs: number
}

type PostponedRow = PostponedRecord['ranges'][number]

/** The stored form: the events `from` to `to` are due `delayMs` after `storedAt`. */
export interface PostponedRecord {
  /** UNIX nanoseconds. */
  storedAt: bigint
  ranges: readonly { from: number; to: number; delayMs: number }[]
}

/** The time of events whose delay had ended before a restart, or by `retryNow`. They count as delayed until their delivery. */
export const overdueMs = -Infinity

export class PostponedEvents {
  /** In the order of their sequences, without overlaps. */
  readonly #list: DelayedRows<PostponedRange, PostponedRow>

  /**
   * Subtracts the time since `storedAt` from the delays. If the clock was set back since then, it
   * subtracts nothing, so that no event waits longer than its remaining delay.
   */
  constructor(record: PostponedRecord | undefined, now: bigint, nowMs: number) {
    const { storedAt, ranges } = record ?? { storedAt: now, ranges: [] }
    const passedMs = Math.max(Number((now - storedAt) / 1_000_000n), 0)
    const items = ranges.map(({ from, to, delayMs }) => {
      const dueMs = delayMs > passedMs ? Math.ceil(nowMs + delayMs - passedMs) : overdueMs
      return { from, to, dueMs }
    })
    this.#list = new DelayedRows(items, rowOf)
  }

  /** The earliest time of the delivery; undefined if the event need not wait. */
  dueMs(sequence: number): number | undefined {
    const range = this.#ranges[this.#search(sequence)]
    if (range === undefined || range.from > sequence) return undefined
    return range.dueMs === overdueMs ? undefined : range.dueMs
  }

  /** True also after the delay has ended. */
  has(sequence: number): boolean {
    return (this.#ranges[this.#search(sequence)]?.from ?? Infinity) <= sequence
  }

  add(sequence: number, time: number): void {
    this.delete(sequence)
    const dueMs = Math.ceil(time)
    const at = this.#search(sequence)
    const [before, behind] = [this.#ranges[at - 1], this.#ranges[at]]
    const joinsBefore = before?.to === sequence - 1 && before.dueMs === dueMs
    const joinsBehind = behind?.from === sequence + 1 && behind.dueMs === dueMs
    const [from, to] = [joinsBefore ? before.from : sequence, joinsBehind ? behind.to : sequence]
    const count = Number(joinsBefore) + Number(joinsBehind)
    this.#list.splice(joinsBefore ? at - 1 : at, count, [{ from, to, dueMs }])
  }

  /** Drops the events from `sequence` to `last`. */
  delete(sequence: number, last = sequence): void {
    if (this.#ranges.length === 0) return
    const at = this.#search(sequence)
    let end = at
    while ((this.#ranges[end]?.from ?? Infinity) <= last) end++
    if (end === at) return
    const rest = [
      { ...this.#ranges[at]!, to: sequence - 1 },
      { ...this.#ranges[end - 1]!, from: last + 1 },
    ]
    this.#list.splice(
      at,
      end - at,
      rest.filter((part) => part.from <= part.to),
    )
  }

  /**
   * Ends the delays of these events, whose sequences must ascend. Returns how many of them were due after `nowMs`. It
   * passes over the ranges only once.
   */
  endDelays(sequences: readonly number[], nowMs: number): number {
    const ranges: PostponedRange[] = []
    const add = (from: number, to: number, dueMs: number): void => {
      const last = ranges.at(-1)
      if (last?.to === from - 1 && last.dueMs === dueMs) last.to = to
      else if (from <= to) ranges.push({ from, to, dueMs })
    }
    let [count, at] = [0, 0]
    for (const { from, to, dueMs } of this.#ranges) {
      let rest = from
      for (; (sequences[at] ?? Infinity) <= to; at++) {
        const sequence = sequences[at]!
        if (sequence < rest || dueMs <= nowMs) continue
        add(rest, sequence - 1, dueMs)
        add(sequence, sequence, overdueMs)
        rest = sequence + 1
        count++
      }
      add(rest, to, dueMs)
    }
    this.#list.replace(ranges)
    return count
  }

  /** Drops all events up to and including this one. */
  deleteTo(sequence: number): void {
    this.delete(0, sequence)
  }

  /** Undefined if there are no events. Those that are due have a delay of 0. */
  toRecord(now: bigint, nowMs: number): PostponedRecord | undefined {
    if (this.#ranges.length === 0) return undefined
    const { storedAt, rows } = this.#list.toRecord(now, nowMs)
    // A long list reuses the rows of an earlier moment, so that a commit converts only the changed ones.
    if (this.#list.isLong) return { storedAt, ranges: rows }
    const ranges: PostponedRow[] = []
    for (const { from, to, delayMs } of rows) {
      const last = ranges.at(-1)
      if (last?.to === from - 1 && last.delayMs === delayMs) last.to = to
      else ranges.push({ from, to, delayMs })
    }
    return { storedAt, ranges }
  }

  get #ranges(): readonly Readonly<PostponedRange>[] {
    return this.#list.items
  }

  /** The index of the first range that ends at or after the sequence. */
  #search(sequence: number): number {
    let low = 0
    let high = this.#ranges.length
    while (low < high) {
      const middle = (low + high) >>> 1
      if (this.#ranges[middle]!.to < sequence) low = middle + 1
      else high = middle
    }
    return low
  }
}

function rowOf({ from, to, dueMs }: PostponedRange, sinceMs: number): PostponedRow {
  return { from, to, delayMs: Math.max(Math.ceil(dueMs - sinceMs), 0) }
}
