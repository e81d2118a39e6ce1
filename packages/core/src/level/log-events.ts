import type { Receipt } from '../contract/api/append-api.js'
import type { SharedEventMap } from '../contract/api/shared-events.js'
import type { Commit } from './append/committer.js'
import type { GoetheError } from '../contract/errors.js'

/** The events that an EventLog emits. It is a type alias because typed-emitter needs an index signature. */
export type LogEventMap = SharedEventMap & {
  /** Events were appended and can be read. */
  append: (receipt: Receipt) => void
  /** A group of appends was written. */
  commit: (commit: Commit) => void
  /**
   * The clock is behind the log's last id by more than `clockBehindMs`. New ids continue after the
   * last id and do not follow the clock.
   */
  clock: (clock: { behindMs: number }) => void
  /**
   * The clock jumped ahead, by `clockAheadMs` more than the time that has passed. For a day,
   * retention by age does not follow it and keeps events that are too old by this clock.
   * `enforceRetention()` confirms the clock.
   */
  retentionHeld: (clock: { clockAheadMs: number }) => void
  /**
   * A consumer gets no new events for now, because its workers have too many unacknowledged events (`held`,
   * 10,000 at most), or too many events wait for a retry or for an earlier event with the same `orderBy` value
   * (`retries`, 100,000 at most).
   */
  consumerFull: (full: { topic: string; consumer: string; held: number; retries: number }) => void
  /** The log takes no more appends, or a background task such as retention failed. */
  error: (error: GoetheError) => void
}
