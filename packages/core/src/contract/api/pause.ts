import type { Clock } from '../clock.js'
import { type AbortSignalLike, onAbort } from './abort-signal.js'

/** Resolves after the delay, or when the signal fires. A `background` pause does not keep the process alive. */
export function pause(
  clock: Clock,
  delayMs: number,
  signal: AbortSignalLike,
  kind?: 'background',
): Promise<void> {
  if (signal.aborted) return Promise.resolve()
  return new Promise((resolve) => {
    const stopTimer = clock.setTimer(end, delayMs, kind)
    const stopListening = onAbort(signal, end)
    function end(): void {
      stopTimer()
      stopListening()
      resolve()
    }
  })
}
