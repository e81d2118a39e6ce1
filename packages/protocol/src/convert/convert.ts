/** Converts between the values of the API and the protobuf messages that carry them. */
import { create } from '@bufbuild/protobuf'
import {
  ArgumentError,
  type Consistency,
  type CursorDescription,
  type CursorPosition,
  type Durability,
  type EventPlace,
  GoetheError,
  type HistogramBucket,
  LogEvent,
  type Position,
  type PositionInput,
  type ReadTopics,
  type Receipt,
  type ReplayResult,
  type Retention,
  type SeekOptions,
  type TopicDescription,
  type TopicSelector,
  type TransferProgress,
  type TrimResult,
  type VerifyStep,
} from '@goethe/core'
import {
  carriedMs,
  dateOf,
  describeValue,
  isDate,
  isTopicList,
  nanoseconds,
  timeOfText,
  withTime,
} from '@goethe/core/internal'
import { attributesOf, msOfTimeField, timeField } from '../fields/attribute-fields.js'
import { limitDescriptionFromMessage, limitDescriptionToMessage } from './limit-description.js'
import { unknownToServer } from '../errors/older-server.js'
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
  type VerifyResponse,
  VerifyResponseSchema,
} from '../gen/goethe/v1/administration_pb.js'
import {
  Durability as DurabilityMessage,
  type Receipt as ReceiptMessage,
  ReceiptSchema,
} from '../gen/goethe/v1/append_pb.js'
import type { ReplayDeadLettersResponse } from '../gen/goethe/v1/consume_pb.js'
import {
  type CursorDescription as CursorDescriptionMessage,
  CursorDescriptionSchema,
  type CursorPosition as CursorPositionMessage,
  CursorPositionSchema,
} from '../gen/goethe/v1/cursors_pb.js'
import {
  Consistency as ConsistencyMessage,
  Edge,
  type Event as EventMessage,
  Nearest,
  type Position as PositionMessage,
  type Selector as SelectorMessage,
} from '../gen/goethe/v1/read_pb.js'
import {
  type TransferProgress as TransferProgressMessage,
  TransferProgressSchema,
} from '../gen/goethe/v1/transfer_pb.js'

export function positionToMessage(position: Position): PositionMessage {
  return { $typeName: 'goethe.v1.Position', at: positionAt(position) }
}

function positionAt(position: Position): PositionMessage['at'] {
  if (position === 'start') return { case: 'edge', value: Edge.START }
  if (position === 'end') return { case: 'edge', value: Edge.END }
  if (typeof position === 'bigint') return { case: 'id', value: position }
  if (typeof position === 'number') return { case: 'sequence', value: BigInt(position) }
  // A time before 1970 is before all events, just like 1970 itself.
  if (isDate(position)) return { case: 'id', value: idOf(position) }
  if ('after' in position) return { case: 'after', value: position.after }
  return { case: 'cursor', value: position.cursor }
}

/** A position that a seek or a trim compares with the times of events. */
export function timeToMessage(text: string): PositionMessage {
  return { $typeName: 'goethe.v1.Position', at: { case: 'time', value: text } }
}

/** Like `positionFromMessage`, but a time stays text, which tells it from an id. */
export function positionInputFromMessage(
  message: PositionMessage | undefined,
): PositionInput | undefined {
  const position = positionFromMessage(message)
  return message?.at.case === 'time' ? message.at.value : position
}

/** Returns undefined for an empty message. */
export function positionFromMessage(message: PositionMessage | undefined): Position | undefined {
  const at = message?.at
  switch (at?.case) {
    case 'edge':
      return at.value === Edge.START ? 'start' : at.value === Edge.END ? 'end' : undefined
    case 'id':
      return at.value
    case 'sequence':
      return Number(at.value)
    case 'after':
      return { after: at.value }
    case 'cursor':
      return { cursor: at.value }
    case 'time':
      return idOfTimeText(at.value)
    case undefined:
      return undefined
  }
}

function idOfTimeText(text: string): bigint {
  const time = timeOfText(text)
  if ('value' in time) return idOf(time.value)
  throw new ArgumentError(
    `'time' of a position must be ${time.expected}; got ${describeValue(text)}`,
  )
}

/** Converts a time to an id, limited to the possible ids. */
export function idOf(time: Date | bigint): bigint {
  const id = typeof time === 'bigint' ? time : nanoseconds(time)
  if (id < 0n) return 0n
  return id < 2n ** 64n - 1n ? id : 2n ** 64n - 2n
}

