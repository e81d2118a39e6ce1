/** Results as the HTTP API sends them: ids are text, and times are dates in ISO 8601. */
import type {
  ConsumerBacklog,
  ConsumerDescription,
  CursorDescription,
  DelayedEvent,
  EventPlace,
  HistogramBucket,
  ProjectionDescription,
  ProjectionError,
  RemovalPreview,
  RunningEvent,
  TopicDescription,
  TrimResult,
} from '@goethe/core'
import { withJson } from '@goethe/core/internal/api'
import { dateOf } from '@goethe/core/internal/basics'
import type { SentTrimResult } from '@goethe/core/internal/removal'

/** JSON has no bigint and no Date. */
type InJson<Value> = Value extends bigint | Date
  ? string
  : Value extends object
    ? { [Key in keyof Value]: InJson<Value[Key]> }
    : Value

export type TopicJson = InJson<TopicDescription>
export type CursorJson = InJson<CursorDescription>
export type ProjectionJson = InJson<ProjectionDescription>
export type BucketJson = InJson<HistogramBucket>
export type TrimJson = Omit<TrimResult, 'oldestLeft'> & { oldestLeft?: string | null }

export function topicOfJson(json: TopicJson): TopicDescription {
  const { createdAt, first, last, earliestTime, latestTime, trimmedThrough, ...others } = json
  return withJson({
    ...others,
    ...(trimmedThrough !== undefined && { trimmedThrough: new Date(trimmedThrough) }),
    createdAt: new Date(createdAt),
    first: first && placeOfJson(first),
    last: placeOfJson(last),
    lastArrivedAt: dateOf(BigInt(last.id)),
    earliestTime: earliestTime === undefined ? undefined : new Date(earliestTime),
    latestTime: latestTime === undefined ? undefined : new Date(latestTime),
  })
}

export function trimOfJson({
  count,
  throughSequence,
  heldBy,
  oldestLeft,
}: TrimJson): SentTrimResult {
  const result = { count, throughSequence, heldBy }
  // A server of release 0.14 does not send this field. A later one sends null if there is no such event.
  if (oldestLeft === undefined) return { ...result, lacksOldestLeft: true }
  return oldestLeft === null ? result : { ...result, oldestLeft: new Date(oldestLeft) }
}

export type PreviewJson = Omit<RemovalPreview, 'beforeId' | 'earliestTime' | 'latestTime'> & {
  beforeId: string
  earliestTime?: string
  latestTime?: string
}

export function previewOfJson({ earliestTime, latestTime, ...json }: PreviewJson): RemovalPreview {
  return {
    ...json,
    beforeId: BigInt(json.beforeId),
    earliestTime: earliestTime === undefined ? undefined : new Date(earliestTime),
    latestTime: latestTime === undefined ? undefined : new Date(latestTime),
    heldBy: json.heldBy,
  }
}

export function cursorOfJson({
  oldestWaitingAt,
  lastLostAt,
  ...json
}: CursorJson): CursorDescription {
  return withJson({
    ...json,
    id: BigInt(json.id),
    updatedAt: new Date(json.updatedAt),
    ...(oldestWaitingAt && { oldestWaitingAt: new Date(oldestWaitingAt) }),
    ...(lastLostAt && { lastLostAt: new Date(lastLostAt) }),
  })
}

export interface ConsumerJson extends Omit<ConsumerDescription, 'delayed' | 'running' | 'backlog'> {
  running: InJson<RunningEvent>[]
  delayed: InJson<DelayedEvent>[]
  backlog?: InJson<ConsumerBacklog>
}

export function consumerOfJson({ backlog, ...json }: ConsumerJson): ConsumerDescription {
  return withJson({
    ...json,
    ...(backlog && {
      backlog: {
        ...backlog,
        waiting: backlog.waiting.map((one) => ({ ...one, id: BigInt(one.id) })),
      },
    }),
    running: json.running.map((one) => ({
      ...one,
      id: BigInt(one.id),
      startedAt: new Date(one.startedAt),
    })),
    delayed: json.delayed.map((one) => ({
      ...one,
      id: BigInt(one.id),
      nextAttemptAt: new Date(one.nextAttemptAt),
    })),
  })
}

export function projectionOfJson(json: ProjectionJson): ProjectionDescription {
  const { lastId, updatedAt, lastError, ...others } = json
  return withJson({
    ...others,
    lastId: BigInt(lastId),
    updatedAt: new Date(updatedAt),
    ...(lastError && { lastError: errorOfJson(lastError) }),
  })
}

function errorOfJson({ at, event, ...others }: InJson<ProjectionError>): ProjectionError {
  return {
    ...others,
    at: new Date(at),
    ...(event && { event: { ...event, id: BigInt(event.id) } }),
  }
}

export function bucketOfJson(json: BucketJson): HistogramBucket {
  return { ...json, start: new Date(json.start) }
}

function placeOfJson(json: InJson<EventPlace>): EventPlace {
  return { ...json, id: BigInt(json.id), time: new Date(json.time) }
}
