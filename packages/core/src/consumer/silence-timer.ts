/**
 * A process that was blocked runs its timers before it reads its sockets. So a timer that fires late does not prove that
 * a worker in another process was silent.
 */
import { type Clock, elapsedMsOf } from '../clock.js'
import { lateTimerMs, stallGraceMs } from '../tuning.js'

/** How much longer to wait for a worker, if the timer of its timeout fires this late. */
export function graceMsOf(lateMs: number, timeoutMs: number): number {
  return lateMs < lateTimerMs ? 0 : Math.min(timeoutMs, stallGraceMs)
}

/** Like `clock.setTimer`, with one grace period. */
export function setSilenceTimer(
  clock: Clock,
  onSilence: () => void,
  timeoutMs: number,
  kind?: 'background',
): () => void {
  const elapsedMs = elapsedMsOf(clock)
  const dueMs = elapsedMs() + timeoutMs
  const onDue = (): void => {
    const graceMs = graceMsOf(elapsedMs() - dueMs, timeoutMs)
    if (graceMs === 0) onSilence()
    else cancel = clock.setTimer(onSilence, graceMs, kind)
  }
  let cancel = clock.setTimer(onDue, timeoutMs, kind)
  return () => cancel()
}
