/** Lists cursors, and tells where one is and what it has not handled. */
import { type Consistency, GoetheError } from '@goethe/core'
import { listPageDefault } from '@goethe/core/internal/basics'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { ServedCursor } from '../../store/served-log.js'
import { logOf, sendJson } from '../call/call.js'
import { toJson } from '../call/event-json.js'
import { matchOf } from '../parameters/match.js'
import {
  answers,
  consistencyProperties,
  consumerParams,
  idSchema,
  matchProperty,
  object,
} from '../parameters/schemas.js'
import { cursorSchema, cursorsQuery } from './cursor-schemas.js'
import { type ConsumerParams, cursorPath, tags } from './cursor-path.js'

interface ConsistencyQuery {
  consistency: Consistency
}

export function cursorReadRoutes(app: FastifyInstance): void {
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
    cursorPath,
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
      const cursor = await cursorOf(request)
      const [position, lag] = await Promise.all([cursor.position(), cursor.lag()])
      const none = { id: 0n, sequence: 0 }
      const startsAnew = request.query.checkStart ? await cursor.startsAnew?.() : undefined
      return sendJson(reply, toJson({ topic, consumer, ...(position ?? none), lag, startsAnew }))
    },
  )
  app.get<{ Params: ConsumerParams; Querystring: ConsistencyQuery & { match?: string } }>(
    `${cursorPath}/lag`,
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
      return sendJson(reply, toJson({ lag: await (await cursorOf(request)).lag() }))
    },
  )
  app.get<{ Params: ConsumerParams; Querystring: ConsistencyQuery & { match?: string } }>(
    `${cursorPath}/missed`,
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
      return sendJson(reply, toJson({ missedTo: await (await cursorOf(request)).missedTo() }))
    },
  )
}

/** Returns the cursor of a request, after confirming the consistency that the request asks for. */
async function cursorOf(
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
