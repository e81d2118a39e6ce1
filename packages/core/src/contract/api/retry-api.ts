import type { AbortSignalLike } from './abort-signal.js'
import type { EventQuery, ReadTopics } from './read-api.js'

/** The part of `EventLogApi` that ends the delays of jobs. */
export interface RetryApi {
  /**
   * Makes a consumer's delayed retries and postponed jobs due now, also while no worker runs. Resolves once that is
   * stored. The jobs keep their attempts, and `orderBy`, limits and a pause still apply. The call changes no running
   * job, dead letter or scheduled event.
   *
   * @example
   * await log.setHold('orders', 'webhooks', true) // This creates the consumer.
   * const { count } = await log.retryNow('orders', 'webhooks', { match: { tags: ['merchant:4'] } })
   * console.log(count) //=> 0
   *
   * @throws ArgumentError if there is no such consumer.
   * @see {@link RetryNowOptions}
   * @see `goethe/docs/2-build/jobs.md#retry-now`
   */
  retryNow(topics: ReadTopics, consumer: string, options?: RetryNowOptions): Promise<RetryNowResult>
}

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
