/**
 * Durations as people and programs write them, to the nearest millisecond:
 *
 *     500ms, 30s, 5min, 1.5h, 7d, 2w     also 5m for minutes, and words: 5 minutes, 7 days
 *     1h30m, 1h 30m, 1 hour 30 minutes   several units, the longest first
 *     PT5M, P30D, P1DT12H                ISO 8601
 *
 * Months and years are refused: they differ in length.
 */
import { timesUnit } from './decimal.js'
import type { ParsedText } from './parsed-text.js'

/** The units in which durations are written, in milliseconds. */
export const durationUnitsMs = {
  ms: 1,
  s: 1000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
  w: 604_800_000,
} as const

/** Names of the units, with their milliseconds. The words may also have a plural s. */
const unitNamesMs = new Map<string, number>([
  ...Object.entries(durationUnitsMs),
  ['min', durationUnitsMs.m],
  ['millisecond', durationUnitsMs.ms],
  ['second', durationUnitsMs.s],
  ['minute', durationUnitsMs.m],
  ['hour', durationUnitsMs.h],
  ['day', durationUnitsMs.d],
  ['week', durationUnitsMs.w],
])

/** Units of varying length, with their average number of days. */
const calendarUnitDays = new Map([
  ['mo', 365.25 / 12],
  ['month', 365.25 / 12],
  ['y', 365.25],
  ['year', 365.25],
])

/** Expected form, for a text that is not a duration at all. */
export const aDuration = 'a number with a unit, such as 500ms, 30s, 5min, 1h30m, 7d or 2w'

/** Parses a duration into milliseconds. */
export function durationOfText(text: string): ParsedText<number> {
  const duration = longDurationOfText(text)
  if ('expected' in duration) return duration
  const ms = Number(duration.value)
  return Number.isSafeInteger(ms)
    ? { value: ms }
    : { expected: 'a duration of at most 285,000 years' }
}

/** Parses a duration of any length into milliseconds. */
export function longDurationOfText(text: string): ParsedText<bigint> {
  const parts = partsOf(text)
  if (parts === undefined) return { expected: aDuration }
  let ms = 0n
  let unitBefore = Infinity
  for (const [index, { count, unit }] of parts.entries()) {
    if (calendarUnitDays.has(unit)) {
      const expected = `days such as ${daysOf(count, unit)}: months and years differ in length`
      return { expected }
    }
    const unitMs = unitNamesMs.get(unit)
    // `30m1h` and `1.5h30m` are more likely mistakes than durations.
    const isSlip = count.includes('.') && index < parts.length - 1
    if (unitMs === undefined || unitMs >= unitBefore || isSlip) return { expected: aDuration }
    unitBefore = unitMs
    ms += timesUnit(count, unitMs)
  }
  if (ms === 0n && /[1-9]/.test(text)) return { expected: 'a duration of a millisecond or more' }
  return { value: ms }
}

/**
 * Parses a duration that decides which events are removed. Rejects `6m` alone, which may mean
 * months.
 */
export function ageOfText(text: string): ParsedText<number> {
  const expected = monthsOrMinutes(text)
  return expected === undefined ? durationOfText(text) : { expected }
}

/**
 * The two meanings of a text like `6m`, in an unambiguous form; undefined if the text has one
 * meaning.
 */
export function monthsOrMinutes(text: string): string | undefined {
  const [, ago, count] = /^((?:now)?-)?([\d.]+) ?m$/i.exec(text) ?? []
  if (count === undefined) return undefined
  const minutes = `${ago ?? ''}${count}min`
  return `${minutes} where it is minutes, or ${ago ?? ''}${daysOf(count, 'month')} where it is months`
}

/** Formats milliseconds exactly, in the largest unit that gives a whole number: `90m`, `5s`. */
export function textOfDuration(ms: number): string {
  for (const unit of ['d', 'h', 'm', 's'] as const) {
    const unitMs = durationUnitsMs[unit]
    if (ms >= unitMs && ms % unitMs === 0) return `${ms / unitMs}${unit}`
  }
  return `${ms}ms`
}

/** The approximate number of days in a number of months or years. */
function daysOf(count: string, unit: string): string {
  return `${Math.ceil(Number(count) * calendarUnitDays.get(unit)!)}d`
}

interface Part {
  count: string
  unit: string
}

/** Splits a text into numbers and units; undefined if the text has anything else. */
function partsOf(text: string): Part[] | undefined {
  const iso = /^P((?:[\d.]+[YMWD])*)(?:T((?:[\d.]+[HMS])+))?$/.exec(text)
  const written =
    iso === null
      ? text
      : `${(iso[1] ?? '').replace('M', 'mo').toLowerCase()}${(iso[2] ?? '').toLowerCase()}`
  if (!/^(\d{1,12}(\.\d{1,12})? ?[a-z]+ ?){1,6}$/.test(written) || written.endsWith(' '))
    return undefined
  return [...written.matchAll(/([\d.]+) ?([a-z]+)/g)].map(([, count = '', unit = '']) => {
    return { count, unit: unit.length > 2 && unit !== 'min' ? unit.replace(/s$/, '') : unit }
  })
}
