/**
 * Takes over, moves and deletes cursors. A client that has taken over a cursor identifies itself
 * with the session that it got.
 */
import { GoetheError, type Position } from '@goethe/core'
import { FutureStarts, wantedHold } from '@goethe/core/internal/cursor'
import type { FastifyInstance, FastifyReply } from 'fastify'
import type { ServedCursor } from '../../store/served-log.js'
import type { ServerContext } from '../../server-context.js'
import { logOf, sendJson } from '../call/call.js'
import { toJson } from '../call/event-json.js'
import { matchOf } from '../parameters/match.js'
import { parseCursorStart } from '../parameters/position.js'
import { answers, consumerParams, object } from '../parameters/schemas.js'
import {
  beginQuery,
  commitBody,
  commitQuery,
  cursorBeginBody,
  cursorSchema,
  cursorSeekBody,
  cursorSeekQuery,
} from './cursor-schemas.js'
import { type Warnings, warnCaller } from '../call/answer-warning.js'
import { type ConsumerParams, cursorPath, tags } from './cursor-path.js'

export function cursorMoveRoutes(app: FastifyInstance, context: ServerContext): void {
  // It finds the warning for a move to a position that the log has not reached yet.
  const starts = new FutureStarts(context.clock)
  const warnOfMove = async (
    reply: FastifyReply,
    cursor: ServedCursor,
    target: Position | undefined,
    reached: { id: bigint; sequence: number } | undefined,
  ): Promise<Warnings> =>
    warnCaller(reply, await starts.warningOfMove(logOf(reply.request), cursor, target, reached))
  app.post<{
    Params: ConsumerParams
    Querystring: { ifUnused?: boolean; skipTrimmed?: boolean; boundedHold?: boolean }
    Body: { from?: string; hold?: boolean; match?: string }
  }>(
    `${cursorPath}/begin`,
    {
      schema: {
        operationId: 'beginCursor',
        summary: 'Take over a cursor, to read after it and to commit with the returned session',
        tags,
        params: consumerParams,
        querystring: beginQuery,
        body: cursorBeginBody,
        response: answers(cursorSchema),
      },
    },
    async (request, reply) => {
      const { from } = request.body
      const hold = wantedHold(request.body.hold, request.query.boundedHold)
      const { topic, consumer } = request.params
      const { skipTrimmed } = request.query
      const match = matchOf(request.body)
      const cursor = logOf(request).cursor(topic, consumer, { hold, match, skipTrimmed })
      const position =
        from === undefined ? undefined : parseCursorStart('from', from, context.clock.now())
      // This only stores the start of a cursor that nobody has used, and does not take the cursor over.
      if (request.query.ifUnused && position !== undefined) {
        await cursor.saveStart?.(position)
        return sendJson(reply, toJson({ topic, consumer }))
      }
      const event = await cursor.begin(position)
      return sendJson(
        reply,
        answerOf(cursor, event, await warnOfMove(reply, cursor, position, event)),
      )
    },
  )
  app.post<{
    Params: ConsumerParams
    Querystring: { point?: string; match?: string; boundedHold?: boolean }
    Body: { id: string; sequence: number; session?: number; hold?: boolean }
  }>(
    `${cursorPath}/commit`,
    {
      schema: {
        operationId: 'commitCursor',
        summary: 'Commit all events up to and including this one',
        tags,
        params: consumerParams,
        querystring: commitQuery,
        body: commitBody,
        response: answers(cursorSchema),
      },
    },
    async (request, reply) => {
      const { id, sequence, session, hold } = request.body
      const { topic, consumer } = request.params
      const { point } = request.query
      const cursor = logOf(request).cursor(topic, consumer, {
        session,
        hold: wantedHold(hold, request.query.boundedHold),
        point,
        match: matchOf(request.query),
      })
      const event = { id: BigInt(id), sequence }
      await cursor.commit(event)
      return sendJson(reply, answerOf(cursor, event))
    },
  )
  app.post<{
    Params: ConsumerParams
    Querystring: { boundedHold?: boolean }
    Body: { to: string; session?: number; hold?: boolean }
  }>(
    `${cursorPath}/seek`,
    {
      schema: {
        operationId: 'seekCursor',
        summary: 'Move a cursor so that the nearest event at or after a position comes next',
        tags,
        params: consumerParams,
        querystring: cursorSeekQuery,
        body: cursorSeekBody,
        response: answers(cursorSchema),
      },
    },
    async (request, reply) => {
      const { to, session } = request.body
      const hold = wantedHold(request.body.hold, request.query.boundedHold)
      const { topic, consumer } = request.params
      const cursor = logOf(request).cursor(topic, consumer, { session, hold })
      const target = withoutCursor(parseCursorStart('to', to, context.clock.now()))
      await cursor.seek(target)
      const position = await cursor.position()
      const warned = await warnOfMove(reply, cursor, target, position)
      return sendJson(reply, answerOf(cursor, position ?? { id: 0n, sequence: 0 }, warned))
    },
  )
  app.delete<{ Params: ConsumerParams }>(
    cursorPath,
    {
      schema: {
        operationId: 'deleteCursor',
        summary: 'Delete a cursor',
        tags,
        params: consumerParams,
        response: answers(object({ deleted: { type: 'string' } })),
      },
    },
    async (request, reply) => {
      const { topic, consumer } = request.params
      await logOf(request).cursor(topic, consumer).delete()
      return sendJson(reply, toJson({ deleted: consumer }))
    },
  )
}

function answerOf(
  cursor: ServedCursor,
  { id, sequence }: { id: bigint; sequence: number },
  warned: Warnings = {},
): string {
  const { topic, consumer, session } = cursor
  return toJson({ topic, consumer, id, sequence, session, ...warned })
}

function withoutCursor(position: Position): Exclude<Position, { cursor: string }> {
  if (typeof position === 'object' && 'cursor' in position) {
    throw new GoetheError(
      'GOETHE_INVALID_ARGUMENT',
      "'to' cannot be another cursor; use an id or a time",
    )
  }
  return position
}
