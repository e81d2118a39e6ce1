import { intervalMs } from '../api/interval.js'
import type { TopicSelector } from '../api/read-api.js'
import type { HistogramOptions } from '../api/topic-api.js'
import { ArgumentError } from '../errors.js'
import { textOfDuration } from '../text/duration-text.js'
import { checkOptions } from './arguments.js'
import { type CheckedSelector, checkIdOrTime, checkSelector } from './position.js'
import type { Clock } from '../clock.js'
import { exactTime } from './exact-position.js'

const dayMs = 86_400_000
const weekMs = 7 * dayMs
/** Monday, 5 January 1970. */
const firstMondayMs = 4 * dayMs

/** The range in UNIX nanoseconds, and the function that assigns times to buckets. */
export interface HistogramRange {
  from: bigint
  to: bigint
  intervalNs: bigint
  /** The width of a bucket; for months and years, that of the longest. */
  bucketMs: number
  bucketStart(ms: number): number
}

/** Throws ArgumentError for wrong arguments of `histogram`. */
export function checkHistogram(
  topics: TopicSelector,
  options: HistogramOptions,
  indexIntervalMs: number,
): HistogramRange & { selector: CheckedSelector } {
  checkOptions(options, ['from', 'to', 'interval'])
  return {
    selector: checkSelector(topics),
    from: options.from === undefined ? 0n : checkIdOrTime('from', options.from),
    to: options.to === undefined ? 2n ** 63n : checkIdOrTime('to', options.to),
    intervalNs: BigInt(indexIntervalMs) * 1_000_000n,
    bucketStart: bucketStartOf(options.interval, indexIntervalMs),
    bucketMs: bucketMsOf(options.interval, indexIntervalMs),
  }
}

/** Parses the times that are text; `checkHistogram` takes the result. */
export function exactHistogram(options: HistogramOptions, clock: Clock): HistogramOptions {
  let exact = options
  for (const name of ['from', 'to'] as const) {
    const time = options?.[name]
    if (typeof time === 'string') exact = { ...exact, [name]: exactTime(name, time, clock) }
  }
  return exact
}

function bucketMsOf(interval: HistogramOptions['interval'], indexIntervalMs: number): number {
  if (interval === 'month') return 31 * dayMs
  if (interval === 'year') return 366 * dayMs
  return interval === undefined ? indexIntervalMs : intervalMs(interval)
}

/**
 * Returns a function that finds the start of a time's bucket. Throws ArgumentError if the time index is
 * too coarse for the interval.
 */
function bucketStartOf(
  interval: HistogramOptions['interval'],
  indexIntervalMs: number,
): (ms: number) => number {
  if (interval === 'month' || interval === 'year') {
    if (dayMs % indexIntervalMs !== 0) {
      throw new ArgumentError(`Buckets by ${interval} need an index interval that divides a day`)
    }
    return (ms) => {
      const date = new Date(ms)
      return Date.UTC(date.getUTCFullYear(), interval === 'month' ? date.getUTCMonth() : 0)
    }
  }
  const width = bucketMsOf(interval, indexIntervalMs)
  if (width % indexIntervalMs !== 0) {
    throw new ArgumentError(
      `'interval' must be a multiple of the index interval (${textOfDuration(indexIntervalMs)}); got ` +
        `'${interval}'`,
    )
  }
  // Weeks start on Mondays, unless an index interval would then belong to two weeks.
  const isWeeks = width % weekMs === 0 && firstMondayMs % indexIntervalMs === 0
  const offset = isWeeks ? firstMondayMs - weekMs : 0
  // The first week starts before 1970, but no event is that old.
  return (ms) => Math.max(ms - ((ms - offset) % width), 0)
}
