/** Routes for probes: whether the server is alive, and whether it is ready. */
import type { FastifyInstance } from 'fastify'
import type { Identity } from '../../identity.js'
import type { ServerContext } from '../../server-context.js'
import { servesReads } from '../../store/log-store.js'
import { storeReason } from '../../store/store-reason.js'
import { sendJson } from '../call/call.js'
import { optionalIdentity } from '../access/optional-identity.js'

export interface Readiness {
  ready: boolean
  /** Why the server is not ready, or what does not work although it accepts requests. */
  reasons: string[]
}

/**
 * Returns whether the server is ready. It is not while it stops or cannot read the log, because
 * clients should then use another server. A log that is read-only for a while stays ready for its
 * readers.
 */
function readinessOf(
  { stopping, storeState }: ServerContext,
  identity: Identity | undefined,
): Readiness {
  const state = storeState()
  const reason = storeReason(state, identity)
  const reasons = [
    ...(stopping.aborted ? ['The server is stopping'] : []),
    ...(reason === undefined ? [] : [reason]),
    ...(state.type === 'closed' ? ['The log is closed'] : []),
  ]
  // A StatefulSet starts the missing members only when this one is ready.
  const waitsForStart = state.type === 'catching-up' && state.waitsForStart === true
  return {
    ready: !stopping.aborted && (servesReads(state) || waitsForStart),
    reasons,
  }
}

const hide = { schema: { hide: true } }

/** Health checks need no authentication, but authenticated callers may get more details. */
export function healthRoutes(app: FastifyInstance, context: ServerContext): void {
  app.get('/livez', hide, (_request, reply) => sendJson(reply, '{"alive":true}'))
  app.get('/readyz', hide, async (request, reply) => {
    const identity = await optionalIdentity(request, context)
    if (context.mount) await context.database?.refresh()
    const readiness = readinessOf(context, identity)
    const store = context.storeState().type
    void reply.code(readiness.ready ? 200 : 503).header('cache-control', 'no-store')
    return sendJson(reply, JSON.stringify({ ...readiness, store }))
  })
}
