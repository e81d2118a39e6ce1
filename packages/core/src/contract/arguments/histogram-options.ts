import { type BucketWidth, intervalMs } from '../api/interval.js'
import type { HistogramOptions } from '../api/topic-api.js'
import { type Clock, systemClock } from '../clock.js'
import { checkOptions } from './arguments.js'
import { checkLabel } from './event-label.js'
import { exactTime } from './exact-position.js'
import { checkUnambiguousZone } from './ambiguous-zone.js'

/** The options of a histogram, with an id in place of each time. */
export interface ExactHistogram {
  from?: bigint
  to?: bigint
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
  for (const name of ['from', 'to', 'since', 'until'] as const) {
    const time = options[name]
    if (time !== undefined) exact[name] = exactTime(name, time, clock)
  }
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
