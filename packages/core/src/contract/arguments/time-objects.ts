/** Times that are objects, but no Date. */
import type { TemporalTime } from '../api/read-api.js'
import { dateOf, nanosecondsPerMs } from '../clock.js'
import { kindOf } from '../support/kinds.js'

/** It needs no global `Temporal`, so it also recognizes the values of a polyfill. */
export function isTemporal(value: unknown): value is TemporalTime {
  return (
    typeof value === 'object' &&
    typeof (value as TemporalTime | null)?.epochNanoseconds === 'bigint'
  )
}

/** Turns a Temporal time into a Date, or into ISO text if it has more digits. Returns any other value as it is. */
export function withoutTemporal<Other>(value: Other | TemporalTime): Other | Date | string {
  if (!isTemporal(value)) return value
  const date = dateOf(value.epochNanoseconds)
  const rest = value.epochNanoseconds % nanosecondsPerMs
  return rest > 0n ? date.toISOString().replace('Z', `${String(rest).padStart(6, '0')}Z`) : date
}

/** Ends the error for a value that is no time. It says how to convert the value, if that may stand for one. */
export function conversionHint(value: unknown): string {
  if (typeof value === 'number') return '. For a time in milliseconds, pass new Date(number)'
  if (typeof value !== 'object' || value === null) return ''
  if (kindOf(value) === 'Temporal.Duration')
    return '. Convert it to a time, as in Temporal.Now.zonedDateTimeISO().subtract(duration)'
  if ('toZonedDateTime' in value) return '. Convert it with toZonedDateTime(timeZone)'
  // Luxon has the first method. Day.js, Moment and Firestore have the second.
  const method = ['toJSDate', 'toDate'].find((name) => name in value)
  return method ? `. Convert it with ${method}()` : '. If it is a time, convert it to a Date'
}