export function selectorToMessage(selector: ReadTopics): SelectorMessage {
  if (isTopicList(selector)) {
    const value = { $typeName: 'goethe.v1.TopicList' as const, topics: [...selector] }
    return { $typeName: 'goethe.v1.Selector', topics: { case: 'list', value } }
  }
  return {
    $typeName: 'goethe.v1.Selector',
    topics:
      selector === '*'
        ? { case: 'prefix', value: '' }
        : typeof selector === 'string'
          ? { case: 'topic', value: selector }
          : { case: 'prefix', value: selector.prefix },
  }
}

/** Returns undefined for an empty message. */
export function readTopicsFromMessage(
  message: SelectorMessage | undefined,
): ReadTopics | undefined {
  return message?.topics.case === 'list'
    ? message.topics.value.topics
    : selectorFromMessage(message)
}

/** Returns undefined for an empty message, and throws ArgumentError for a list. */
export function selectorFromMessage(
  message: SelectorMessage | undefined,
): TopicSelector | undefined {
  const topics = message?.topics
  if (topics?.case === 'topic') return topics.value
  if (topics?.case === 'prefix') return topics.value === '' ? '*' : { prefix: topics.value }
  if (topics?.case === 'list')
    throw new ArgumentError('This call takes no list of topics; use a name or a prefix')
  return undefined
}

const nearestNames = { next: Nearest.NEXT, previous: Nearest.PREVIOUS, closest: Nearest.CLOSEST }

export function nearestToMessage(nearest: SeekOptions['nearest'] = 'next'): Nearest {
  return nearestNames[nearest]
}

/** An unknown value means 'next'. */
export function nearestFromMessage(message: Nearest): NonNullable<SeekOptions['nearest']> {
  if (message === Nearest.PREVIOUS) return 'previous'
  return message === Nearest.CLOSEST ? 'closest' : 'next'
}

export function consistencyToMessage(consistency: Consistency = 'local'): ConsistencyMessage {
  return consistency === 'local' ? ConsistencyMessage.LOCAL : ConsistencyMessage.LINEARIZABLE
}

/**
 * Throws GOETHE_INVALID_ARGUMENT for an unknown consistency, because this version cannot guarantee
 * it.
 */
export function consistencyFromMessage(message: ConsistencyMessage): Consistency {
  switch (message) {
    case ConsistencyMessage.UNSPECIFIED:
    case ConsistencyMessage.LOCAL:
      return 'local'
    case ConsistencyMessage.LINEARIZABLE:
      return 'linearizable'
    default:
      throw new GoetheError(
        'GOETHE_INVALID_ARGUMENT',
        `There is no consistency ${String(message)}; this version knows LOCAL (1) and LINEARIZABLE (2)`,
      )
  }
}

const durabilities: Record<Durability, DurabilityMessage> = {
  memory: DurabilityMessage.MEMORY,
  os: DurabilityMessage.OS,
  fsync: DurabilityMessage.FSYNC,
}

export function durabilityToMessage(durability: Durability): DurabilityMessage {
  return durabilities[durability]
}

/** An unknown value means the weakest durability. */
export function durabilityFromMessage(message: DurabilityMessage): Durability {
  if (message === DurabilityMessage.FSYNC) return 'fsync'
  return message === DurabilityMessage.OS ? 'os' : 'memory'
}

export function receiptToMessage(receipt: Receipt): ReceiptMessage {
  const { topic, firstId, firstSequence, count, durability, repeated } = receipt
  return create(ReceiptSchema, {
    topic,
    firstId,
    firstSequence: BigInt(firstSequence),
    count,
    durability: durabilityToMessage(durability),
    repeated,
  })
}

export function receiptFromMessage(message: ReceiptMessage): Receipt {
  const { topic, firstId, count, repeated } = message
  const firstSequence = Number(message.firstSequence)
  return {
    topic,
    firstId,
    lastId: firstId + BigInt(Math.max(count - 1, 0)),
    firstSequence,
    lastSequence: firstSequence + Math.max(count - 1, 0),
    count,
    durability: durabilityFromMessage(message.durability),
    repeated,
  }
}

