/** Routes for monitoring: whether the server is alive, whether it is ready, and its metrics. */
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { isAuthRequired } from '../config/config-auth.js'
import { type Identity, everybody } from '../identity.js'
import { withMemberNumbers } from '../observe/member-numbers.js'
import { isOperator } from '../served-cluster.js'
import type { ServerContext } from '../server-context.js'
import { servesReads } from '../store/log-store.js'
import { storeReason } from '../store/store-reason.js'
import { identifyCallers, identityOf, presentsCredential, sendJson } from './call.js'
import { isForeignHost } from './host.js'
import { WorkList } from '../observe/work-list.js'
import { workMetrics } from '../observe/work-metrics.js'
import { seesWork } from '../auth/visible-work.js'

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
    const identity = await knownOf(request, context)
    if (context.mount) await context.database?.refresh()
    const readiness = readinessOf(context, identity)
    const store = context.storeState().type
    void reply.code(readiness.ready ? 200 : 503).header('cache-control', 'no-store')
    return sendJson(reply, JSON.stringify({ ...readiness, store }))
  })
}

/** Serves the metrics to every identified caller, or to everybody with `http.publicMetrics`. */
export async function metricsRoute(app: FastifyInstance, context: ServerContext): Promise<void> {
  if (!context.config.http.publicMetrics) identifyCallers(app, context)
  const workList = new WorkList(() => {
    // A scrape must not wait for a database that is away.
    const refusal = context.database && context.refusal()
    if (refusal !== undefined) throw refusal
    return context.logFor(everybody, { forward: false })
  }, context.clock)
  app.get('/metrics', hide, async (request, reply) => {
    const { registry } = context.metrics
    const identity = request.call.identity ?? (await knownOf(request, context))
    if (context.mount) await context.database?.refresh()
    const totals = await registry.metrics()
    const work = await workMetrics(await workList.get(), (topics) =>
      seesWork(identity?.grants ?? [], topics),
    )
    const seesMembers = identity !== undefined && isOperator(identity)
    const metrics = seesMembers ? totals : withMemberNumbers(totals)
    return reply.type(registry.contentType).send(`${metrics}\n${work}`)
  })
}

/**
 * Returns the identity of the caller, or undefined if it has no valid credentials: such a caller
 * still learns whether the server is ready.
 */
async function knownOf(
  request: FastifyRequest,
  context: ServerContext,
): Promise<Identity | undefined> {
  // A page of another website gets only what unknown callers get.
  if (isForeignHost(request, context.config)) return undefined
  // A probe without credentials does not count as a failed attempt.
  if (isAuthRequired(context.config.auth) && !presentsCredential(request)) return undefined
  return identityOf(request, context).catch(() => undefined)
}
