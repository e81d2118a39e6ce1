import type { Clock } from '@goethe/core'

/** Resolves after a time, or as soon as the signal is aborted. */
export function pause(clock: Clock, ms: number, signal: AbortSignal): Promise<void> {
  if (signal.aborted) return Promise.resolve()
  return new Promise((resolve) => {
    const end = (): void => {
      stopTimer()
      signal.removeEventListener('abort', end)
      resolve()
    }
    const stopTimer = clock.setTimer(end, ms, 'background')
    signal.addEventListener('abort', end)
  })
}
