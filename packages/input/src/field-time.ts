import { type ParsedText, calendarDatesOfDigits, timeOfText } from '@goethe/core/contract'

/**
 * Parses the time in a field of an event, and returns UNIX nanoseconds. The field holds a date, or
 * a number of seconds, milliseconds, microseconds or nanoseconds since 1970. The size of the number
 * shows the unit, without ambiguity between the years 1973 and 5138. Numbers with more digits than
 * JavaScript keeps must be passed as text or bigint.
 */
export function timeOfField(value: unknown): ParsedText<bigint> {
  const isNumber = typeof value === 'number' || typeof value === 'bigint'
  const time = isNumber || typeof value === 'string' ? timeOfFieldText(String(value)) : undefined
  if (time !== undefined && ('expected' in time || (time.value >= 0n && time.value < timeEnd))) {
    return time
  }
  return { expected: 'a date or UNIX time, from 1970 to 2554' }
}

/** One more than the highest possible id. */
const timeEnd = 2n ** 64n - 1n

function timeOfFieldText(text: string): ParsedText<bigint> {
  const [, whole, fraction = ''] = /^(\d{1,20})(?:\.(\d+))?$/.exec(text) ?? []
  if (whole === undefined) return timeOfText(text)
  const dates = fraction === '' ? calendarDatesOfDigits(whole) : []
  // 20190503 probably means a date. As a UNIX time, it would be a day in 1970.
  if (dates.length > 0) return { expected: `a date such as ${dates.join(' or ')}` }
  const size = Number(whole)
  // The decimal places that seconds, milliseconds, microseconds and nanoseconds have in
  // nanoseconds.
  const digits = size < 1e11 ? 9 : size < 1e14 ? 6 : size < 1e17 ? 3 : 0
  return { value: BigInt(whole + fraction.padEnd(digits, '0').slice(0, digits)) }
}
