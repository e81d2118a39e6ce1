/** Pauses a consumer, ends its delays, sets its hold and describes its work. */
import type { DescribeConsumerOptions, EventQuery } from '@goethe/core'
import type { FastifyInstance } from 'fastify'
import { logOf, sendJson } from '../call/call.js'
import { toJson } from '../call/event-json.js'
import { selectingOptions } from '../parameters/misplaced-options.js'
import { answers, consumerParams, object } from '../parameters/schemas.js'
import { holdBody, retryBody, retrySchema, workQuery, workSchema } from './cursor-schemas.js'
import { type ConsumerParams, cursorPath, tags } from './cursor-path.js'

export function controlRoutes(app: FastifyInstance): void {
  pauseRoutes(app)
  retryRoute(app)
  holdRoute(app)
  workRoute(app)
}

function pauseRoutes(app: FastifyInstance): void {
  const response = answers(object({ paused: { type: 'boolean' } }))
  for (const [action, summary] of [
    ['pause', 'Pause a consumer: running jobs finish, and no others start'],
    ['resume', 'Resume a paused consumer'],
  ] as const) {
    app.post<{ Params: ConsumerParams }>(
      `${cursorPath}/${action}`,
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
    `${cursorPath}/retry`,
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
    `${cursorPath}/hold`,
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

function workRoute(app: FastifyInstance): void {
  app.get<{ Params: ConsumerParams; Querystring: DescribeConsumerOptions }>(
    `${cursorPath}/work`,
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
}
