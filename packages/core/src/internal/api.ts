/** What Goethe's other packages use of `contract/api`. */
export { type AbortSignalLike, onAbort, unlessAborted } from '../contract/api/abort-signal.js'
export type { BasicLogApi, EventLogApi } from '../contract/api/api.js'
export type {
  AppendAllOptions,
  AppendEntry,
  AppendOptions,
  Durability,
  NewEvent,
  Payload,
  Receipt,
  ScheduleOptions,
} from '../contract/api/append-api.js'
export type {
  ConsumerApi,
  ConsumerDescription,
  ConsumerOptions,
  DelayedEvent,
  Delivery,
  DescribeConsumerOptions,
} from '../contract/api/consumer-api.js'
export type {
  CursorApi,
  CursorDescription,
  CursorOptions,
  CursorPosition,
  CursorsOptions,
  EventReference,
} from '../contract/api/cursor-api.js'
export type {
  DeadLetterAction,
  DeadLetterOrigin,
  ReplayOptions,
  ReplayResult,
} from '../contract/api/dead-letter-api.js'
export {
  type EngineFacts,
  clockOf,
  engineFactsOf,
  shareEngineFacts,
} from '../contract/api/engine-facts.js'
export { EventAttributes } from '../contract/api/event-attributes.js'
export type { HistoryOptions, HistoryResult } from '../contract/api/history-api.js'
export {
  type BucketWidth,
  type Interval,
  bucketWidthOfText,
  intervalMs,
  intervalOfText,
} from '../contract/api/interval.js'
export { LogEvent } from '../contract/api/log-event.js'
export { nearest } from '../contract/api/nearest.js'
export type { Removal, RemovalPreview } from '../contract/api/preview-api.js'
export type {
  FailedEvent,
  ProjectionDescription,
  ProjectionError,
  ProjectionReport,
  ProjectionState,
  ReportOptions,
} from '../contract/api/projection-api.js'
export type {
  ConsistencyOptions,
  DisposableReader,
  EventOf,
  EventQuery,
  EventQueryItem,
  EventReader,
  EventShape,
  Position,
  PositionInput,
  ReadOptions,
  ReadTopics,
  SeekOptions,
  TopicSelector,
} from '../contract/api/read-api.js'
export { withJson } from '../contract/api/result-json.js'
export type { RetryNowOptions, RetryNowResult } from '../contract/api/retry-api.js'
export type { Recurrence, RunOutcome, ScheduledOptions } from '../contract/api/schedule-api.js'
export type { LogEventName, SharedEventMap } from '../contract/api/shared-events.js'
export type {
  DeleteTopicArgument,
  EventPlace,
  HistogramBucket,
  HistogramOptions,
  Retention,
  TopicDescription,
  TopicsOptions,
  TrimOptions,
  TrimResult,
} from '../contract/api/topic-api.js'
export type {
  ByteSink,
  ErasureOptions,
  ExportOptions,
  ImportOptions,
  RedactOptions,
  RedactResult,
  TransferResult,
  VerifyOptions,
  VerifyStep,
} from '../contract/api/upkeep-api.js'
export { inTime, pause, startWait } from '../contract/api/wait.js'
export { WaitingEvent } from '../contract/api/waiting-event.js'
export {
  type SchemaHooks,
  type ServedLayer,
  type TracedStep,
  type TracingHooks,
  checkedEventKey,
  checkedNewEventKey,
  inStepSpanKey,
  needsAllKey,
  needsTypesKey,
  servedLayerKey,
  uncheckedKey,
} from '../contract/api/wrapper-keys.js'
