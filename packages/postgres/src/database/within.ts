import { systemClock } from '@goethe/core/basics'

const clock = systemClock()

/** Settles as the promise does, or resolves to undefined if that takes longer than `timeoutMs`. */
export function within<Value>(
  timeoutMs: number,
  pending: Promise<Value>,
  kind?: 'background',
): Promise<Value | undefined> {
  return new Promise((resolve, reject) => {
    const cancelTimer = clock.setTimer(() => resolve(undefined), timeoutMs, kind)
    pending.finally(cancelTimer).then(resolve, reject)
  })
}

export function pause(delayMs: number): Promise<void> {
  return new Promise((resolve) => clock.setTimer(resolve, Math.max(delayMs, 0)))
}
