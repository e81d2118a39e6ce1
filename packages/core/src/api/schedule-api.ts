import type { ConsistencyOptions } from './read-api.js'

export interface ScheduledOptions extends ConsistencyOptions {
  /** Only the event with this key; needs a single topic. Default: all. */
  key?: string | undefined
  /** The `position` of the last event of the previous page. Default: from the first. */
  after?: string | undefined
  /** At most this many events, 1 to 10,000. A page of large events has fewer. Default: 1,000. */
  limit?: number | undefined
}
