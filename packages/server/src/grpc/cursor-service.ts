/**
 * The gRPC methods for cursors. The server keeps no cursor object between calls. A client that takes a cursor over gets
 * a *session* number, and passes it with its commits, so that the log can refuse those of an earlier reader.
 */
import { wantedHold } from '@goethe/core/internal/cursor'
import {
  consistencyFromMessage,
  create,
  cursorPositionToMessage,
  messages,
  notEmpty,
  positionFromMessage,
  queryFromMessage,
} from '@goethe/protocol'
import { type Position, isGoetheError } from '@goethe/core'
import type { ServedCursor, ServedLog } from '../store/served-log.js'

export async function openCursor(
  log: ServedLog,
  request: messages.OpenCursorRequest,
): Promise<messages.OpenCursorResponse> {
  return await beginCursor(cursorToOpen(log, request), request)
}

export function cursorToOpen(
  log: ServedLog,
  { topic, consumer, hold, boundedHold, match, skipTrimmed, session }: messages.OpenCursorRequest,
): ServedCursor {
  return log.cursor(topic, consumer, {
    hold: wantedHold(hold, boundedHold),
    skipTrimmed,
    session: session === 0n ? undefined : Number(session),
    ...(match.length > 0 && { match: queryFromMessage(match) }),
  })
}

export async function beginCursor(
  cursor: ServedCursor,
  { from, ifUnused }: messages.OpenCursorRequest,
): Promise<messages.OpenCursorResponse> {
  const position = positionFromMessage(from)
  // This only stores the start of a cursor that nobody has used, and does not take the cursor over.
  if (ifUnused && position !== undefined) {
    await cursor.saveStart?.(position)
    return create(messages.OpenCursorResponseSchema)
  }
  const { id, sequence } = await cursor.begin(position)
  return {
    $typeName: 'goethe.v1.OpenCursorResponse',
    pageIsChecked: false,
    session: BigInt(cursor.session ?? 0),
    id,
    sequence: BigInt(sequence),
  }
}

export async function getCursor(
  log: ServedLog,
  { topic, consumer, consistency, match, checkStart, onlyMissed }: messages.GetCursorRequest,
): Promise<messages.GetCursorResponse> {
  const cursor = log.cursor(topic, consumer)
  const matching = match.length === 0 ? undefined : { match: queryFromMessage(match) }
  if (consistencyFromMessage(consistency) === 'linearizable') await log.confirm()
  // `missedTo` is the last unhandled event that a trim has removed, or 0n.
  if (onlyMissed) {
    const missedTo = await log.cursor(topic, consumer, matching).missedTo()
    return create(messages.GetCursorResponseSchema, { missedTo })
  }
  const [position, lag] = [await cursor.position(), await cursor.lag()]
  const matchingLag = matching && (await log.cursor(topic, consumer, matching).lag())
  return create(messages.GetCursorResponseSchema, {
    lag: BigInt(lag),
    startsAnew: checkStart && (await cursor.startsAnew?.()) === true,
    ...(matchingLag !== undefined && { matchingLag: BigInt(matchingLag) }),
    ...(position !== undefined && { position: cursorPositionToMessage(position) }),
  })
}

export async function commitCursor(
  log: ServedLog,
  {
    topic,
    consumer,
    id,
    sequence,
    session,
    hold,
    boundedHold,
    point,
    refusePassed,
    match,
  }: messages.CommitCursorRequest,
  keepsOrder = true,
): Promise<messages.CommitCursorResponse> {
  const cursor = log.cursor(topic, consumer, {
    hold: wantedHold(hold, boundedHold),
    point,
    session: session === undefined ? undefined : Number(session),
    ...(match.length > 0 && { match: queryFromMessage(match) }),
  })
  // In PostgreSQL, a client's later commit can finish first. The earlier one is then no error, unless the client wants
  // one.
  const mayBeOvertaken = !keepsOrder && session !== undefined && !refusePassed
  await cursor.commit({ id, sequence: Number(sequence) }).catch((error: unknown) => {
    if (!mayBeOvertaken || !isGoetheError(error, 'GOETHE_ALREADY_COMMITTED')) throw error
  })
  return { $typeName: 'goethe.v1.CommitCursorResponse', session: BigInt(cursor.session ?? 0) }
}

export async function seekCursor(
  log: ServedLog,
  { topic, consumer, position, hold, boundedHold }: messages.SeekCursorRequest,
): Promise<messages.SeekCursorResponse> {
  const cursor = log.cursor(topic, consumer, { hold: wantedHold(hold, boundedHold) })
  const at = notEmpty(positionFromMessage(position), 'The position')
  await cursor.seek(at as Exclude<Position, { cursor: string }>)
  return create(messages.SeekCursorResponseSchema, { session: BigInt(cursor.session ?? 0) })
}

export async function deleteCursor(
  log: ServedLog,
  { topic, consumer }: messages.DeleteCursorRequest,
): Promise<messages.DeleteCursorResponse> {
  await log.cursor(topic, consumer).delete()
  return create(messages.DeleteCursorResponseSchema)
}
