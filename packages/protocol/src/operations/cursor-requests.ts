/** The requests that change a cursor. A client and a forwarding member send the same ones. */
import { create } from '@bufbuild/protobuf'
import type { EventReference, Position } from '@goethe/core'
import { type CheckedQuery, checkPosition, isOverSeveral } from '@goethe/core/internal/arguments'
import {
  type CheckedCursor,
  type CursorWrites,
  checkReference,
  holdFields,
} from '@goethe/core/internal/cursor'
import { positionToMessage } from '../convert/positions.js'
import { queryToMessage } from '../convert/event-query.js'
import * as messages from '../messages.js'
import type { Send } from './operation.js'
import { eventLogMethods as methods } from '../services/service.js'

/** Identifies a cursor in a request. */
export interface CursorName {
  /** The name of its topics, as the log stores it. */
  readonly topic: string
  readonly consumer: string
  readonly hold?: CheckedCursor['hold']
}

/** Changes a cursor with the methods of the gRPC service. */
export function cursorWrites(cursor: CheckedCursor, send: Send): CursorWrites {
  return {
    async begin(from, signal) {
      const request = openCursorRequest(cursor, from, cursor.match)
      request.skipTrimmed = cursor.skipTrimmed
      const { id, sequence, session } = await send(methods.openCursor, request, signal)
      return { id, sequence: Number(sequence), session: Number(session) }
    },
    async commit(event, ownSession, point) {
      const request = commitCursorRequest(
        cursor,
        event,
        ownSession === undefined ? ownSession : BigInt(ownSession),
      )
      if (point !== undefined) request.point = point
      if (ownSession === undefined) request.match = queryToMessage(cursor.match)
      request.refusePassed = true
      const { session } = await send(methods.commitCursor, request)
      return Number(session)
    },
    async seek(position) {
      const { session } = await send(methods.seekCursor, seekCursorRequest(cursor, position))
      return Number(session)
    },
    async saveStart(from) {
      const request = openCursorRequest(cursor, from, cursor.match)
      request.ifUnused = true
      await send(methods.openCursor, request)
    },
    async delete() {
      const { topic, consumer } = cursor
      const request = create(messages.DeleteCursorRequestSchema, { topic, consumer })
      await send(methods.deleteCursor, request)
    },
  }
}

export function openCursorRequest(
  { topic, consumer, hold }: CursorName,
  from: Position | undefined,
  match?: CheckedQuery,
): messages.OpenCursorRequest {
  const request: messages.OpenCursorRequest = {
    $typeName: 'goethe.v1.OpenCursorRequest',
    topic,
    consumer,
    match: queryToMessage(match),
    ifUnused: false,
    boundedHold: false,
    skipTrimmed: false,
    session: 0n,
  }
  if (from !== undefined) request.from = positionToMessage(from)
  return Object.assign(request, holdFields(hold))
}

/** `session`: the session under which the caller owns the cursor; undefined takes it over. */
export function commitCursorRequest(
  { topic, consumer, hold }: CursorName,
  event: EventReference,
  session: bigint | undefined,
): messages.CommitCursorRequest {
  const { id, sequence } = checkReference(event, topic)
  const request: messages.CommitCursorRequest = {
    $typeName: 'goethe.v1.CommitCursorRequest',
    topic,
    consumer,
    id,
    sequence: BigInt(sequence),
    refusePassed: false,
    match: [],
    boundedHold: false,
  }
  if (session !== undefined) request.session = session
  return Object.assign(request, holdFields(hold))
}

export function seekCursorRequest(
  { topic, consumer, hold }: CursorName,
  position: Position,
): messages.SeekCursorRequest {
  checkPosition(position, !isOverSeveral(topic))
  return create(messages.SeekCursorRequestSchema, {
    topic,
    consumer,
    ...holdFields(hold),
    position: positionToMessage(position),
  })
}
