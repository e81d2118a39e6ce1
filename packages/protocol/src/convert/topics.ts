/** Converts the descriptions of topics, their retention, histograms and trims. */
import { create } from '@bufbuild/protobuf'
import type { EventPlace, HistogramBucket, Retention, TopicDescription } from '@goethe/core'
import { dateOf, msOfTime } from '@goethe/core/internal/basics'
import type { SentTrimResult } from '@goethe/core/internal/removal'
import {
  type DescribeTopicResponse,
  DescribeTopicResponseSchema,
  type EventPlace as EventPlaceMessage,
  EventPlaceSchema,
  type HistogramBucket as HistogramBucketMessage,
  HistogramBucketSchema,
  type Retention as RetentionMessage,
  RetentionSchema,
  type TrimTopicResponse,
  TrimTopicResponseSchema,
} from '../gen/goethe/v1/administration_pb.js'
import { msOfTimeFields, timeFieldsOf } from '../fields/time-fields.js'

export function retentionToMessage(retention: Retention | null): RetentionMessage | undefined {
  if (retention === null) return undefined
  const { ageMs, bytes, count } = retention
  return create(RetentionSchema, {
    ...(ageMs !== undefined && { ageMs: BigInt(ageMs) }),
    ...(bytes !== undefined && { bytes: BigInt(bytes) }),
    ...(count !== undefined && { count: BigInt(count) }),
  })
}

export function retentionFromMessage(message: RetentionMessage | undefined): Retention | null {
  if (message === undefined) return null
  const { ageMs, bytes, count } = message
  return {
    ...(ageMs !== undefined && { ageMs: Number(ageMs) }),
    ...(bytes !== undefined && { bytes: Number(bytes) }),
    ...(count !== undefined && { count: Number(count) }),
  }
}

export function topicToMessage(description: TopicDescription): DescribeTopicResponse {
  const { topic, createdAt, first, last, earliestTime, latestTime, count, bytes, retention } =
    description
  const kept = retentionToMessage(retention)
  return create(DescribeTopicResponseSchema, {
    topic,
    createdAtMs: BigInt(createdAt.getTime()),
    ...(first !== undefined && { first: placeToMessage(first) }),
    last: placeToMessage(last),
    earliestTimeMs: earliestTime && BigInt(earliestTime.getTime()),
    latestTimeMs: latestTime && BigInt(latestTime.getTime()),
    count: BigInt(count),
    bytes: BigInt(bytes),
    ...(kept !== undefined && { retention: kept }),
    ...(description.trimmedThrough && {
      trimmedThroughMs: BigInt(description.trimmedThrough.getTime()),
    }),
  })
}

export function topicFromMessage(message: DescribeTopicResponse): TopicDescription {
  const { topic, createdAtMs, first, last, earliestTimeMs, latestTimeMs, count, bytes, retention } =
    message
  return {
    topic,
    createdAt: new Date(Number(createdAtMs)),
    first: first === undefined ? undefined : placeFromMessage(first),
    last: placeFromMessage(last ?? create(EventPlaceSchema)),
    lastArrivedAt: dateOf(last?.id ?? 0n),
    earliestTime: earliestTimeMs === undefined ? undefined : new Date(Number(earliestTimeMs)),
    latestTime: latestTimeMs === undefined ? undefined : new Date(Number(latestTimeMs)),
    count: Number(count),
    bytes: Number(bytes),
    ...(message.trimmedThroughMs !== undefined && {
      trimmedThrough: new Date(Number(message.trimmedThroughMs)),
    }),
    retention: retentionFromMessage(retention),
  }
}

function placeToMessage({ id, sequence, time }: EventPlace): EventPlaceMessage {
  const isInOrder = time.getTime() === dateOf(id).getTime()
  return create(EventPlaceSchema, {
    id,
    sequence: BigInt(sequence),
    ...(!isInOrder && timeFieldsOf(time.getTime())),
  })
}

function placeFromMessage(message: EventPlaceMessage): EventPlace {
  const { id, sequence } = message
  return { id, sequence: Number(sequence), time: new Date(msOfTimeFields(message) ?? msOfTime(id)) }
}

export function bucketToMessage({ start, count, bytes }: HistogramBucket): HistogramBucketMessage {
  return create(HistogramBucketSchema, {
    startMs: BigInt(start.getTime()),
    count: BigInt(count),
    bytes: BigInt(bytes),
  })
}

export function bucketFromMessage(message: HistogramBucketMessage): HistogramBucket {
  const { startMs, count, bytes } = message
  return { start: new Date(Number(startMs)), count: Number(count), bytes: Number(bytes) }
}

export function trimToMessage(result: SentTrimResult): TrimTopicResponse {
  const { count, throughSequence, heldBy, oldestLeft, lacksOldestLeft } = result
  return create(TrimTopicResponseSchema, {
    count: BigInt(count),
    throughSequence: BigInt(throughSequence),
    heldBy: heldBy ?? '',
    ...(oldestLeft !== undefined && { oldestLeftMs: BigInt(oldestLeft.getTime()) }),
    knowsOldestLeft: lacksOldestLeft === undefined,
  })
}

export function trimFromMessage(message: TrimTopicResponse): SentTrimResult {
  const { oldestLeftMs, knowsOldestLeft } = message
  return {
    count: Number(message.count),
    throughSequence: Number(message.throughSequence),
    heldBy: message.heldBy === '' ? undefined : message.heldBy,
    ...(oldestLeftMs !== undefined && { oldestLeft: new Date(Number(oldestLeftMs)) }),
    ...(!knowsOldestLeft && { lacksOldestLeft: true }),
  }
}
