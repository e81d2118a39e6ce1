/**
 * Cursors, which store the positions of consumers. A client that has taken over a cursor identifies
 * itself with the session that it got.
 */
import {
  type Consistency,
  type DeadLetterAction,
  type DescribeConsumerOptions,
  type EventQuery,
  GoetheError,
  type Position,
  type ReplayOptions,
} from '@goethe/core'
import { FutureStarts, listPageDefault, topicsOfCursor, wantedHold } from '@goethe/core/internal'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { ServedCursor } from '../../store/served-log.js'
import type { ServerContext } from '../../server-context.js'
import { logOf, sendJson } from '../call/call.js'
import { toJson } from '../call/event-json.js'
import { matchOf } from '../parameters/match.js'
import { selectingOptions } from '../parameters/misplaced-options.js'
import { parsePosition } from '../parameters/position.js'
import {
  answers,
  consistencyProperties,
  consumerParams,
  idSchema,
  matchProperty,
  object,
  topicParams,
} from '../parameters/schemas.js'
import {
  beginQuery,
  commitBody,
  commitQuery,
  cursorBeginBody,
  cursorSchema,
  cursorSeekBody,
  cursorSeekQuery,
  cursorsQuery,
  holdBody,
  replayBody,
  replaySchema,
  retryBody,
  retrySchema,
  settleLetterBody,
  workQuery,
  workSchema,
} from './cursor-schemas.js'
import { type Warnings, warnCaller } from '../call/answer-warning.js'

interface ConsumerParams {
  topic: string
  consumer: string
}

interface ConsistencyQuery {
  consistency: Consistency
}

const tags = ['cursors']
const path = '/topics/:topic/cursors/:consumer'

export function cursorRoutes(app: FastifyInstance, context: ServerContext): void {
  lookRoutes(app)
  moveRoutes(app, context)
  pauseRoutes(app)
  retryRoute(app)
  holdRoute(app)
  failedWorkRoutes(app)
}

function lookRoutes(app: FastifyInstance): void {
  app.get<{
    Querystring: {
      topic?: string
      consumer?: string
      markPlain?: boolean
      limit?: number
      afterTopic?: string
      afterConsumer?: string
    }
  }>(
    '/cursors',
    {
      schema: {
        operationId: 'listCursors',
        summary: 'List cursors',
        tags,
        querystring: cursorsQuery,
        response: answers(
          object({
            cursors: { type: 'array', items: cursorSchema },
            next: {
              ...object({ afterTopic: { type: 'string' }, afterConsumer: { type: 'string' } }),
              description: 'The parameters of the next page, if this one is full',
            },
          }),
        ),
      },
    },
    async (request, reply) => {
      const { afterTopic, afterConsumer, limit = listPageDefault, ...options } = request.query
      if ((afterTopic === undefined) !== (afterConsumer === undefined)) {
        throw new GoetheError(
          'GOETHE_INVALID_ARGUMENT',
          "'afterTopic' and 'afterConsumer' must be set together",
        )
      }
      const after =
        afterTopic === undefined ? undefined : { topic: afterTopic, consumer: afterConsumer! }
      const cursors = await logOf(request).cursors({ ...options, limit, after })
      const last = cursors[limit - 1]
      const next = last && { afterTopic: last.topic, afterConsumer: last.consumer }
      return sendJson(reply, toJson({ cursors, next }))
    },
  )
  app.get<{ Params: ConsumerParams; Querystring: ConsistencyQuery & { checkStart?: boolean } }>(
    path,
    {
      schema: {
        operationId: 'getCursor',
        summary: 'Get the position of a consumer, and how many events it has not handled',
        tags,
        params: consumerParams,
        querystring: object({
          checkStart: { type: 'boolean', description: 'Asks for `startsAnew` too' },
          ...consistencyProperties,
        }),
        response: answers(cursorSchema),
      },
    },
    async (request, reply) => {
      const { topic, consumer } = request.params
      const cursor = await lookedAt(request)
      const [position, lag] = await Promise.all([cursor.position(), cursor.lag()])
      const none = { id: 0n, sequence: 0 }
      const startsAnew = request.query.checkStart ? await cursor.startsAnew?.() : undefined
      return sendJson(reply, toJson({ topic, consumer, ...(position ?? none), lag, startsAnew }))
    },
  )
  app.get<{ Params: ConsumerParams; Querystring: ConsistencyQuery & { match?: string } }>(
    `${path}/lag`,
    {
      schema: {
        operationId: 'getLag',
        summary: 'Count the events that a consumer has not handled',
        tags,
        params: consumerParams,
        querystring: object({ match: matchProperty, ...consistencyProperties }),
        response: answers(object({ lag: { type: 'integer' } })),
      },
    },
    async (request, reply) => {
      return sendJson(reply, toJson({ lag: await (await lookedAt(request)).lag() }))
    },
  )
  app.get<{ Params: ConsumerParams; Querystring: ConsistencyQuery & { match?: string } }>(
    `${path}/missed`,
    {
      schema: {
        operationId: 'getMissed',
        summary: 'Get the id of the last unhandled event that a trim has removed, or 0',
        tags,
        params: consumerParams,
        querystring: object({ match: matchProperty, ...consistencyProperties }),
        response: answers(object({ missedTo: idSchema })),
      },
    },
    async (request, reply) => {
      return sendJson(reply, toJson({ missedTo: await (await lookedAt(request)).missedTo() }))
    },
  )
}

