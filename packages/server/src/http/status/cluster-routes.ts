import type { FastifyInstance } from 'fastify'
import { forbidden } from '../../auth/authorized-log.js'
import { isOperator } from '../../grants.js'
import { clusterOf, publicPart } from '../../served-cluster.js'
import type { ServerContext } from '../../server-context.js'
import { identifyCallers, sendJson } from '../call/call.js'
import { toJson } from '../call/event-json.js'
import { answers, object } from '../parameters/schemas.js'

const handOverQuery = object({
  to: {
    type: 'string',
    description: 'The next leader. Default: the in-sync member with the most entries',
  },
  epoch: {
    type: 'integer',
    minimum: 0,
    description: 'The present epoch. If a later one has begun, the request has no effect',
  },
})

/**
 * Describes the cluster to every identified caller. Only callers with `admin` on `*` see its
 * members.
 */
export async function clusterRoute(app: FastifyInstance, context: ServerContext): Promise<void> {
  identifyCallers(app, context)
  app.get('/cluster', { schema: { hide: true } }, (request, reply) => {
    const status = clusterOf(context.cluster).status()
    const { identity } = request.call
    const isFull = identity !== undefined && isOperator(identity)
    return sendJson(reply, toJson(isFull ? status : publicPart(status)))
  })
}

/** The operators' commands to the cluster over HTTP. */
export function handOverRoute(app: FastifyInstance, context: ServerContext): void {
  app.post<{ Querystring: { to?: string; epoch?: number } }>(
    '/cluster/handover',
    {
      schema: {
        operationId: 'handOver',
        summary:
          'Hand over the leadership of the cluster to another member; only the leader accepts this',
        tags: ['cluster'],
        querystring: handOverQuery,
        response: answers(
          object({ leader: { type: 'string' }, epoch: { type: 'integer', minimum: 0 } }),
        ),
      },
    },
    async (request, reply) => {
      const { identity } = request.call
      if (identity === undefined || !isOperator(identity)) throw forbidden('admin', '*')
      const cluster = clusterOf(context.cluster)
      const { to, epoch = cluster.status().epoch } = request.query
      await cluster.handOver(epoch, { to })
      const after = cluster.status()
      return sendJson(reply, toJson({ leader: after.leader, epoch: after.epoch }))
    },
  )
}
