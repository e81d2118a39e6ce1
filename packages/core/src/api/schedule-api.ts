import type { ConsistencyOptions } from './read-api.js'

export interface ScheduledOptions extends ConsistencyOptions {
  /** Only the event with this key; needs a single topic. Default: all. */
  key?: string | undefined
  /** The `position` of the last event of the previous page. Default: from the first. */
  after?: string | undefined
  /** At most this many events, 1 to 10,000. A page of large events has fewer. Default: 1,000. */
  limit?: number | undefined
}

/** When a waiting event comes again: by `cron` in `timeZone`, or by `everyMs`. */
export interface Recurrence {
  readonly cron?: string | undefined
  readonly timeZone?: string | undefined
  readonly everyMs?: number | undefined
}

/** `metadata.occurrence` of an event that a recurring schedule has appended. The times are ISO 8601, in UTC. */
export interface Occurrence {
  /** The key of the schedule. */
  readonly key: string
  /** The time that the event stands for. */
  readonly at: string
  /** After a pause, the event stands for all occurrences from `at` to this one. Otherwise it equals `at`. */
  readonly lastAt: string
}

/**
 * - `appended`: the log has appended the event.
 * - `skipped`: its `unless` has prevented that.
 * - `gone`: no event waits at that position. It was replaced, removed or run, maybe by an earlier try of this call.
 */
export type RunOutcome = 'appended' | 'skipped' | 'gone'
