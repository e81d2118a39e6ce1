/** Converts the backlog in the description of a consumer. */
import { create } from '@bufbuild/protobuf'
import type { ConsumerBacklog, LimitEachDescription } from '@goethe/core'
import * as messages from '../gen/goethe/v1/consume_pb.js'

export function backlogToMessage({
  waiting,
  limitEach,
}: ConsumerBacklog): messages.ConsumerBacklog {
  return create(messages.ConsumerBacklogSchema, {
    waiting: waiting.map(({ topic, id, sequence }) => ({ topic, id, sequence: BigInt(sequence) })),
    ...(limitEach && { limitEach: limitEachToMessage(limitEach) }),
  })
}

export function backlogFromMessage({
  waiting,
  limitEach,
}: messages.ConsumerBacklog): ConsumerBacklog {
  return {
    waiting: waiting.map(({ topic, id, sequence }) => ({ topic, id, sequence: Number(sequence) })),
    ...(limitEach && { limitEach: limitEachFromMessage(limitEach) }),
  }
}

function limitEachToMessage(limit: LimitEachDescription): messages.LimitEachDescription {
  const { by, concurrency, count, perMs, busiest, isPartial = false } = limit
  return create(messages.LimitEachDescriptionSchema, {
    by,
    busiest,
    isPartial,
    ...(concurrency !== undefined && { concurrency: BigInt(concurrency) }),
    ...(count !== undefined && { count: BigInt(count) }),
    ...(perMs !== undefined && { perMs: BigInt(perMs) }),
  })
}

function limitEachFromMessage(message: messages.LimitEachDescription): LimitEachDescription {
  const { by, concurrency, count, perMs, busiest, isPartial } = message
  return {
    by,
    ...(concurrency !== undefined && { concurrency: Number(concurrency) }),
    ...(count !== undefined && { count: Number(count) }),
    ...(perMs !== undefined && { perMs: Number(perMs) }),
    busiest: busiest.map(({ value, running, waiting }) => ({ value, running, waiting })),
    ...(isPartial && { isPartial }),
  }
}
