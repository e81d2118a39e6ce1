export { EventLog } from './event-log.js'
export {
  ArgumentError,
  GoetheError,
  assert,
  errorCodes,
  isGoetheError,
  unreachable,
} from './errors.js'
export { LogEvent, type Redaction } from './api/log-event.js'
export type { WaitingEvent } from './api/waiting-event.js'
export type { Occurrence, Recurrence, RunOutcome, ScheduledOptions } from './api/schedule-api.js'
export type { ScheduleClock } from './schedule/schedule-clock.js'
export { decide } from './decide/decide.js'
export { fold } from './decide/fold.js'
export { systemClock } from './clock.js'
export { escapeTopic } from './arguments/topic-escape.js'
export type { Clock } from './clock.js'
export type { Commit } from './append/committer.js'
export type { BlockRange } from './format/block-range.js'
export type { Consumer, OwnDelivery } from './consumer/consumer.js'
export type { OwnReplayOptions } from './arguments/dead-letter-options.js'
export type { Cursor } from './cursor/cursor.js'
export type { OwnCursorsOptions } from './cursor/cursor-list.js'
export type { OwnDeleteOptions } from './upkeep/trim/trim.js'
export type { BatchOperation, CursorCommitOptions } from './cursor/batch-operations.js'
export type { OwnCursorOptions } from './cursor/cursor-options.js'
export type { Database } from './store/database.js'
export type { GoetheErrorCode, GoetheErrorDetails, GoetheErrorOptions } from './errors.js'
export type { Interval } from './api/interval.js'
export type { LogEventMap } from './log-events.js'
export type { SharedEventMap } from './api/shared-events.js'
export type { LogFeature } from './format/features.js'
export { type KeepFormat, holdFormat } from './store/keep-format.js'
export type { BucketStatus, LogBucket } from './api/bucket-api.js'
export type { LogStatus } from './log-status.js'
export type { SegmentSpace } from './store/capabilities.js'
export type { EventLogOptions } from './options.js'
export type { Reader } from './read/reader.js'
export type { AbortSignalLike } from './api/abort-signal.js'
export type { BasicLogApi, EventLogApi } from './api/api.js'
export type {
  AppendAllOptions,
  AppendConditions,
  AppendEntry,
  AppendOptions,
  ConflictingEvents,
  Durability,
  Expectation,
  IdempotencyOptions,
  NewEvent,
  Payload,
  ProducerSequence,
  Receipt,
  ScheduleEntry,
  ScheduleOptions,
  UnscheduleEntry,
} from './api/append-api.js'
export type {
  ConsumerApi,
  ConsumerDescription,
  ConsumerOptions,
  DelayedEvent,
  Delivery,
  DescribeConsumerOptions,
  EventHandler,
  IdleOptions,
  NackOptions,
  RunOptions,
} from './api/consumer-api.js'
export type {
  DeadLetterAction,
  DeadLetterOrigin,
  ReplayOptions,
  ReplayResult,
} from './api/dead-letter-api.js'
export { PermanentError } from './consumer/permanent-error.js'
export type {
  DecideOptions,
  DecideResult,
  DecidedWrite,
  Decision,
  DecisionLog,
  FoldLog,
  FoldOptions,
  FoldResult,
  Snapshot,
} from './api/decision-api.js'
export type {
  AllowedTypes,
  AnyQuery,
  EventTypeOf,
  KnownQuery,
  Matching,
  NewEventOf,
  StoredEventOf,
  TypedLog,
  WithUnless,
} from './api/typed-log.js'
export type {
  CursorApi,
  CursorDescription,
  CursorOptions,
  CursorPosition,
  CursorReadOptions,
  CursorsOptions,
  EventReference,
} from './api/cursor-api.js'
export type {
  FailedEvent,
  ProjectionDescription,
  ProjectionError,
  ProjectionReport,
  ProjectionState,
  ReportOptions,
} from './api/projection-api.js'
export type {
  Consistency,
  ConsistencyOptions,
  EventOf,
  EventQuery,
  EventQueryItem,
  EventReader,
  EventShape,
  Position,
  ReadOptions,
  ReadTopics,
  SeekOptions,
  TopicSelector,
} from './api/read-api.js'
export type {
  EventPlace,
  HistogramBucket,
  HistogramOptions,
  Retention,
  TopicDescription,
  TopicsOptions,
  TrimOptions,
  TrimResult,
} from './api/topic-api.js'
export type { HistoryOptions, HistoryResult } from './api/history-api.js'
export type {
  ByteSink,
  ByteSinkWriter,
  ExportOptions,
  ImportOptions,
  ErasureOptions,
  RedactOptions,
  RedactResult,
  TransferProgress,
  TransferResult,
  VerifyOptions,
  VerifyStep,
} from './api/upkeep-api.js'
export type { OwnErasureOptions } from './upkeep/space/erasures.js'
