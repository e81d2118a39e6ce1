/**
 * The code has a time as UNIX nanoseconds in a bigint, which is negative before 1970. An id is a time too, but never a
 * negative one. So an event from before 1970 never has its time in its id, and only a search by time finds it.
 */
import { dateOf, nanosecondsPerMs } from '../clock.js'
import { earliestTimeMs } from '../limits.js'
import { plainIdMin } from './id-unit.js'

/** Higher than every id. */
export const beyondAllIds: bigint = 2n ** 64n - 1n

/** No event has an earlier time. */
export const timeMin: bigint = BigInt(earliestTimeMs) * nanosecondsPerMs

/** Limits the time of a search to just beyond the times that events can have. */
export function nearestTime(time: bigint): bigint {
  if (time < timeMin) return timeMin - nanosecondsPerMs
  return time < beyondAllIds ? time : beyondAllIds - 1n
}

/** Where a time lies among the ids. No event has the id 0. */
export function idOfTime(time: bigint): bigint {
  return time < 0n ? 0n : time
}

/** A time in a form that the methods of a log take. They refuse a negative bigint wherever it could mean an id. */
export function timeArgument(time: bigint): bigint | Date {
  return time < 0n ? dateOf(time) : time
}

/** The same for `append`, which also refuses a bigint in the first weeks of 1970, because it may have the wrong unit. */
export function eventTimeArgument(time: bigint): bigint | Date {
  return time < plainIdMin ? dateOf(time) : time
}
