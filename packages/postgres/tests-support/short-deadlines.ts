/** A test that needs a short deadline must also pass if a slow machine misses it elsewhere. */
import { isGoetheError } from '@goethe/core/internal/basics'

function isLate(error: unknown): boolean {
  return (
    isGoetheError(error, 'GOETHE_UNAVAILABLE') || isGoetheError(error, 'GOETHE_OUTCOME_UNKNOWN')
  )
}

/** Repeats a call until it meets its deadline. */
export async function untilInTime<Result>(call: () => Promise<Result>): Promise<Result> {
  for (;;) {
    try {
      return await call()
    } catch (error) {
      if (!isLate(error)) throw error
    }
  }
}

/** For an ack, which its worker sends again after the deadline. */
export function ignoreIfLate(error: unknown): void {
  if (!isLate(error)) throw error
}
