import { backoffMs } from '../support/backoff.js'

/** Settings for the delay of retries. */
export interface RetryDelays {
  /**
   * Longest delay before the second retry; the first one comes at once. 0: all retries come at
   * once.
   */
  retryDelayMs: number
  /** Longest delay before any retry. */
  retryDelayMsMax: number
  /** Starts the delays with the first retry instead of the second. */
  delayFirstRetry?: boolean
}

/**
 * The delay after an attempt: none after the first one, then up to `retryDelayMs`, then twice as
 * much each time. The jitter depends on the sequence, so that events that failed together are
 * spread evenly.
 */
export function retryDelayMs(
  sequence: number,
  attempt: number,
  { retryDelayMs: firstMs, retryDelayMsMax: maxMs, delayFirstRetry }: RetryDelays,
): number {
  const doublings = attempt - (delayFirstRetry ? 1 : 2)
  if (doublings < 0 || firstMs === 0) return 0
  const jitter = (((sequence + attempt) % 2 ** 20) * goldenRatio) % 1
  return backoffMs(doublings, () => jitter, maxMs, firstMs)
}

/**
 * The delay after an attempt that a close has ended. A loop that throws and starts again must not use up its attempts
 * faster than one that calls `nack`. One close is no sign of that, and endless attempts need no protection.
 */
export function delayAfterCloseMs(
  sequence: number,
  attempt: number,
  options: RetryDelays & { maxAttempts: number },
): number {
  if (attempt < 2 || options.maxAttempts === Infinity) return 0
  return retryDelayMs(sequence, attempt, options)
}

/**
 * Multiples of the golden ratio modulo 1 are spread evenly between 0 and 1, however many there are.
 */
const goldenRatio = 0.618033988749895
