/** The waits of core in real time, because no clock of a test moves the database. */
import { inTime, pause as pauseOn } from '@goethe/core/internal/api'
import { systemClock } from '@goethe/core/internal/basics'

const clock = systemClock()

export function within<Value>(
  timeoutMs: number,
  pending: Promise<Value>,
  kind?: 'background',
): Promise<Value | undefined> {
  return inTime(clock, timeoutMs, pending, kind)
}

export function pause(delayMs: number): Promise<void> {
  return pauseOn(clock, Math.max(delayMs, 0))
}
