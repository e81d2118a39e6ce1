/** What Goethe's other packages use of `contract/arguments`. */
export { isAmbiguousZone } from '../contract/arguments/ambiguous-zone.js'
export {
  checkBoolean,
  checkNumber,
  checkOptions,
  checkSignal,
} from '../contract/arguments/arguments.js'
export { checkAwaited, checkReadable } from '../contract/arguments/awaited-log.js'
export { checkConsistencyOptions } from '../contract/arguments/consistency.js'
export {
  allTopics,
  checkCursorTopics,
  describeTopics,
  isOverSeveral,
  nameOfPrefix,
  topicsOfCursor,
} from '../contract/arguments/cursor-topics.js'
export { checkCursors } from '../contract/arguments/cursors-options.js'
export {
  type OwnReplayOptions,
  checkDiscard,
  checkReplay,
  checkSettle,
  replayConsumer,
} from '../contract/arguments/dead-letter-options.js'
export {
  forbiddenLetterError,
  noConsumerReason,
  noWorkerReason,
  notesMovedBackError,
  otherTopicsReason,
  refusedRetryError,
  unwantedEventText,
} from '../contract/arguments/dead-letter-refusals.js'
export {
  type CheckedRedaction,
  type RedactedPeriod,
  checkErasureOptions,
  checkRedact,
  exactRedact,
} from '../contract/arguments/erasure-options.js'
export { checkLabel } from '../contract/arguments/event-label.js'
export { matchesEvent } from '../contract/arguments/event-match.js'
export {
  type CheckedQuery,
  checkQuery,
  isMatch,
  itemsOf,
} from '../contract/arguments/event-query.js'
export { exactTime, isTime, isTimePosition, withId } from '../contract/arguments/exact-position.js'
export { type ExactHistogram, exactHistogram } from '../contract/arguments/histogram-options.js'
export { checkHistory } from '../contract/arguments/history-options.js'
export {
  type Point,
  barePoint,
  pointOfId,
  pointOfText,
  textOfPoint,
} from '../contract/arguments/history-point.js'
export { pathOfText } from '../contract/arguments/home-path.js'
export { plainIdMin, unitMistake } from '../contract/arguments/id-unit.js'
export {
  isLetterTopic,
  lettersEnd,
  ownLetters,
  prefixCovers,
  sourceOf,
} from '../contract/arguments/letter-names.js'
export { positionInUtc } from '../contract/arguments/local-position.js'
export { describeValue, nameBytes } from '../contract/arguments/names.js'
export {
  periodEventOfText,
  sentTrimPosition,
  textOfPeriodEvent,
  textOfTime,
} from '../contract/arguments/period-text.js'
export { plainCopy } from '../contract/arguments/plain-copy.js'
export {
  eventIdOfText,
  eventTimeOfText,
  idOrTimeOfText,
  isAgeText,
  positionOfText,
  startOfText,
  trimPositionOfText,
} from '../contract/arguments/position-text.js'
export {
  type CheckedPosition,
  type CheckedTopics,
  beyondAllIds,
  checkNoTime,
  checkPosition,
  checkReadTopics,
  checkSelector,
  isBefore,
  isTopicList,
  isWholeLog,
  needsEnd,
  readsTopic,
  selects,
  topicsArgument,
  wholeLog,
  withLetters,
} from '../contract/arguments/position.js'
export {
  type CheckedReport,
  checkInstance,
  checkReport,
  projectionStates,
} from '../contract/arguments/projection-report.js'
export { checkRemoval } from '../contract/arguments/removal.js'
export { conversionHint, isTemporal } from '../contract/arguments/time-objects.js'
export {
  eventTimeArgument,
  idOfTime,
  nearestTime,
  timeArgument,
  timeMin,
} from '../contract/arguments/time-range.js'
export { TimeZone } from '../contract/arguments/time-zone.js'
export { checkTopics } from '../contract/arguments/topics-options.js'
export {
  type Output,
  checkExport,
  checkImport,
  outputOf,
} from '../contract/arguments/transfer-options.js'
export {
  type OwnTrimOptions,
  checkRetention,
  checkTrim,
  checkTrimSequence,
  checkTrimTime,
  exactTrim,
  isFutureTrim,
  timeOfTrim,
} from '../contract/arguments/trim-options.js'
export { positionOf, timeOfPosition, waitingName } from '../contract/arguments/waiting-position.js'
