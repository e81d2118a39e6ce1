import { durationOfText } from '../text/duration-text.js'
import { ArgumentError } from '../errors.js'
import type { ParsedText } from '../text/parsed-text.js'

/** A duration: a whole number of minutes, hours, days or weeks, such as '15m', '1h', '1d'. */
export type Interval = `${number}${'m' | 'h' | 'd' | 'w'}`

const unitMs = { m: 60_000, h: 3_600_000, d: 86_400_000, w: 604_800_000 } as const

/** The longest interval. */
const intervalMsMax = 366 * unitMs.d

/**
 * Converts an interval to milliseconds. Throws ArgumentError if it is malformed, zero or over a
 * year.
 */
export function intervalMs(interval: Interval): number {
  const match = typeof interval === 'string' ? /^([1-9]\d{0,5})([mhdw])$/.exec(interval) : null
  const ms = match ? Number(match[1]) * unitMs[match[2] as keyof typeof unitMs] : 0
  if (ms === 0 || ms > intervalMsMax) {
    throw new ArgumentError(
      `An interval must be a whole number with m, h, d or w, such as '15m', '1h' or '1d', and at most ` +
        `a year; got ${JSON.stringify(interval)}`,
    )
  }
  return ms
}

/** Parses a duration of whole minutes in any notation, such as `PT1H`, `60min` or `1h`. */
export function intervalOfText(text: string): ParsedText<Interval> {
  const duration = durationOfText(text)
  if ('expected' in duration) return duration
  const ms = duration.value
  if (ms === 0 || ms > intervalMsMax || ms % unitMs.m !== 0) {
    return { expected: 'whole minutes, hours, days or weeks up to a year, such as 15min, 1h or 1d' }
  }
  const unit = (['w', 'd', 'h', 'm'] as const).find((one) => ms % unitMs[one] === 0)!
  return { value: `${ms / unitMs[unit]}${unit}` }
}

/** Width of the buckets of a histogram. */
export type BucketWidth = Interval | 'month' | 'year'

/** Parses an interval, `month` or `year`. */
export function bucketWidthOfText(text: string): ParsedText<BucketWidth> {
  if (text === 'month' || text === 'year') return { value: text }
  const interval = intervalOfText(text)
  return 'value' in interval ? interval : { expected: `month, year, or ${interval.expected}` }
}
