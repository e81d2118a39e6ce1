/** What Goethe's other packages use of `contract/read`. */
export type { Drain } from '../contract/read/collect-events.js'
export { EventIterator } from '../contract/read/event-iterator.js'
export { EventList } from '../contract/read/event-list.js'
export { eventsWithIds } from '../contract/read/events-with-ids.js'
export {
  type ExactPeriod,
  type OrderedReadOptions,
  type PeriodStart,
  eventBehind,
  exactPeriod,
  logOrderKey,
  startBehind,
} from '../contract/read/exact-period.js'
export { firstTopic, lostTopic } from '../contract/read/first-topic.js'
export { LiveEnd, type LogReach } from '../contract/read/live-end.js'
export type {
  AnyRange,
  OpenSource,
  RangeSource,
  ReaderBounds,
} from '../contract/read/range-source.js'
export {
  SequenceGaps,
  isMissedByRead,
  missedByRead,
  readsAgainAfter,
} from '../contract/read/read-gaps.js'
export { type CheckedRead, checkRead } from '../contract/read/read-options.js'
export { type ReadRange, followsFromTime, rangeOf } from '../contract/read/read-range.js'
export { Reader } from '../contract/read/reader.js'
export { plainTopicOf, seekByReads } from '../contract/read/seek-by-reads.js'
export { type CheckedSeek, checkSeek, closerOf } from '../contract/read/seek-options.js'
export {
  StarCheck,
  type StarLog,
  afterStarCheck,
  isStarTopic,
  literally,
  readStarTopic,
  starCheckOf,
  withLookUpCheck,
} from '../contract/read/star-topics.js'
export { withTimeSpan } from '../contract/read/time-span.js'
export { type TrimmedSpan, TrimmedSpans } from '../contract/read/trimmed-spans.js'
export {
  selectedTopicPage,
  wholeCursorList,
  wholeScheduledList,
  wholeTopicList,
} from '../contract/read/whole-lists.js'
export { withHeartbeats } from '../contract/read/with-heartbeats.js'
export { followedTopicsMax } from '../contract/tuning.js'
