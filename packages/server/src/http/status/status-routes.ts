import type { FastifyInstance } from 'fastify'
import { visibleBucket } from '../../served-bucket.js'
import type { ServerContext } from '../../server-context.js'
import { storeReason } from '../../store/store-reason.js'
import { logOf, sendJson } from '../call/call.js'
import { toJson } from '../call/event-json.js'
import { answers, idSchema } from '../parameters/schemas.js'

/** The status of the log. */
export function statusRoutes(app: FastifyInstance, context: ServerContext): void {
  app.get(
    '/status',
    {
      schema: {
        operationId: 'getStatus',
        summary: 'Get the status of the log',
        tags: ['log'],
        response: answers({
          type: 'object',
          properties: {
            id: { type: 'string', format: 'uuid' },
            lastId: idSchema,
            writable: { type: 'boolean' },
            keepsTimes: {
              type: 'boolean',
              description:
                'Missing in release 0.13, which gives an event out of order the time of its id',
            },
            isInCluster: {
              type: 'boolean',
              description: 'Missing unless the server is a member of a cluster',
            },
            bucket: {
              type: 'object',
              description: 'How the log and its bucket differ, if it has one',
              additionalProperties: true,
            },
            postgres: {
              type: 'object',
              description: 'The state of the database, if the log is in PostgreSQL',
              additionalProperties: true,
            },
            store: {
              type: 'object',
              properties: { type: { type: 'string' }, reason: { type: 'string' } },
            },
          },
          additionalProperties: true,
        }),
      },
    },
    async (request, reply) => {
      await context.database?.refresh()
      const status = logOf(request).status()
      const state = context.storeState()
      const reason = storeReason(state, request.call.identity)
      const store = { type: state.type, ...(reason !== undefined && { reason }) }
      const bucket = visibleBucket(status, context, request.call.identity)
      const postgres = context.database?.statusFor(request.call.identity)
      const isInCluster = context.cluster && true
      return sendJson(
        reply,
        toJson({ ...status, store, bucket, postgres, isInCluster, keepsTimes: true }),
      )
    },
  )
}