/** Returns the cursor of a request, after confirming the consistency that the request asks for. */
async function lookedAt(
  request: FastifyRequest<{
    Params: ConsumerParams
    Querystring: ConsistencyQuery & { match?: string }
  }>,
): Promise<ServedCursor> {
  const log = logOf(request)
  const match = matchOf(request.query)
  const cursor = log.cursor(request.params.topic, request.params.consumer, { match })
  if (request.query.consistency === 'linearizable') await log.confirm()
  return cursor
}

function pauseRoutes(app: FastifyInstance): void {
  const response = answers(object({ paused: { type: 'boolean' } }))
  for (const [action, summary] of [
    ['pause', 'Pause a consumer: running jobs finish, and no others start'],
    ['resume', 'Resume a paused consumer'],
  ] as const) {
    app.post<{ Params: ConsumerParams }>(
      `${path}/${action}`,
      {
        schema: {
          operationId: `${action}Consumer`,
          summary,
          tags,
          params: consumerParams,
          response,
        },
      },
      async (request, reply) => {
        await logOf(request)[`${action}Consumer`](request.params.topic, request.params.consumer)
        return sendJson(reply, toJson({ paused: action === 'pause' }))
      },
    )
  }
}

function retryRoute(app: FastifyInstance): void {
  app.post<{ Params: ConsumerParams; Body: { match?: EventQuery; id?: string } }>(
    `${path}/retry`,
    {
      // Without its selection, the call would end all delays.
      config: {
        neverIgnores: {
          names: [...selectingOptions, 'id', 'ids', 'eventId', 'sequence', 'limit', 'count'],
          remedy: "A retry takes only 'match' and 'id', in the body",
        },
      },
      schema: {
        operationId: 'retryNow',
        summary: 'Make the delayed retries and postponed jobs of a consumer due now',
        tags,
        params: consumerParams,
        body: retryBody,
        response: answers(retrySchema),
      },
    },
    async (request, reply) => {
      const { topic, consumer } = request.params
      const { match, id } = request.body ?? {}
      const options = { match, id: id === undefined ? undefined : BigInt(id) }
      return sendJson(reply, toJson(await logOf(request).retryNow(topic, consumer, options)))
    },
  )
}

