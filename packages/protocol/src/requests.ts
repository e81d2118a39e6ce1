/** Requests that a client and a forwarding member build alike, from checked arguments. */
import { create } from '@bufbuild/protobuf'
import type {
  EventReference,
  Position,
  RedactOptions,
  OwnReplayOptions,
  ReplayResult,
  Retention,
  TopicSelector,
  TrimOptions,
} from '@goethe/core'
import {
  type CheckedQuery,
  checkOptions,
  checkPosition,
  checkRedact,
  checkReference,
  checkReplay,
  checkRetention,
  isOverSeveral,
  nameBytes,
} from '@goethe/core/contract'
import { positionToMessage, retentionToMessage, selectorToMessage } from './convert.js'
import { queryToMessage } from './event-query.js'
import * as messages from './messages.js'

/** Identifies a cursor in a request. */
export interface CursorName {
  /** The name of its topics, as the log stores it. */
  readonly topic: string
  readonly consumer: string
  readonly hold?: boolean | undefined
}

export function trimTopicRequest(topic: string, options: TrimOptions): messages.TrimTopicRequest {
  checkOptions(options, ['before'])
  nameBytes('topic', topic)
  checkPosition(options?.before, true)
  return create(messages.TrimTopicRequestSchema, {
    topic,
    before: positionToMessage(options.before),
  })
}

export function replayDeadLettersRequest(
  topic: string,
  options: OwnReplayOptions = {},
): messages.ReplayDeadLettersRequest {
  const { match, limit } = checkReplay(topic, options)
  return create(messages.ReplayDeadLettersRequestSchema, {
    topic,
    match: queryToMessage(match),
    consumer: options.consumer ?? '',
    within: (options.within ?? []).map(selectorToMessage),
    ...(limit !== Infinity && { limit: BigInt(limit) }),
  })
}

export function replayFromMessage({
  count,
  unknown,
}: messages.ReplayDeadLettersResponse): ReplayResult {
  return { count: Number(count), unknown: Number(unknown) }
}

export function redactEventsRequest(
  topics: TopicSelector,
  options: RedactOptions,
): messages.RedactEventsRequest {
  const { query, reason, keepTags, dryRun } = checkRedact(topics, options)
  return create(messages.RedactEventsRequestSchema, {
    topics: selectorToMessage(topics),
    match: queryToMessage(query),
    ...(keepTags.length > 0 || dryRun ? { settings: { reason, keepTags, dryRun } } : { reason }),
  })
}

export function setRetentionRequest(
  topic: string,
  retention: Retention | null,
): messages.SetRetentionRequest {
  const kept = retentionToMessage(checkRetention(retention))
  nameBytes('topic', topic)
  return create(messages.SetRetentionRequestSchema, {
    topic,
    ...(kept !== undefined && { retention: kept }),
  })
}

export function deleteTopicRequest(topic: string): messages.DeleteTopicRequest {
  nameBytes('topic', topic)
  return create(messages.DeleteTopicRequestSchema, { topic })
}

export function openCursorRequest(
  cursor: CursorName,
  from: Position | undefined,
  match?: CheckedQuery,
): messages.OpenCursorRequest {
  return create(messages.OpenCursorRequestSchema, {
    ...named(cursor),
    match: queryToMessage(match),
    ...(from !== undefined && { from: positionToMessage(from) }),
  })
}

/** `session`: the session under which the caller owns the cursor; undefined takes it over. */
export function commitCursorRequest(
  cursor: CursorName,
  event: EventReference,
  session: bigint | undefined,
): messages.CommitCursorRequest {
  const { id, sequence } = checkReference(event, cursor.topic)
  return create(messages.CommitCursorRequestSchema, {
    ...named(cursor),
    id,
    sequence: BigInt(sequence),
    ...(session !== undefined && { session }),
  })
}

export function seekCursorRequest(
  cursor: CursorName,
  position: Position,
): messages.SeekCursorRequest {
  checkPosition(position, !isOverSeveral(cursor.topic))
  return create(messages.SeekCursorRequestSchema, {
    ...named(cursor),
    position: positionToMessage(position),
  })
}

function named({ topic, consumer, hold }: CursorName): CursorName {
  return { topic, consumer, ...(hold !== undefined && { hold }) }
}
