/** Days of the calendar. */
export interface Day {
  readonly year: number
  readonly month: number
  readonly day: number
}

/** True if the calendar has this day. */
export function isDay({ year, month, day }: Day): boolean {
  return month >= 1 && month <= 12 && day >= 1 && day <= daysIn(year, month)
}

/** Number of days in a month. */
export function daysIn(year: number, month: number): number {
  if (month === 2) return (year % 4 === 0 && year % 100 !== 0) || year % 400 === 0 ? 29 : 28
  return [4, 6, 9, 11].includes(month) ? 30 : 31
}

/** A day as ISO 8601 writes it: `2019-05-03`. */
export function dayText({ year, month, day }: Day): string {
  return `${monthText(year, month)}-${twoDigits(day)}`
}

/** A month as ISO 8601 writes it: `2019-05`. */
export function monthText(year: number, month: number): string {
  return `${String(year).padStart(4, '0')}-${twoDigits(month)}`
}

function twoDigits(number: number): string {
  return String(number).padStart(2, '0')
}
