/**
 * Dates as people and programs write them, exact to the nanosecond:
 *
 *     2019-05, 2019-05-03                   the beginning of a month, of a day
 *     2019-05-03T12:30, 2019-05-03 12:30    as ISO 8601, RFC 3339 and PostgreSQL write a time
 *     2019/05/03 12:30, 2019/5/3 9:30       as Go, nginx and many spreadsheets write a time
 *     20190503T1230Z                        ISO 8601 without separators
 *     Fri, 03 May 2019 12:30:15 GMT         as mails and HTTP write a time
 *     Fri May  3 12:30:15 2019              as ctime, git and Apache's error log write a time
 *     2019-05-03T12:30+02:00[Europe/Rome]   as Temporal and Java write a time; the offset decides
 *
 * Seconds with up to nine decimal places and a time zone may follow: Z, UTC, GMT, +02, +0200 or
 * +02:00. A time without a zone is UTC, because the author of the date may not know the zone of
 * this machine.
 */
import { dayText, daysIn, isDay, monthText } from './calendar.js'
import { spellingOfNumbers } from './date-readings.js'
import type { ParsedText } from './parsed-text.js'

const months = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec']
const weekdays = ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat']

const zone = String.raw`( ?(?<zone>Z|UTC|GMT|[+-]\d\d(:?\d\d)?))`
const clock = (colon: string, hour = String.raw`\d\d`): string =>
  String.raw`(?<hour>${hour})${colon}(?<minute>\d\d)` +
  String.raw`(${colon}(?<second>\d\d)([.,](?<fraction>\d{1,9}))?)?`

/** RFC 9557 adds the names of a zone and of a calendar in brackets. */
const suffixes = String.raw`(\[!?[\w/+:=-]+\]){0,2}`

const patterns = [
  String.raw`(?<year>\d{4})-(?<month>\d\d)(-(?<day>\d\d)([T ]${clock(':')}(${zone}${suffixes})?)?)?`,
  String.raw`(?<year>\d{4})/(?<month>\d\d?)/(?<day>\d\d?)([T ]${clock(':', String.raw`\d\d?`)}${zone}?)?`,
  String.raw`(?<year>\d{4})(?<month>\d\d)(?<day>\d\d)T${clock('')}${zone}?`,
  `((?<weekday>${weekdays.join('|')}), )?` +
    String.raw`(?<day>\d\d?) (?<month>${months.join('|')}) (?<year>\d{4}) ${clock(':')}${zone}`,
  `(?<weekday>${weekdays.join('|')}) (?<month>${months.join('|')})  ?` +
    String.raw`(?<day>\d\d?) ${clock(':')}( (?<utc>UTC|GMT)(?= \d{4}$))? (?<year>\d{4})${zone}?`,
].map((pattern) => new RegExp(`^${pattern}$`, 'i'))

/** Most programs write this form. An import has it in each row, and named groups take several times as long. */
const usualPattern = /^\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?:\.(\d{1,9}))?(Z|[+-]\d\d(?::\d\d)?)?$/

const fourCenturiesMs = 146_097 * 86_400_000

/** UNIX nanoseconds of a date; they are negative before 1970. */
export function timeOfText(text: string): ParsedText<bigint> {
  const parts = datePartsOf(text)
  if (parts !== undefined) return timeOfParts(parts)
  return { expected: spellingOfNumbers(text) ?? 'a date such as 2026-01-31 or 2026-01-31T12:00Z' }
}

/** Checks that a date exists, and returns its UNIX nanoseconds. A date without an offset counts as UTC. */
export function timeOfParts(parts: DateParts): ParsedText<bigint> {
  const mistake = mistakeInParts(parts)
  if (mistake !== undefined) return { expected: mistake }
  const { year, month, day, hour, minute, second, offsetMinutes = 0 } = parts
  // `Date.UTC` reads years below 100 as years of the 20th century. The calendar repeats after 400 years.
  const laterMs = Date.UTC(year + 400, month - 1, day, hour, minute - offsetMinutes, second)
  return { value: BigInt(laterMs - fourCenturiesMs) * 1_000_000n + parts.nanoseconds }
}

