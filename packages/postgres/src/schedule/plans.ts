/** Computes what due.sql needs to append an occurrence of a recurring event. */
import { type Recurrence, type WaitingName, timesOfOccurrence } from '@goethe/core/engine'
import { calendar } from './changes.js'

export interface WaitingPlace extends WaitingName {
  readonly atMs: number
  readonly order: number
  /** JSON; null if the event does not repeat. */
  readonly recurrence: string | null
}

export interface Plan {
  /** JSON for the event's metadata. */
  readonly occurrence: string
  /** Undefined after the last occurrence. */
  readonly nextMs: number | undefined
}

/** See `place_of` in due.sql. */
export function placeOf({ atMs, order }: WaitingPlace): string {
  return `${atMs} ${order}`
}

/** Throws GOETHE_FORMAT if this process does not know the time zone that another one has stored. */
export function planOf(event: WaitingPlace, untilMs: number): Plan {
  const recurrence = JSON.parse(event.recurrence!) as Recurrence
  const { occurrence, nextMs } = timesOfOccurrence(calendar, event, recurrence, event.atMs, untilMs)
  return { occurrence: JSON.stringify(occurrence), nextMs }
}
