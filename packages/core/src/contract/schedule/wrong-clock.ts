/** Recognises the next time of a recurring event that a wrong clock has put far into the future. */
import type { Recurrence } from '../api/schedule-api.js'
import { ArgumentError } from '../errors.js'
import { clockStepMsMax } from '../limits.js'
import type { Calendar } from './calendar.js'

/** A clock in the wrong time zone is off by less than a day. The log waits that out, and repeats no occurrence. */
const aheadMsMax = 24 * 60 * 60_000

/** All times are UNIX milliseconds. */
export interface RecurrenceTimes {
  /** The stored time of the next occurrence. */
  readonly atMs: number
  /** When the recurrence got its first time. */
  readonly scheduledMs: number
  /** The time in the last id of the log. */
  readonly lastIdMs: number
  readonly nowMs: number
}

/**
 * True if a recurrence that is scheduled again must start anew. A late time alone does not show that, because
 * `runScheduled` moves it too. So the log must also have a *trace*: a stored time from a clock that was that far ahead.
 */
export function isFromWrongClock({ atMs, scheduledMs, lastIdMs, nowMs }: RecurrenceTimes): boolean {
  return [scheduledMs, lastIdMs].some(
    (traceMs) => traceMs > nowMs + aheadMsMax && atMs > traceMs - aheadMsMax,
  )
}

/** A clock that was set back by more than a day. All times are UNIX milliseconds. */
export interface Setback {
  /** The latest time that the clock is known to have shown. */
  readonly traceMs: number
  readonly nowMs: number
  /** Only the events that are due after this time can have got their time from that clock. */
  readonly afterMs: number
}

/** Notices a setback by the times that it has seen, or by the last id of the log. */
export class SetbackWatch {
  #latestMs = 0
  /** The ids stay ahead after a setback, so they count only once. */
  #handledIdMs = 0

  /** Returns the same setback until `handled` is called. */
  look(nowMs: number, lastIdMs: number): Setback | undefined {
    const traceMs = Math.max(this.#latestMs, lastIdMs > this.#handledIdMs ? lastIdMs : 0)
    if (traceMs > nowMs + aheadMsMax) return { traceMs, nowMs, afterMs: traceMs - aheadMsMax }
    this.#latestMs = Math.max(this.#latestMs, nowMs)
    return undefined
  }

  handled({ traceMs, nowMs }: Setback): void {
    this.#latestMs = nowMs
    this.#handledIdMs = Math.max(this.#handledIdMs, traceMs)
  }
}

/**
 * The time at which a recurrence that waits for `atMs` goes on after a setback; undefined if it keeps its time. It
 * starts anew only if the wrong clock has passed an occurrence that is more than a day away.
 */
export function timeAfterSetback(
  calendar: Calendar,
  recurrence: Recurrence,
  atMs: number,
  { traceMs, nowMs }: Setback,
): number | undefined {
  const { everyMs } = recurrence
  try {
    const passedMs =
      everyMs === undefined ? calendar.next(recurrence, nowMs + aheadMsMax) : atMs - everyMs
    if (passedMs === undefined || passedMs <= nowMs + aheadMsMax) return undefined
    const isPassed = passedMs < atMs && passedMs <= traceMs + clockStepMsMax
    return isPassed ? calendar.next(recurrence, nowMs) : undefined
  } catch (error) {
    // Another process may know the time zone.
    if (error instanceof ArgumentError) return undefined
    throw error
  }
}
