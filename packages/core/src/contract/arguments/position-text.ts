/**
 * Positions as people write them, on a command line and in a URL:
 *
 *     position    start | end | seq:SEQUENCE | after:ID | cursor:CONSUMER | instant | SEQUENCE
 *     instant     ID | DATE | now | -DURATION | now-DURATION
 *     ID          17 to 20 digits: nanoseconds since 1970
 *     SEQUENCE    1 to 9 digits that cannot be meant as a date; any number after `seq:`
 *     DATE        as in `date-text.ts`
 *     DURATION    as in `duration-text.ts`
 */
import { calendarDatesOfDigits, datesOfDigits } from '../text/date-readings.js'
import { mistakeInDate, timeOfText } from '../text/date-text.js'
import { aDuration, longDurationOfText, monthsOrMinutes } from '../text/duration-text.js'
import type { ParsedText } from '../text/parsed-text.js'
import { type ReadStart, beyondAllIds } from './position.js'
import type { Position } from '../api/read-api.js'
import { nearestTime, timeMin } from './time-range.js'

/** A number with at least this many digits is an id (nanoseconds since 1970), not a sequence. */
const idDigitsMin = 17
/** A number with at least this many digits may also be UNIX time in seconds or milliseconds. */
const ambiguousDigitsMin = 10

const aPosition =
  'start, end, a date such as 2026-01-31T12:00Z, a time ago such as -5m, a sequence such as ' +
  'seq:42, an id, after:ID or cursor:CONSUMER'
const aTrimPosition =
  'end, a date such as 2026-01-31T12:00Z, a time ago such as -30d, a sequence such as seq:42, or an id'

/** Parses a position. Relative times count back from `now`, in UNIX nanoseconds. */
export function positionOfText(text: string, now: bigint): ParsedText<Position> {
  return parsePosition(text, now, aPosition)
}

/** `expected` names the forms that the caller accepts. */
function parsePosition(text: string, now: bigint, expected: string): ParsedText<Position> {
  if (text === 'start' || text === 'end') return { value: text }
  const [, kind, rest = ''] = /^(seq|after|cursor):(.*)$/s.exec(text) ?? []
  if (kind === 'cursor') {
    if (rest === '') return { expected: "a consumer's name after cursor:, as in cursor:billing" }
    return { value: { cursor: rest } }
  }
  if (kind === 'seq') {
    if (/^\d{1,15}$/.test(rest)) return { value: Number(rest) }
    return { expected: 'a whole number after seq:, as in seq:42' }
  }
  if (kind === 'after') {
    const id = eventIdOfText(rest)
    return 'value' in id ? { value: { after: id.value } } : id
  }
  if (/^\d+$/.test(text) && text.length < idDigitsMin) return sequenceOfText(text)
  return clampedInstant(instantOf(text, now, expected))
}

/** Parses where a read begins: a position, or `before:ID`. */
export function startOfText(text: string, now: bigint): ParsedText<ReadStart> {
  if (!text.startsWith('before:')) return positionOfText(text, now)
  const digits = text.slice('before:'.length)
  // A sequence would be an id of 1970, before which no event comes.
  if (!/^(0|\d{17,})$/.test(digits)) {
    return {
      expected:
        "before:ID with an event's id of 17 digits or more. To read backwards from a sequence or a time, " +
        "start there and set 'reverse'",
    }
  }
  const id = eventIdOfText(digits)
  return 'value' in id ? { value: { before: id.value } } : id
}

/**
 * Parses an id that a person has given. A sequence in its place would be an id of 1970, which is before all events. So
 * only 0 may have few digits.
 */
export function wholeIdOfText(digits: string): ParsedText<bigint> {
  if (digits === '0' || digits.length >= idDigitsMin) return eventIdOfText(digits)
  return { expected: `an event's id of ${idDigitsMin} digits or more, not a sequence or a time` }
}

