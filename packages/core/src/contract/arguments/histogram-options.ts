import { type BucketWidth, intervalMs } from '../api/interval.js'
import type { HistogramOptions } from '../api/topic-api.js'
import { type Clock, systemClock } from '../clock.js'
import { checkOptions } from './arguments.js'
import { checkLabel } from './event-label.js'
import { exactTime } from './exact-position.js'
import { checkUnambiguousZone } from './ambiguous-zone.js'

/** The options of a histogram, with nanoseconds for each time. `from` and `to` are merged into `since` and `until`. */
export interface ExactHistogram {
  since?: bigint
  until?: bigint
  interval?: BucketWidth
  timeZone?: string
}

/** Throws ArgumentError for options that are wrong on every log. The result has only the options that are set. */
export function exactHistogram(
  options: HistogramOptions,
  clock: Clock = systemClock(),
): ExactHistogram {
  checkOptions(options, ['from', 'to', 'since', 'until', 'interval', 'timeZone'])
  const exact: ExactHistogram = {}
  const idsOf = (...names: ('from' | 'to' | 'since' | 'until')[]): bigint[] =>
    names.flatMap((name) => {
      const time = options[name]
      return time === undefined ? [] : [exactTime(name, time, clock)]
    })
  for (const id of idsOf('from', 'since')) if (id >= (exact.since ?? id)) exact.since = id
  for (const id of idsOf('to', 'until')) if (id <= (exact.until ?? id)) exact.until = id
  const { interval, timeZone } = options
  if (interval !== undefined) {
    if (interval !== 'month' && interval !== 'year') intervalMs(interval)
    exact.interval = interval
  }
  if (timeZone !== undefined) {
    checkLabel("'timeZone'", timeZone)
    checkUnambiguousZone(timeZone)
    exact.timeZone = timeZone
  }
  return exact
}
