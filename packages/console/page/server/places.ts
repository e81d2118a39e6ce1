/** The console sorts events by their time, and then by their id. A place is such a pair of a time and an id. */
import { textOfPeriodEvent } from '@goethe/core/internal/arguments'
import { timeOfId } from './ids.js'

/** A position in that order, such as that of an event. */
export interface Place {
  readonly id: string
  readonly time: string
}

/** With this as `since`, a read has all events, in the order of time. */
export const beginOfTime = '0001-01-01'

export function comparePlaces(one: Place, other: Place): number {
  if (one.time !== other.time) return one.time < other.time ? -1 : 1
  return Number(BigInt(one.id) - BigInt(other.id))
}

/** The place right after an event. */
export function placeAfter({ id, time }: Place): Place {
  return { id: String(BigInt(id) + 1n), time }
}

/** The `from` with which a read by time has the events from a place on, or those before it. */
export function startAt({ id, time }: Place, isForwards: boolean): string {
  const behind = BigInt(id) - (isForwards && id !== '0' ? 1n : 0n)
  const text = textOfPeriodEvent({ id: behind, time: new Date(time) })
  return `${isForwards ? 'after' : 'before'}:${text}`
}

/** The arrival time of an event whose own time differs from it; undefined for all others. */
export function receiptOf({ id, time }: Place): string | undefined {
  const received = timeOfId(id)
  return received === time ? undefined : received
}
