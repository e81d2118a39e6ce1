import { createHash, timingSafeEqual } from 'node:crypto'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { type Caller, type ServableLog, createHandler } from 'goethe/server'

/** The console knows neither the schemas nor the rules of accounts, so its users must not append. */
const auditor: Caller = { name: 'auditor', grants: [{ topics: { prefix: '' }, rights: ['read'] }] }

const hashOf = (text: string): Buffer => createHash('sha256').update(text).digest()

/** Shows the console at /admin/log. The browser's own dialog stands in for your login. */
export async function mountConsole(
  api: FastifyInstance,
  log: ServableLog,
  password: string,
): Promise<void> {
  const wanted = hashOf(`Basic ${Buffer.from(`auditor:${password}`).toString('base64')}`)
  const isAuditor = ({ headers }: FastifyRequest): boolean =>
    timingSafeEqual(hashOf(headers.authorization ?? ''), wanted)
  const handler = await createHandler(log, {
    basePath: '/admin/log',
    authorize: (request: FastifyRequest) => isAuditor(request) && auditor,
  })
  api.get('/admin/log*', (request, reply) => {
    if (isAuditor(request)) handler(request, reply)
    else void reply.code(401).header('www-authenticate', 'Basic realm="ledger"').send()
  })
  api.addHook('preClose', () => handler.close())
}