/** Describes the valid form of a text that looks like a date but is invalid. */
export function mistakeInDate(text: string): string | undefined {
  const parts = datePartsOf(text)
  return parts === undefined ? spellingOfNumbers(text) : mistakeInParts(parts)
}

function mistakeInParts(parts: DateParts): string | undefined {
  const { year, month, hour, minute, second, weekday } = parts
  if (month < 1 || month > 12) return 'a date with a month from 01 to 12, such as 2026-01-31'
  if (!isDay(parts)) {
    return `a day that exists: ${monthText(year, month)} has ${daysIn(year, month)} days`
  }
  if (hour > 23 || minute > 59 || second > 59) return 'a time from 00:00:00 to 23:59:59'
  if (Math.abs(parts.offsetMinutes ?? 0) >= 24 * 60)
    return 'a time whose zone is less than a day off UTC'
  if (weekday === undefined) return undefined
  const rightWeekday = weekdays[new Date(`${dayText(parts)}T00:00Z`).getUTCDay()]!
  if (weekday === rightWeekday) return undefined
  return `a date with its own day of the week: ${dayText(parts)} is a ${rightWeekday}`
}

export interface DateParts {
  year: number
  month: number
  day: number
  hour: number
  minute: number
  second: number
  nanoseconds: bigint
  /** Undefined if the date names no zone. */
  offsetMinutes: number | undefined
  weekday: string | undefined
}

/** Splits a date into its parts, without checking that the date exists. */
export function datePartsOf(text: string): DateParts | undefined {
  const usual = usualPattern.exec(text)
  if (usual !== null) return usualPartsOf(text, usual[1], usual[2])
  let groups: Record<string, string> | undefined
  for (const pattern of patterns) groups ??= pattern.exec(text)?.groups
  if (groups === undefined) return undefined
  const written: Record<string, string | undefined> = groups
  const number = (name: string): number => Number(written[name] ?? 0)
  const zoneName = written['zone'] ?? written['utc']
  return {
    year: number('year'),
    month: months.indexOf(written['month']!.toLowerCase()) + 1 || number('month'),
    day: written['day'] === undefined ? 1 : number('day'),
    hour: number('hour'),
    minute: number('minute'),
    second: number('second'),
    nanoseconds: BigInt((written['fraction'] ?? '').padEnd(9, '0')),
    offsetMinutes: zoneName === undefined ? undefined : offsetMinutesOf(zoneName),
    weekday: written['weekday']?.toLowerCase(),
  }
}

function usualPartsOf(
  text: string,
  fraction: string | undefined,
  zoneName: string | undefined,
): DateParts {
  return {
    year: 100 * twoDigitsAt(text, 0) + twoDigitsAt(text, 2),
    month: twoDigitsAt(text, 5),
    day: twoDigitsAt(text, 8),
    hour: twoDigitsAt(text, 11),
    minute: twoDigitsAt(text, 14),
    second: twoDigitsAt(text, 17),
    nanoseconds: fraction ? BigInt(Number(fraction) * 10 ** (9 - fraction.length)) : 0n,
    offsetMinutes: zoneName === undefined ? undefined : offsetMinutesOf(zoneName),
    weekday: undefined,
  }
}

function twoDigitsAt(text: string, at: number): number {
  return 10 * (text.charCodeAt(at) - 0x30) + text.charCodeAt(at + 1) - 0x30
}

/** The offset of a time zone from UTC. */
export function offsetMinutesOf(name: string): number {
  if (name === 'Z') return 0
  const [, sign, hours = 0, minutes = 0] = /^([+-])(\d\d):?(\d\d)?$/.exec(name) ?? []
  const offset = Number(hours) * 60 + Number(minutes)
  return sign === '-' ? -offset : offset
}
