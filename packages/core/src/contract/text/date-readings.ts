/**
 * Dates in ambiguous forms, which the parsers reject: `01/02/2024` may be a day of January or of
 * February, `20190503` a date or a sequence. The error messages list the possible meanings.
 */
import { type Day, dayText, isDay, monthText } from './calendar.js'

/** The days, in ISO 8601, that three numbers with separators may mean; none for any other text. */
export function daysOfNumbers(text: string): string[] {
  const yearFirst = /^(\d{4})[/.](\d\d?)[/.](\d\d?)(?!\d)/.exec(text)
  if (yearFirst !== null) return existing([dayOf(yearFirst[1]!, yearFirst[2]!, yearFirst[3]!)])
  const yearLast = /^(\d\d?)[/.-](\d\d?)[/.-](\d{4})(?!\d)/.exec(text)
  return yearLast === null ? [] : eitherOrder(yearLast[3]!, yearLast[1]!, yearLast[2]!)
}

/** The dates and times that a number of up to 16 digits may mean, in ISO 8601. */
export function datesOfDigits(digits: string): string[] {
  return [...calendarDatesOfDigits(digits), ...unixTimeOfDigits(digits)]
}

/** The years, months and days between 1970 and 2099 that a number may mean. */
export function calendarDatesOfDigits(digits: string): string[] {
  const part = (start: number, end: number): string => digits.slice(start, end)
  switch (digits.length) {
    case 4:
      return isRecent(digits) ? [monthText(Number(digits), 1)] : []
    case 6: {
      const month = Number(part(4, 6))
      return isRecent(part(0, 4)) && month >= 1 && month <= 12
        ? [monthText(Number(part(0, 4)), month)]
        : []
    }
    case 8: {
      if (isRecent(part(0, 4))) return existing([dayOf(part(0, 4), part(4, 6), part(6, 8))])
      return isRecent(part(4, 8)) ? eitherOrder(part(4, 8), part(0, 2), part(2, 4)) : []
    }
    case 12:
    case 14: {
      const day = isRecent(part(0, 4)) ? existing([dayOf(part(0, 4), part(4, 6), part(6, 8))]) : []
      const [hour, minute, second] = [part(8, 10), part(10, 12), part(12, 14)]
      if (Number(hour) > 23 || Number(minute) > 59 || Number(second) > 59) return []
      return day.map((text) => `${text}T${hour}:${minute}${second === '' ? '' : `:${second}`}Z`)
    }
    default:
      return []
  }
}

/** UNIX time has 10 digits in seconds, 13 in milliseconds, 16 in microseconds, since 2001. */
function unixTimeOfDigits(digits: string): string[] {
  const unitMs = { 10: 1000, 13: 1, 16: 0.001 }[digits.length]
  return unitMs === undefined || digits.startsWith('0')
    ? []
    : [new Date(Number(digits) * unitMs).toISOString()]
}

/** The days of a year that two numbers may mean: day first, and month first. */
function eitherOrder(year: string, first: string, second: string): string[] {
  return [...new Set(existing([dayOf(year, second, first), dayOf(year, first, second)]))]
}

function dayOf(year: string, month: string, day: string): Day {
  return { year: Number(year), month: Number(month), day: Number(day) }
}

function existing(days: readonly Day[]): string[] {
  return days.filter(isDay).map(dayText)
}

function isRecent(year: string): boolean {
  return /^(19[7-9]|20\d)\d$/.test(year)
}
