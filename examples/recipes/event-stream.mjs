// Live events for web pages, from a log that the application embeds. A page receives them with
// `new EventSource('/orders/live')`.
import { Readable } from 'node:stream'
import { toEventStream } from 'goethe/event-stream'

/** @import { EventLogApi } from 'goethe/core' */

const headers = { 'content-type': 'text/event-stream', 'cache-control': 'no-store' }

/**
 * New events of a topic. `lastId` is the header `Last-Event-ID`: a browser that connects again sends it.
 *
 * @param {EventLogApi} log
 * @param {string | null | undefined} lastId
 */
function live(log, lastId) {
  const from = lastId ? { after: BigInt(lastId) } : 'end'
  return toEventStream(log.read('orders', { from, follow: true }))
}

/** @param {import('express').Express} app @param {EventLogApi} log */
export function withExpress(app, log) {
  app.get('/orders/live', (request, response) => {
    response.writeHead(200, headers)
    const stream = Readable.from(live(log, request.get('last-event-id')))
    stream.pipe(response)
    response.once('close', () => stream.destroy())
  })
}

/** @param {import('fastify').FastifyInstance} app @param {EventLogApi} log */
export function withFastify(app, log) {
  app.get('/orders/live', (request, reply) => {
    const lastId = /** @type {string | undefined} */ (request.headers['last-event-id'])
    return reply.headers(headers).send(Readable.from(live(log, lastId)))
  })
}

/** @param {import('hono').Hono} app @param {EventLogApi} log */
export function withHono(app, log) {
  app.get('/orders/live', (context) => {
    return new Response(live(log, context.req.header('last-event-id')), { headers })
  })
}
