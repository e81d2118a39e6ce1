import type { AbortSignalLike } from '@goethe/core'
import { onAbort } from '@goethe/core/internal/api'

/** A signal that fires with the first of several; `stop` ends the connection to them. */
export function firstAborted(signals: readonly (AbortSignalLike | undefined)[]): {
  signal: AbortSignal
  stop: () => void
} {
  const first = new AbortController()
  const listeners = signals
    .filter((signal) => signal !== undefined)
    .map((signal) => {
      const abort = (): void => {
        first.abort(signal.reason)
      }
      if (signal.aborted) abort()
      return onAbort(signal, abort)
    })
  return {
    signal: first.signal,
    stop: () => {
      for (const stopListening of listeners) stopListening()
    },
  }
}
