/**
 * Sort keys for the order of time, in which events sort by their millisecond, and then by their id.
 *
 * An event is *in order* if its time is the millisecond of its id, so that the id alone gives its sort key. An event
 * that is *out of order* carries its time in a hidden tag.
 */
import type { LogEvent } from '../api/log-event.js'
import { nanosecondsPerMs } from '../clock.js'
import { carriedMs } from '../format/time-tags.js'
import { futureTimeMsMax, earliestTimeMs } from '../limits.js'

/** A *place* is such a sort key: the millisecond, and below it 64 bits for the id. It is negative before 1970. */
export type Place = bigint

/** The ids or places with `low <= x < high`. */
export interface Span {
  readonly low: bigint
  readonly high: bigint
}

/** No event's time is further ahead of its id. */
export const aheadNsMax: bigint = BigInt(futureTimeMsMax + 1) * nanosecondsPerMs

export const placeAt = (ms: number | bigint, id: bigint): Place => (BigInt(ms) << 64n) | id
export const idOfPlace = (place: Place): bigint => BigInt.asUintN(64, place)
export const msOfPlace = (place: Place): number => Number(place >> 64n)

/** Before all events. */
export const beginOfTime: Place = placeAt(earliestTimeMs, 0n)

/** After all events. */
export const endOfTime: Place = placeAt(2 ** 43, 0n)

/** The place of an event that is in order. */
export const placeOfId = (id: bigint): Place => placeAt(id / nanosecondsPerMs, id)

export function placeOf({ id, attributes }: LogEvent): Place {
  return placeAt(carriedMs(attributes) ?? id / nanosecondsPerMs, id)
}

/** The first place at or after a time in nanoseconds. */
export function placeOfTime(time: bigint): Place {
  // Only an id divides a millisecond. Before 1970, the division rounds up.
  const isWhole = time < 0n || time % nanosecondsPerMs === 0n
  return lower(isWhole ? placeAt(time / nanosecondsPerMs, 0n) : placeOfId(time), endOfTime)
}

/** The lowest id that an event in order can have at or after a place. */
export function firstIdAt(place: Place): bigint {
  if (place < 0n) return 0n
  const first = (place >> 64n) * nanosecondsPerMs
  return lower(higher(idOfPlace(place), first), first + nanosecondsPerMs)
}

export const lower = (one: bigint, other: bigint): bigint => (one < other ? one : other)
export const higher = (one: bigint, other: bigint): bigint => (one > other ? one : other)

/**
 * Compares places in the direction of a read, so that the same code serves forwards and backwards. A *bound* lies
 * between two places, as the ends of a `Span` do, and is written as the higher of the two.
 */
export class Direction {
  readonly reverse: boolean

  constructor(reverse: boolean) {
    this.reverse = reverse
  }

  precedes(one: Place, other: Place): boolean {
    return this.reverse ? one > other : one < other
  }

  nearer(one: Place, other: Place): Place {
    return this.precedes(one, other) ? one : other
  }

  /** The bound right before a place. */
  before(place: Place): Place {
    return this.reverse ? place + 1n : place
  }

  /** The bound right after a place. */
  behind(place: Place): Place {
    return this.reverse ? place : place + 1n
  }

  /** Whether the read meets a place before it gets to a bound. */
  isWithin(place: Place, bound: Place): boolean {
    return this.reverse ? place >= bound : place < bound
  }

  between(start: Place, end: Place): Span {
    return this.reverse ? { low: end, high: start } : { low: start, high: end }
  }
}
