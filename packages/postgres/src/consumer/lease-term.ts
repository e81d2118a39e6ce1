import { GoetheError } from '@goethe/core/internal/basics'
import { setSilenceTimer, silenceStepMs } from '@goethe/core/internal/consumer'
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
 * Calls `onLapse` once another worker may have got the event. `renewedAt` is when the worker sent the last request for the
 * lease that the log has confirmed. Returns a function that ends the watch.
 *
 * The time must be over on both clocks, because a test may turn the log's clock faster than the database can answer.
 * A blocked process could neither send an extension nor read its answer. So the real time passes in steps, and
 * afterwards the database gets the chance to tell whether the lease still lasts.
 */
export function watchLease(
  worker: LeaseClocks,
  renewedAt: Moment,
  onLapse: (error: GoetheError) => void,
): () => void {
  const { context, timeoutMs } = worker
  const checkLogClock = (): void => {
    const leftMs = renewedAt.logMs + timeoutMs - worker.now().logMs
    if (leftMs > 0) cancel = context.clock.setTimer(checkLogClock, leftMs, 'background')
    else onLapse(lapsedError(timeoutMs))
  }
  const realLeftMs = Math.ceil(renewedAt.realMs + timeoutMs - worker.now().realMs)
  const waitMs = Math.max(realLeftMs, silenceStepMs(timeoutMs))
  let cancel = setSilenceTimer(context.database.realClock, checkLogClock, waitMs, 'background')
  return () => cancel()
}

function lapsedError(timeoutMs: number): GoetheError {
  return new GoetheError(
    'GOETHE_DELIVERY_EXPIRED',
    `PostgreSQL has confirmed no extension of the delivery within ${timeoutMs} ms, so another worker may get its event`,
  )
}
