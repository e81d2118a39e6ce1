import { emitWarning } from '@goethe/core/internal/warnings'

/** Reports a problem that belongs to no call. */
export function warn(message: string): void {
  emitWarning('GOETHE_SHARED_LOG', message)
}
