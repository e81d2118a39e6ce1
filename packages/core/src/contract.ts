/**
 * For packages that implement or serve `EventLogApi` themselves: stored blocks, readers over any
 * source of blocks, and the argument checks, so that every implementation rejects the same
 * arguments. These names are released. New shared names go to `internal.ts`.
 */
export { onAbort } from './api/abort-signal.js'
export type {
  AppendPart,
  CheckedConflict,
  CheckedSchedule,
  ScheduleChanges,
  WaitingName,
} from './append/append-part.js'
export { bytesOfChanges, checkScheduleChanges, optionsToSchedule } from './append/schedule-check.js'
export { checkScheduled } from './schedule/scheduled-check.js'
export { WaitingEvent } from './api/waiting-event.js'
export { AppendReceipt } from './append/append-receipt.js'
export { checkAppend, checkAppendAll } from './append/append-check.js'
export { checkBoolean, checkNumber, checkOptions, checkSignal } from './arguments/arguments.js'
export { backoffMs } from './backoff.js'
export { BoundedCache } from './bounded-cache.js'
export { mapped } from './mapped.js'
export { base64 } from './text/base64.js'
export { Block, blockHeaderBytes, encodeBlock, payloadBytesInBlock } from './format/block.js'
export { encodeAttributes } from './format/encode-attributes.js'
export { BlockError } from './format/block-error.js'
export { EventAttributes } from './api/event-attributes.js'
export { encodeEvents, partsOf } from './format/block-parts.js'
export { BlockRange } from './format/block-range.js'
export { crc32Of } from './format/crc32.js'
export { noteCrc32 } from './format/known-crc32.js'
export {
  putUint32LittleEndian,
  putUint64LittleEndian,
  uint64LittleEndian,
} from './format/fixed-integers.js'
export { putNumber, takeNumber, viewOf } from './format/numbers.js'
export { putVarint, varintBytes, varintEnd, varintOf } from './format/varint.js'
export { rejectionAtCaller } from './caller-stack.js'
export { dateOf, elapsedMsOf, nanoseconds } from './clock.js'
export { checkQuery, type CheckedQuery } from './arguments/event-query.js'
export {
  checkCursorTopics,
  describeTopics,
  isOverSeveral,
  nameOfPrefix,
  topicsOfCursor,
} from './arguments/cursor-topics.js'
export { checkConsistencyOptions } from './arguments/consistency.js'
export { checkConsumerOptions, checkNack } from './consumer/consumer-options.js'
export { isCopyWithin, originOf } from './format/dead-letter-origin.js'
export { hasRecords, isOwnTopic, ownTopicPrefix, streamTags } from './format/own-records.js'
export { checkCursors } from './arguments/cursors-options.js'
export { checkCursor, checkReference } from './cursor/cursor-options.js'
export {
  type CheckedCursor,
  CursorShell,
  type CursorTransport,
  type CursorWrites,
} from './cursor-shell.js'
export { calendarDatesOfDigits } from './text/date-readings.js'
export { timeOfText } from './text/date-text.js'
export { ageOfText, durationOfText, durationUnitsMs, textOfDuration } from './text/duration-text.js'
export { abortedError, assert, unreachable } from './errors.js'
export { exportEndBytesMax, recordsHashOf } from './upkeep/transfer/export-end.js'
export { type Output, checkExport, checkImport, outputOf } from './arguments/transfer-options.js'
export { pathOfText } from './arguments/home-path.js'
export {
  type BucketWidth,
  type Interval,
  bucketWidthOfText,
  intervalMs,
  intervalOfText,
} from './api/interval.js'
export { describeValue, nameBytes } from './arguments/names.js'
export { eventBytesMaxDefault } from './limits.js'
export { nearest } from './api/nearest.js'
export { checkReplay, replayConsumer } from './arguments/dead-letter-options.js'
export { ConsumerShell, consumerClosedError } from './consumer/consumer-shell.js'
export { HandlerLoop } from './consumer/handler-loop.js'
export { NumberMap } from './consumer/number-map.js'
export {
  type CheckedPosition,
  type CheckedSelector,
  type CheckedTopics,
  checkIdOrTime,
  checkPosition,
  checkReadTopics,
  checkSelector,
  isTopicList,
  topicsArgument,
} from './arguments/position.js'
export type { ParsedText } from './text/parsed-text.js'
export {
  eventIdOfText,
  eventTimeOfText,
  idOrTimeOfText,
  positionOfText,
  trimPositionOfText,
} from './arguments/position-text.js'
export { type CheckedRead, checkLimit, checkRead, checkSeek } from './read/read-options.js'
export { Reader, type OpenSource, type RangeSource, type ReaderBounds } from './read/reader.js'
export { withJson } from './api/result-json.js'
export {
  featureFacts,
  featuresOf,
  formatOf,
  hasFeature,
  logFeatures,
  replicatedFormat as logFormatMax,
} from './format/features.js'
export { storeFeature, storedFeatures } from './store/stored-features.js'
export { checkLogOptions } from './options.js'
export { checkErasureOptions, checkRedact } from './arguments/erasure-options.js'
export { checkRetention } from './arguments/trim-options.js'
export { Serial } from './serial.js'
export { sizeOfText, textOfSize } from './text/size-text.js'
export { checkTopics } from './arguments/topics-options.js'
export { keyspaceNames } from './store/keyspace.js'
// These names were released here.
export * from './repair.js'
export { writtenOncePrefixes } from './store/keyspace.js'
export { checkReport, projectionStates } from './arguments/projection-report.js'
export { textOfError } from './consumer/dead-letter.js'
export { waitingPrefixes } from './store/waiting-entries.js'
export {
  type BucketTurn,
  type BucketTurnListener,
  type ClusterBucket,
  type JournalOperation,
  type JournalPlace,
  type LeaderJournal,
  restoreMarkKey,
} from './store/cluster-copy.js'
export { logIdOfEntry, replicatedFormatEntry } from './store/copied-entries.js'
export { dateOfText, durationMsOfText, obligationForBlocks } from './legacy/deprecated.js'
