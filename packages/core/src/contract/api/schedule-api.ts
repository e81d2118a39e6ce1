import type { ConsistencyOptions } from './read-api.js'

export interface ScheduledOptions extends ConsistencyOptions {
  /** Lists only the event with this key. The call must name a single topic. Default: all. */
  key?: string | undefined
  /** The `position` of the last event of the previous page. Default: none, for the first page. */
  after?: string | undefined
  /** The page size, 1 to 10,000. A page of large events has fewer. Default: none, for the whole list. */
  limit?: number | undefined
}

/** How a scheduled event repeats: by `cron` in `timeZone`, or by `everyMs`. */
export interface Recurrence {
  readonly cron?: string | undefined
  readonly timeZone?: string | undefined
  readonly everyMs?: number | undefined
}

export type { Occurrence } from './origin-api.js'

/**
 * - `appended`: the log has appended the event.
 * - `skipped`: its `unless` has prevented that.
 * - `gone`: no event waits at that position. It was replaced, removed or run, maybe by an earlier attempt of this
 *   call.
 */
export type RunOutcome = 'appended' | 'skipped' | 'gone'
