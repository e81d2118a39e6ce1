/** Proposes values of --time-format for a date that was refused. Only the user can choose among them. */
import { timeOfParts } from '@goethe/core/internal/text'
import { InputError } from '../input-error.js'
import { type Digits, digitsOf, otherCountsOf, timeOfCount, unixCountOf } from './number-times.js'
import {
  TimeFormat,
  type WrittenDate,
  monthPattern,
  offsetPattern,
  weekdayPattern,
} from './time-format.js'
import { zoneNameInFormat, zonesNeededFor } from './zone-names.js'

/** The usual orders of a date's numbers. Further numbers are the time of day. */
const orders = ['dmyHMS', 'mdyHMS', 'ymdHMS', 'my']

/** The usual dates without separators. */
const compactDates = ['%Y%m%d', '%d%m%Y', '%m%d%Y', '%y%m%d', '%d%m%y', '%m%d%y', '%Y%m']
const compactTimes = ['%Y%m%d%H%M', '%Y%m%d%H%M%S']

/** By their number of digits, the dates that are also UNIX times of the last century. */
const shortDates = ['%y%m%d', '%d%m%y', '%m%d%y']
const numberLikeFormats: Readonly<Record<number, readonly string[]>> = {
  6: shortDates,
  7: ['%Y%j'],
  12: shortDates.map((day) => `${day}%H%M%S`),
  15: shortDates.map((day) => `${day}%H%M%S%f`),
}

const clock = /(?<!\d)\d\d?:\d\d?(:\d\d?(?:([.,:])\d+)?)?(?:( ?)[ap]m\b)?/i
const offset = new RegExp(String.raw`(?<=%[MSfp] ?\(?)(?:${offsetPattern})(?=[ \])]|$)`)

/** Other words may be the names of months in another language, which a format must not take as fixed text. */
const understood = /^(?:%\w|[ ,./:_T[\]年月日時时分秒년월일-]|\b(?:at|Uhr|UTC|GMT)\b|\(%[Zz]\))+$/

/** Returns the options that fit a date, each with its meaning. Returns undefined if it finds none. */
export function formatsAdvice(date: string, hasZone: boolean): string | undefined {
  if (date.length > 80 || date.includes('%')) return undefined
  const choices = [...new Set(candidatesFor(date))].flatMap((format) => {
    const parts = understood.test(format) ? partsOf(date, format) : undefined
    if (parts === undefined) return []
    const { year, month, day, zoneName } = parts
    const first = { d: 'day', y: 'year' }[/%([dmby])/i.exec(format)![1]!.toLowerCase()] ?? 'month'
    const meaning = `${dayInWords(Date.UTC(year, month - 1, day))} (${first} first)`
    const zones = hasZone || zoneName === undefined ? [] : zonesNeededFor(zoneName)
    if (zones.length === 0) return [`--time-format '${format}' if it means ${meaning}`]
    return zones.map(
      (zone) => `--time-format '${format}' --time-zone ${zone} if it means ${meaning} there`,
    )
  })
  const digits = digitsOf(date)
  if (digits !== undefined && (digits.whole.length > 8 || hasOtherReading(digits)))
    choices.push(...countsAdvice(digits))
  return choices.length === 0 ? undefined : choices.join(', or ')
}

/** Whether a number is as likely to be a date without separators, or another count, as a UNIX time. */
export function hasOtherReading(digits: Digits): boolean {
  // A *count* is a number of units since some epoch. These are the counts other than UNIX time that fit the digits.
  if (digits.whole.length === 18) return otherCountsOf(digits).length > 0
  const { whole, fraction } = digits
  if (whole.length < 12 && fraction !== '') return false
  return numberLikeFormats[whole.length]?.some((format) => partsOf(whole, format)) ?? false
}

function countsAdvice(digits: Digits): string[] {
  return [...otherCountsOf(digits), unixCountOf(digits)].flatMap((count) => {
    const timeMs = Number(timeOfCount(digits, count) / 1_000_000n)
    if (timeMs >= Date.UTC(2100, 0)) return []
    return [`--time-format '${count.name}' if it means ${dayInWords(timeMs)}`]
  })
}

function candidatesFor(date: string): string[] {
  const outline = date
    .replaceAll(/\s+/g, ' ')
    .replace(wordOf(weekdayPattern), (name) => (name.length === 3 ? '%a' : '%A'))
    .replace(wordOf(monthPattern), (name) => (name.length === 3 ? '%b' : '%B'))
    .replace(clock, formatOfClock)
    .replace(offset, '%z')
    .replace(zoneNameInFormat, '%Z')
  if (/\d{6}/.test(outline)) {
    const numberLike = numberLikeFormats[/\d+/.exec(outline)![0].length] ?? []
    const withMilliseconds = /\d{17}/.test(outline) ? ['%Y%m%d%H%M%S%f'] : []
    return [...compactDates, ...compactTimes, ...withMilliseconds, ...numberLike].map((format) =>
      outline
        .replace(/\d+/, format)
        .replace(/\d{6}/, '%H%M%S')
        .replace(/\d{4}/, '%H%M')
        .replace(/(?<=%S\.)\d+/, '%f'),
    )
  }
  return orders.map((order) => {
    const letters = Array.from(/%b/i.test(outline) ? order.replace('m', '') : order)
    return outline.replaceAll(/\d+/g, (digits) => {
      const letter = letters.shift() ?? '?'
      return letter === 'y' && digits.length === 4 ? '%Y' : `%${letter}`
    })
  })
}

function wordOf(pattern: string): RegExp {
  return new RegExp(String.raw`(?<!\p{L})(?:${pattern})(?!\p{L})`, 'iu')
}

function formatOfClock(_: string, seconds?: string, point?: string, beforeHalf?: string): string {
  const rest = `:%M${seconds === undefined ? '' : ':%S'}${point === undefined ? '' : `${point}%f`}`
  return beforeHalf === undefined ? `%H${rest}` : `%I${rest}${beforeHalf}%p`
}

/** Returns undefined unless the format fits the date. */
function partsOf(date: string, format: string): WrittenDate | undefined {
  try {
    const parts = new TimeFormat(format).partsOf(date)
    if (parts === undefined || parts.year < 1600 || parts.year > 2554) return undefined
    return 'value' in timeOfParts(parts) ? parts : undefined
  } catch (error) {
    if (error instanceof InputError) return undefined
    throw error
  }
}

/** Returns a day such as `4 March 2024`. */
function dayInWords(timeMs: number): string {
  return new Date(timeMs).toLocaleDateString('en-GB', { dateStyle: 'long', timeZone: 'UTC' })
}
