import type { ReadTopics } from './read-api.js'

export interface HistoryOptions {
  /**
   * Returns the point of the event with this id. That point covers the events up to the id, but no cursors or
   * scheduled events. Default: the log's current point.
   */
  at?: bigint | undefined
  /** A point of this log or of a copy. The result tells whether the log's history includes it. */
  includes?: string | undefined
  /** Requests `removals` of these topics. The call is then linearizable, and needs permission to read them. */
  of?: ReadTopics | undefined
  /** Requests `nowMs`. Default: false. */
  now?: boolean | undefined
}

export interface HistoryResult {
  /**
   * A short, opaque string that identifies the state of the log's events, cursors and scheduled events. Store it
   * unchanged: only the log can compare points.
   */
  point: string
  /**
   * Whether the log has every change up to the point that you passed as `includes`. Undefined if you passed
   * none, or if the log cannot tell.
   */
  includes: boolean | undefined
  /**
   * With the option `of`: a string that changes whenever an event of these topics is trimmed, redacted or
   * deleted. It may also change for other reasons. Absent if the log cannot tell.
   */
  removals?: string | undefined
  /**
   * With the option `now`: the log's time in UNIX milliseconds, from which a removal should count an age. If the clock
   * jumps ahead while the log is open, this time follows only after a day.
   */
  nowMs?: number | undefined
}
