/**
 * A timer for the timeouts of workers that does not fire only because this process has stalled. A blocked process hears
 * no worker, and afterwards runs its timers before it reads its sockets. So the timeout passes in steps, and a stall of
 * any length costs one step.
 */
import type { Clock } from '../clock.js'
import { silenceSteps } from '../tuning.js'

export function silenceStepMs(timeoutMs: number): number {
  return Math.ceil(timeoutMs / silenceSteps)
}

/** Like `clock.setTimer`, in such steps. */
export function setSilenceTimer(
  clock: Clock,
  onSilence: () => void,
  timeoutMs: number,
  kind?: 'background',
): () => void {
  let leftMs = timeoutMs
  let cancel: () => void
  const step = (): void => {
    const ms = Math.min(leftMs, silenceStepMs(timeoutMs))
    leftMs -= ms
    cancel = clock.setTimer(leftMs === 0 ? onSilence : step, ms, kind)
  }
  step()
  return () => cancel()
}
