/** What Goethe's other packages use of `contract/time`. */
export { rangesOfEvents } from '../contract/time/event-ranges.js'
export { LogOrderSource } from '../contract/time/log-order-source.js'
export { Period, isPeriod } from '../contract/time/period.js'
export {
  Direction,
  type Place,
  type Span as Places,
  aheadNsMax,
  beginOfTime,
  endOfTime,
  firstIdAt,
  higher,
  lower,
  placeOf,
  placeOfTime,
} from '../contract/time/places.js'
export { StoredPeriodSource } from '../contract/time/stored-period-source.js'
export type { ReadingLog } from '../contract/time/time-reads.js'
export type { PlainReads } from '../contract/time/time-source.js'
export { endOfTopics, startOfTime } from '../contract/time/time-starts.js'