/**
 * Parses the position before which events are removed: an id, a time, a sequence or the end. Also rejects
 * `-6m` and `190503`, which may mean months and a date, because a wrong guess would remove events.
 */
export function trimPositionOfText(text: string, now: bigint): ParsedText<bigint | number | 'end'> {
  const ago = text.includes('-') ? monthsOrMinutes(text) : undefined
  if (ago !== undefined) return { expected: ago }
  // A date without its century, such as `190503`.
  const dates = /^\d{6}$/.test(text) ? calendarDatesOfDigits(`20${text}`) : []
  if (dates.length > 0) return { expected: eitherReading(text, dates) }
  const position = parsePosition(text, now, aTrimPosition)
  if ('expected' in position) return position
  const { value } = position
  if (typeof value === 'bigint' || typeof value === 'number' || value === 'end') return { value }
  return { expected: 'a time, an id, or a sequence such as seq:42' }
}

/** Whether a position counts back from the present, as `-30d` does. */
export function isAgeText(position: unknown): position is string {
  return typeof position === 'string' && /^(?:now)?-/.test(position)
}

/** Parses a position that does not depend on a topic: an id or a time, in UNIX nanoseconds. */
export function idOrTimeOfText(text: string, now: bigint): ParsedText<bigint> {
  return clampedInstant(instantWithoutTopic(text, now))
}

/** Parses the id or time for a new event, in UNIX nanoseconds. */
export function eventTimeOfText(text: string, now: bigint): ParsedText<bigint> {
  const time = instantWithoutTopic(text, now)
  if ('expected' in time || (time.value >= timeMin && time.value < beyondAllIds)) return time
  return { expected: 'a time in the years 1 to 2554' }
}

/** Parses the id of an event in decimal digits. */
export function eventIdOfText(digits: string): ParsedText<bigint> {
  const id = /^\d{1,20}$/.test(digits) ? BigInt(digits) : undefined
  if (id !== undefined && id < beyondAllIds) return { value: id }
  return {
    expected: `an event's id, a whole number up to ${beyondAllIds - 1n}: nanoseconds since 1970`,
  }
}

function instantWithoutTopic(text: string, now: bigint): ParsedText<bigint> {
  const expected = 'a date such as 2026-01-31T12:00Z, a time ago such as -5m, or an id'
  if (!/^\d+$/.test(text) || text.length >= idDigitsMin) return instantOf(text, now, expected)
  const dates = datesOfDigits(text)
  return { expected: dates.length === 0 ? expected : `a date such as ${dates.join(' or ')}` }
}

/** Parses a sequence; rejects numbers that may mean a time. */
function sequenceOfText(digits: string): ParsedText<number> {
  const dates = datesOfDigits(digits)
  if (dates.length === 0 && digits.length < ambiguousDigitsMin) return { value: Number(digits) }
  return { expected: eitherReading(digits, dates) }
}

function eitherReading(digits: string, dates: readonly string[]): string {
  const date = dates.length === 0 ? 'a date' : dates.join(' or ')
  return `seq:${digits} where it is a sequence, or ${date} where it is a time`
}

/** Parses an id, a date or a relative time, in UNIX nanoseconds. */
function instantOf(text: string, now: bigint, expected: string): ParsedText<bigint> {
  if (/^\d+$/.test(text)) return eventIdOfText(text)
  if (text === 'now') return { value: now }
  const ago = /^(?:now)?-(.*)$/.exec(text)?.[1]
  if (ago !== undefined) {
    const duration = longDurationOfText(ago)
    if ('value' in duration) return { value: (now / 1_000_000n - duration.value) * 1_000_000n }
    return duration.expected === aDuration
      ? { expected }
      : { expected: `a time ago in ${duration.expected}` }
  }
  const time = timeOfText(text)
  if ('value' in time) return time
  return { expected: mistakeInDate(text) ?? expected }
}

function clampedInstant(instant: ParsedText<bigint>): ParsedText<bigint> {
  return 'value' in instant ? { value: nearestTime(instant.value) } : instant
}
