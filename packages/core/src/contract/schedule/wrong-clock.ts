/** Recognises the next time of a recurring event that a wrong clock has put far into the future. */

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
 * `runScheduled` moves it too. So the log must also have a trace of a clock that was that far ahead.
 */
export function isFromWrongClock({ atMs, scheduledMs, lastIdMs, nowMs }: RecurrenceTimes): boolean {
  return [scheduledMs, lastIdMs].some(
    (traceMs) => traceMs > nowMs + aheadMsMax && atMs > traceMs - aheadMsMax,
  )
}
