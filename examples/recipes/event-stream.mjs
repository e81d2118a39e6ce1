// Live events for web pages, from a log that the application embeds. A page receives them with
// `new EventSource('/orders/live')`.
import { Readable, finished } from 'node:stream'
import { toEventStream } from 'goethe/event-stream'

/** @import { EventLogApi } from 'goethe/core' */

const headers = { 'content-type': 'text/event-stream', 'cache-control': 'no-store' }

/**
 * New events of a topic. `lastId` is the header `Last-Event-ID`: a browser that connects again sends it.
 *
 * @param {EventLogApi} log
 * @param {string | null | undefined} lastId
 */
async function live(log, lastId) {
  const after = lastId ? BigInt(lastId) : ((await log.seek('orders', 'end'))?.id ?? 0n)
  const events = log.read('orders', { from: { after }, follow: true })
  return toEventStream(events, { beginsAfter: after })
}

/** @param {import('express').Express} app @param {EventLogApi} log */
export function withExpress(app, log) {
  app.get('/orders/live', async (request, response) => {
    const stream = Readable.from(await live(log, request.get('last-event-id')))
    response.writeHead(200, headers)
    stream.pipe(response)
    finished(response, () => stream.destroy()) // also if the page has left already
  })
}

/** @param {import('fastify').FastifyInstance} app @param {EventLogApi} log */
export function withFastify(app, log) {
  app.get('/orders/live', async (request, reply) => {
    const lastId = /** @type {string | undefined} */ (request.headers['last-event-id'])
    const stream = Readable.from(await live(log, lastId))
    return reply.headers(headers).send(stream)
  })
}

/** @param {import('hono').Hono} app @param {EventLogApi} log */
export function withHono(app, log) {
  app.get('/orders/live', async (context) => {
    return new Response(await live(log, context.req.header('last-event-id')), { headers })
  })
}
