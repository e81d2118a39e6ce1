import type { AbortSignalLike } from './abort-signal.js'
import type { EventQuery } from './read-api.js'

export interface RetryNowOptions {
  /** Retries only the jobs whose events match. Default: all. */
  match?: EventQuery | undefined
  /** Retries only the job whose event has this id, as `describeConsumer` lists it. Default: all. */
  id?: bigint | undefined
  /** Stops the operation with GOETHE_ABORTED. Some jobs may be due by then. */
  signal?: AbortSignalLike | undefined
}

export interface RetryNowResult {
  /** Number of jobs whose delay this call has ended. */
  count: number
}