function holdRoute(app: FastifyInstance): void {
  const summary = 'Set or release the hold of a consumer, without moving it'
  const response = answers(object({ exists: { type: 'boolean' } }))
  app.post<{ Params: ConsumerParams; Body: { hold: boolean } }>(
    `${path}/hold`,
    {
      schema: {
        operationId: 'setHold',
        summary,
        tags,
        params: consumerParams,
        body: holdBody,
        response,
      },
    },
    async (request, reply) => {
      const { topic, consumer } = request.params
      const exists = await logOf(request).setHold(topic, consumer, request.body.hold)
      return sendJson(reply, toJson({ exists }))
    },
  )
}

function failedWorkRoutes(app: FastifyInstance): void {
  app.get<{ Params: ConsumerParams; Querystring: DescribeConsumerOptions }>(
    `${path}/work`,
    {
      schema: {
        operationId: 'describeConsumer',
        summary: 'Count the workers of a consumer, and list its running and retrying events',
        tags,
        params: consumerParams,
        querystring: workQuery,
        response: answers(workSchema),
      },
    },
    async (request, reply) => {
      const { topic, consumer } = request.params
      const { limit, backlog } = request.query
      return sendJson(
        reply,
        toJson(await logOf(request).describeConsumer(topic, consumer, { limit, backlog })),
      )
    },
  )
  app.post<{ Params: { topic: string }; Body: { id: string; action: DeadLetterAction } }>(
    '/topics/:topic/settle',
    {
      schema: {
        operationId: 'settleDeadLetter',
        summary: 'Retry or discard one dead letter',
        tags,
        params: topicParams,
        body: settleLetterBody,
        response: answers(object({ settled: { type: 'boolean' } })),
      },
    },
    async (request, reply) => {
      const { id, action } = request.body
      const settled = await logOf(request).settleDeadLetter(
        request.params.topic,
        BigInt(id),
        action,
      )
      return sendJson(reply, toJson({ settled }))
    },
  )
  app.post<{ Params: { topic: string }; Body: ReplayOptions & { consumerTopics?: string } }>(
    '/topics/:topic/replay',
    {
      schema: {
        operationId: 'replayDeadLetters',
        summary: 'Give dead letters back to the consumers that gave them up',
        tags,
        params: topicParams,
        body: replayBody,
        response: answers(replaySchema),
      },
    },
    async (request, reply) => {
      const { topic } = request.params
      const { consumerTopics, ...options } = request.body ?? {}
      const within =
        consumerTopics === undefined ? undefined : [topicsOfCursor(consumerTopics)].flat()
      const replayed = await logOf(request).replayDeadLetters(topic, { within, ...options })
      return sendJson(reply, toJson(replayed))
    },
  )
}

function moveRoutes(app: FastifyInstance, context: ServerContext): void {
  const starts = new FutureStarts(context.clock)
  const warnOfMove = async (
    reply: FastifyReply,
    cursor: ServedCursor,
    target: Position | undefined,
    place: { id: bigint; sequence: number } | undefined,
  ): Promise<Warnings> =>
    warnCaller(reply, await starts.warningOfMove(logOf(reply.request), cursor, target, place))
  app.post<{
    Params: ConsumerParams
    Querystring: { ifUnused?: boolean; skipTrimmed?: boolean; boundedHold?: boolean }
    Body: { from?: string; hold?: boolean; match?: string }
  }>(
    `${path}/begin`,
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
        from === undefined ? undefined : parsePosition('from', from, context.clock.now())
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
    `${path}/commit`,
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
    `${path}/seek`,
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
      const target = withoutCursor(parsePosition('to', to, context.clock.now()))
      await cursor.seek(target)
      const position = await cursor.position()
      const warned = await warnOfMove(reply, cursor, target, position)
      return sendJson(reply, answerOf(cursor, position ?? { id: 0n, sequence: 0 }, warned))
    },
  )
  app.delete<{ Params: ConsumerParams }>(
    path,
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
