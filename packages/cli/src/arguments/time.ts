import type { LogEvent } from '@goethe/core'
import { dateOf, nanoseconds } from '@goethe/core/internal/basics'

/** Formats a date in ISO 8601, and leaves out milliseconds that are zero. */
export function formatTime(date: Date): string {
  return date.toISOString().replace(/\.000Z$/, 'Z')
}

/** The time of an event in nanoseconds. Its id has them, unless the event arrived out of order. */
export function exactTimeOf({ id, time }: LogEvent): bigint {
  return dateOf(id).getTime() === time.getTime() ? id : nanoseconds(time)
}
