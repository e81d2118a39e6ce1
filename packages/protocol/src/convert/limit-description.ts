/** Converts the limit in the descriptions of a cursor and of a consumer. */
import { create } from '@bufbuild/protobuf'
import type { LimitDescription } from '@goethe/core'
import * as messages from '../gen/goethe/v1/cursors_pb.js'

export function limitDescriptionToMessage(limit: LimitDescription): messages.LimitDescription {
  const { name, concurrency, count, perMs, priority, running } = limit
  return create(messages.LimitDescriptionSchema, {
    name,
    priority: BigInt(priority),
    running: BigInt(running),
    ...(concurrency !== undefined && { concurrency: BigInt(concurrency) }),
    ...(count !== undefined && { count: BigInt(count) }),
    ...(perMs !== undefined && { perMs: BigInt(perMs) }),
  })
}

export function limitDescriptionFromMessage(message: messages.LimitDescription): LimitDescription {
  const { name, concurrency, count, perMs, priority, running } = message
  return {
    name,
    ...(concurrency !== undefined && { concurrency: Number(concurrency) }),
    ...(count !== undefined && { count: Number(count) }),
    ...(perMs !== undefined && { perMs: Number(perMs) }),
    priority: Number(priority),
    running: Number(running),
  }
}
