/** The route `/metrics`, which Prometheus scrapes. */
import type { FastifyInstance } from 'fastify'
import { seesWork } from '../../auth/visible-work.js'
import { isOperator } from '../../grants.js'
import { everybody } from '../../identity.js'
import { withMemberNumbers } from '../../observe/member-numbers.js'
import { WorkList } from '../../observe/work-list.js'
import { workMetrics } from '../../observe/work-metrics.js'
import type { ServerContext } from '../../server-context.js'
import { identifyCallers } from '../call/call.js'
import { optionalIdentity } from '../access/optional-identity.js'

/** Serves the metrics to every identified caller, or to everybody with `http.publicMetrics`. */
export async function metricsRoute(app: FastifyInstance, context: ServerContext): Promise<void> {
  if (!context.config.http.publicMetrics) identifyCallers(app, context)
  const workList = new WorkList(() => {
    // A scrape must not wait for a database that is away.
    const refusal = context.database && context.refusal()
    if (refusal !== undefined) throw refusal
    return context.logFor(everybody, { forward: false })
  }, context.clock)
  app.get('/metrics', { schema: { hide: true } }, async (request, reply) => {
    const { registry } = context.metrics
    const identity = request.call.identity ?? (await optionalIdentity(request, context))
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
