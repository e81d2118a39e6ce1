import { isError } from '@goethe/core/internal/support'
import { emitWarning } from '@goethe/core/internal/warnings'

/**
 * Tells of failed work for which no caller waits. It is a warning and no `error` of the log, because the store
 * goes on, and because a store may have no log above it.
 */
export function warnOfFailure(work: string, directory: string, error: unknown): void {
  const reason = isError(error) ? error.message : String(error)
  emitWarning(
    'GOETHE_UPKEEP_FAILED',
    `The store in ${directory} could not ${work}, and will try again: ${reason}`,
  )
}
