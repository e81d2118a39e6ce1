// Live events for web pages, from a log that the application embeds. A page receives them with
// `new EventSource('/orders/live')`. Abort `signal` on SIGTERM, or the server waits for each open page.
import { Readable, finished } from 'node:stream'
import { toEventStream } from 'goethe/event-stream'

/** @import { EventLogApi } from 'goethe/core' */

const headers = { 'content-type': 'text/event-stream', 'cache-control': 'no-store' }

/**
 * New events of a topic. `lastId` is the header `Last-Event-ID`: a browser that connects again sends it.
 *
 * @param {EventLogApi} log
 * @param {string | null | undefined} lastId
 * @param {AbortSignal} [signal]
 */
async function live(log, lastId, signal) {
  const after = lastId ? BigInt(lastId) : ((await log.seek('orders', 'end'))?.id ?? 0n)
  const events = log.read('orders', { from: { after }, follow: true, signal })
  return toEventStream(events, { beginsAfter: after })
}

/** @param {import('express').Express} app @param {EventLogApi} log @param {AbortSignal} [signal] */
export function withExpress(app, log, signal) {
  app.get('/orders/live', async (request, response, next) => {
    try {
      const stream = Readable.from(await live(log, request.get('last-event-id'), signal))
      response.writeHead(200, headers)
      stream.pipe(response)
      finished(response, () => stream.destroy()) // also if the page has left already
    } catch (error) {
      next(error) // Express 4 does not catch it
    }
  })
}

/** @param {import('fastify').FastifyInstance} app @param {EventLogApi} log @param {AbortSignal} [signal] */
export function withFastify(app, log, signal) {
  app.get('/orders/live', async (request, reply) => {
    const lastId = /** @type {string | undefined} */ (request.headers['last-event-id'])
    const stream = Readable.from(await live(log, lastId, signal))
    return reply.headers(headers).send(stream)
  })
}

/** @param {import('hono').Hono} app @param {EventLogApi} log @param {AbortSignal} [signal] */
export function withHono(app, log, signal) {
  app.get('/orders/live', async (context) => {
    return new Response(await live(log, context.req.header('last-event-id'), signal), { headers })
  })
}
