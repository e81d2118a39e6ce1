/** Converts the positions and descriptions of cursors, and the result of a replay. */
import { create } from '@bufbuild/protobuf'
import type { CursorDescription, CursorPosition, ReplayResult } from '@goethe/core'
import { limitDescriptionFromMessage, limitDescriptionToMessage } from './limit-description.js'
import { unknownToServer } from '../errors/older-server.js'
import type { ReplayDeadLettersResponse } from '../gen/goethe/v1/consume_pb.js'
import {
  type CursorDescription as CursorDescriptionMessage,
  CursorDescriptionSchema,
  type CursorPosition as CursorPositionMessage,
  CursorPositionSchema,
} from '../gen/goethe/v1/cursors_pb.js'

export function cursorPositionToMessage(position: CursorPosition): CursorPositionMessage {
  return create(CursorPositionSchema, {
    id: position.id,
    sequence: BigInt(position.sequence),
    updatedAtMs: BigInt(position.updatedAt.getTime()),
  })
}

export function cursorPositionFromMessage(message: CursorPositionMessage): CursorPosition {
  return {
    id: message.id,
    sequence: Number(message.sequence),
    updatedAt: new Date(Number(message.updatedAtMs)),
  }
}

export function cursorToMessage(cursor: CursorDescription): CursorDescriptionMessage {
  const { topic, consumer, lag, hold, acknowledgedAhead, inFlight = 0, retrying = 0 } = cursor
  const { waiting, oldestWaitingAt } = cursor
  return create(CursorDescriptionSchema, {
    topic,
    consumer,
    hold,
    boundedHold: cursor.boundedHold ?? false,
    position: cursorPositionToMessage(cursor),
    lag: BigInt(lag),
    acknowledgedAhead: BigInt(acknowledgedAhead),
    inFlight: BigInt(inFlight),
    retrying: BigInt(retrying),
    postponed: BigInt(cursor.postponed ?? 0),
    failed: BigInt(cursor.failed ?? 0),
    lastDeadLetterTopic: cursor.lastDeadLetter?.topic ?? '',
    lastDeadLetterSequence: BigInt(cursor.lastDeadLetter?.sequence ?? 0),
    paused: cursor.paused ?? false,
    running: BigInt(cursor.running ?? 0),
    ...(cursor.limit && { limit: limitDescriptionToMessage(cursor.limit) }),
    isLagPartial: cursor.isLagPartial ?? false,
    waiting: BigInt(waiting),
    isWaitingPartial: cursor.isWaitingPartial ?? false,
    ...(oldestWaitingAt && { oldestWaitingAtMs: BigInt(oldestWaitingAt.getTime()) }),
    lost: BigInt(cursor.lost ?? 0),
    ...(cursor.lastLostAt && { lastLostAtMs: BigInt(cursor.lastLostAt.getTime()) }),
  })
}

export function cursorFromMessage(message: CursorDescriptionMessage): CursorDescription {
  const { topic, consumer, position, lag, hold, acknowledgedAhead, inFlight, retrying } = message
  const { failed, lastDeadLetterTopic, lastDeadLetterSequence, paused, running, limit } = message
  const { isLagPartial, waiting, isWaitingPartial, oldestWaitingAtMs: oldestMs } = message
  if (waiting === undefined) throw unknownToServer('how to count the waiting events of a cursor')
  return {
    ...cursorPositionFromMessage(position ?? create(CursorPositionSchema)),
    topic,
    consumer,
    hold,
    ...(message.boundedHold && { boundedHold: true }),
    lag: Number(lag),
    ...(isLagPartial && { isLagPartial }),
    waiting: Number(waiting),
    ...(isWaitingPartial && { isWaitingPartial }),
    ...(oldestMs !== undefined && { oldestWaitingAt: new Date(Number(oldestMs)) }),
    acknowledgedAhead: Number(acknowledgedAhead),
    ...(inFlight > 0n && { inFlight: Number(inFlight) }),
    ...(retrying > 0n && { retrying: Number(retrying) }),
    ...(message.postponed > 0n && { postponed: Number(message.postponed) }),
    ...(paused && { paused }),
    ...(running > 0n && { running: Number(running) }),
    ...(limit && { limit: limitDescriptionFromMessage(limit) }),
    ...(message.lost > 0n && {
      lost: Number(message.lost),
      lastLostAt: new Date(Number(message.lastLostAtMs)),
    }),
    ...(failed > 0n && { failed: Number(failed) }),
    ...(lastDeadLetterTopic !== '' && {
      lastDeadLetter: { topic: lastDeadLetterTopic, sequence: Number(lastDeadLetterSequence) },
    }),
  }
}

export function replayFromMessage(response: ReplayDeadLettersResponse): ReplayResult {
  const { count, unknown, refused, refusalReason: reason } = response
  return {
    count: Number(count),
    unknown: Number(unknown),
    ...(refused > 0n && { refused: { count: Number(refused), reason } }),
  }
}
