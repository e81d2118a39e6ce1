/** Computes what due.sql needs to append an occurrence of a recurring event. */
import type { Recurrence } from '@goethe/core/internal/api'
import { timesOfOccurrence } from '@goethe/core/internal/schedule'
import type { Plan, Occurrence } from '../operations/schedule.js'
import { calendar } from './changes.js'

/** See `place_of` in due.sql. */
export function occurrenceName({ atMs, order }: Occurrence): string {
  return `${atMs} ${order}`
}

/** Throws GOETHE_FORMAT if this process does not know the time zone that another one has stored. */
export function planOf(event: Occurrence, untilMs: number): Plan {
  const recurrence = JSON.parse(event.recurrence!) as Recurrence
  const { occurrence, nextMs } = timesOfOccurrence(calendar, event, recurrence, event.atMs, untilMs)
  return { occurrence: JSON.stringify(occurrence), nextMs }
}
