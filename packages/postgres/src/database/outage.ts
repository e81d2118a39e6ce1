import { type GoetheError, isGoetheError } from '@goethe/core/internal/basics'

/** True if a call has reached its deadline, so that a consumer tries it again. */
export function isOutage(error: unknown): error is GoetheError {
  return (
    isGoetheError(error, 'GOETHE_UNAVAILABLE') || isGoetheError(error, 'GOETHE_OUTCOME_UNKNOWN')
  )
}