export function eventToMessage(event: LogEvent): EventMessage {
  const { topic, id, sequence, payload, type = '', tags, attributes } = event
  const message: EventMessage = {
    $typeName: 'goethe.v1.Event',
    topic,
    id,
    sequence: BigInt(sequence),
    payload,
    type,
    tags: [...tags],
    metadata: attributes?.metadataJson ?? '',
  }
  const ms = carriedMs(attributes)
  if (ms !== undefined) message.time = timeField(ms)
  return message
}

export function eventFromMessage(message: EventMessage): LogEvent {
  const { topic, id, sequence, payload, type, tags, metadata, time } = message
  const attributes = withTime(attributesOf(type, tags, metadata), id, msOfTimeField(time))
  return new LogEvent(id, Number(sequence), topic, payload, attributes)
}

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
  const { topic, createdAt, first, last, count, bytes, retention } = description
  const kept = retentionToMessage(retention)
  return create(DescribeTopicResponseSchema, {
    topic,
    createdAtMs: BigInt(createdAt.getTime()),
    ...(first !== undefined && { first: placeToMessage(first) }),
    last: placeToMessage(last),
    count: BigInt(count),
    bytes: BigInt(bytes),
    ...(kept !== undefined && { retention: kept }),
  })
}

export function topicFromMessage(message: DescribeTopicResponse): TopicDescription {
  const { topic, createdAtMs, first, last, count, bytes, retention } = message
  return {
    topic,
    createdAt: new Date(Number(createdAtMs)),
    first: first === undefined ? undefined : placeFromMessage(first),
    last: placeFromMessage(last ?? create(EventPlaceSchema)),
    count: Number(count),
    bytes: Number(bytes),
    retention: retentionFromMessage(retention),
  }
}

function placeToMessage({ id, sequence, time }: EventPlace): EventPlaceMessage {
  const isInOrder = time.getTime() === dateOf(id).getTime()
  return create(EventPlaceSchema, {
    id,
    sequence: BigInt(sequence),
    ...(!isInOrder && { time: nanoseconds(time) }),
  })
}

function placeFromMessage({ id, sequence, time = id }: EventPlaceMessage): EventPlace {
  return { id, sequence: Number(sequence), time: dateOf(time) }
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

export function trimToMessage({ count, throughSequence, heldBy }: TrimResult): TrimTopicResponse {
  return create(TrimTopicResponseSchema, {
    count: BigInt(count),
    throughSequence: BigInt(throughSequence),
    heldBy: heldBy ?? '',
  })
}

export function trimFromMessage(message: TrimTopicResponse): TrimResult {
  return {
    count: Number(message.count),
    throughSequence: Number(message.throughSequence),
    heldBy: message.heldBy === '' ? undefined : message.heldBy,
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

export function verifyToMessage(step: VerifyStep): VerifyResponse {
  if (step.type === 'progress') {
    const { phase, checked } = step
    const value = { phase, checked: BigInt(checked) }
    return create(VerifyResponseSchema, { step: { case: 'progress', value } })
  }
  const { keyspace, topic, key, file, message } = step
  const value = {
    keyspace,
    key,
    message,
    ...(file !== undefined && { file }),
    ...(topic !== undefined && { topic }),
  }
  return create(VerifyResponseSchema, { step: { case: 'problem', value } })
}

/** Returns undefined for a step that only a later version knows. */
export function verifyFromMessage({ step }: VerifyResponse): VerifyStep | undefined {
  if (step.case === 'progress') {
    const { phase, checked } = step.value
    type Phase = Extract<VerifyStep, { type: 'progress' }>['phase']
    return { type: 'progress', phase: phase as Phase, checked: Number(checked) }
  }
  if (step.case !== 'problem') return undefined
  const { keyspace, topic, key, file, message } = step.value
  type Keyspace = Extract<VerifyStep, { type: 'problem' }>['keyspace']
  return {
    type: 'problem',
    keyspace: keyspace as Keyspace,
    topic,
    key,
    ...(file !== undefined && { file }),
    message,
  }
}

export function progressToMessage(progress: TransferProgress): TransferProgressMessage {
  const { events, bytes, lastId } = progress
  return create(TransferProgressSchema, { events: BigInt(events), bytes: BigInt(bytes), lastId })
}

export function progressFromMessage(message: TransferProgressMessage): TransferProgress {
  const { events, bytes, lastId } = message
  return { events: Number(events), bytes: Number(bytes), lastId }
}
