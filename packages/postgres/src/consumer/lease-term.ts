import { GoetheError } from '@goethe/core/engine'
import type { LogContext } from '../context.js'

/** A point in time, by the elapsed time of the log's clock and by `performance.now()`. */
export interface Moment {
  readonly logMs: number
  readonly realMs: number
}

/** The worker, as far as it measures leases. */
export interface LeaseClocks {
  readonly context: Pick<LogContext, 'clock' | 'database'>
  readonly timeoutMs: number
  now(): Moment
}

/**
 * Calls `onLapse` once another worker may have got the event. `renewedAt` tells when the worker sent the last request
 * for the lease that the log has confirmed. Returns a function that ends the watch.
 *
 * The time must be over on both clocks, because a test may turn the log's clock faster than the database can answer.
 */
export function watchLease(
  worker: LeaseClocks,
  renewedAt: () => Moment,
  onLapse: (error: GoetheError) => void,
): () => void {
  const { context, timeoutMs } = worker
  let cancel: (() => void) | undefined
  const check = (): void => {
    const [since, now] = [renewedAt(), worker.now()]
    const realLeftMs = since.realMs + timeoutMs - now.realMs
    const logLeftMs = since.logMs + timeoutMs - now.logMs
    if (realLeftMs > 0)
      cancel = context.database.realClock.setTimer(check, realLeftMs, 'background')
    else if (logLeftMs > 0) cancel = context.clock.setTimer(check, logLeftMs, 'background')
    else onLapse(lapsedError(timeoutMs))
  }
  check()
  return () => cancel?.()
}

function lapsedError(timeoutMs: number): GoetheError {
  return new GoetheError(
    'GOETHE_DELIVERY_EXPIRED',
    `PostgreSQL has confirmed no extension of the delivery within ${timeoutMs} ms, so another worker may get its event`,
  )
}
