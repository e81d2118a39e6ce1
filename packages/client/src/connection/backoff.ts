import type { GoetheError } from '@goethe/core'
import { backoffMs as boundedBackoffMs } from '@goethe/core/internal/support'

/** The delay before the next retry, if the server has not named one. */
export function backoffMs(failures: number, random: () => number): number {
  return boundedBackoffMs(failures, random, maxMs)
}

/** The delay before the next retry after this error. */
export function retryDelayMs(
  { code, details }: GoetheError,
  failures: number,
  random: () => number,
): number {
  if (details.retryDelayMs !== undefined) return details.retryDelayMs
  const delayMs = backoffMs(failures, random)
  // A server with this answer works and will soon know the new leader, so a long delay would only
  // lose time.
  return code === 'GOETHE_NOT_LEADER' ? Math.min(delayMs, leaderMaxMs) : delayMs
}

const maxMs = 2000
const leaderMaxMs = 200
