/**
 * Decides which web pages may use the server. A page of any site can send requests to a server on
 * its visitor's machine. Browsers send the origin of the page, and the server refuses origins that
 * are not allowed.
 */
import { GoetheError } from '@goethe/core'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { ServerContext } from '../../server-context.js'

export function checkOrigins(app: FastifyInstance, { config }: ServerContext): void {
  const { allowedOrigins } = config.http
  app.addHook('onRequest', async (request, reply) => {
    const { origin } = request.headers
    if (origin === undefined) return
    const allowed = allowedOrigins.includes('*') || allowedOrigins.includes(origin)
    if (!allowed && !isSameOrigin(request, origin)) {
      throw forbidden(
        `Pages of ${origin.slice(0, 100)} are not in http.allowedOrigins. A proxy in front of the console must keep the Host header`,
      )
    }
    if (!allowed) return
    allow(request, reply, allowedOrigins.includes('*') ? '*' : origin)
    if (request.method === 'OPTIONS') return reply.code(204).send()
  })
  // Browsers send preflight requests for any path. The hook above answers them for allowed origins.
  app.options('/*', { schema: { hide: true } }, (_request, reply) => reply.code(204).send())
}

/** The headers of the Durable Streams protocol. */
const streamRequestHeaders =
  'if-none-match, producer-epoch, producer-id, producer-seq, stream-closed, stream-expires-at, ' +
  'stream-fork-offset, stream-fork-sub-offset, stream-forked-from, stream-seq, stream-ttl'
const streamAnswerHeaders =
  'etag, location, producer-epoch, producer-expected-seq, producer-received-seq, producer-seq, ' +
  'stream-closed, stream-cursor, stream-expires-at, stream-next-offset, ' +
  'stream-sse-data-encoding, stream-ttl, stream-up-to-date'

function allow({ headers }: FastifyRequest, reply: FastifyReply, origin: string): void {
  // The extensions of CloudEvents may have any name.
  const asked = headers['access-control-request-headers']?.toLowerCase().split(',') ?? []
  const attributes = asked.map((name) => name.trim()).filter((name) => /^ce-[\w-]+$/.test(name))
  void reply.headers({
    'access-control-allow-origin': origin,
    'access-control-allow-methods': 'GET, POST, PUT, DELETE',
    'access-control-allow-headers':
      'authorization, content-encoding, content-type, last-event-id, goethe-expect, goethe-producer-id, ' +
      `goethe-producer-sequence, goethe-time, idempotency-key, traceparent, tracestate, ${[streamRequestHeaders, ...attributes].join(', ')}`,
    'access-control-expose-headers': `retry-after, ${streamAnswerHeaders}, *`,
    'access-control-max-age': '600',
    vary: 'origin',
  })
}

/**
 * An HTTPS page may belong to this site even if the request has arrived over plain HTTP, because a
 * proxy may decrypt TLS.
 */
export function isSameOrigin({ protocol, host }: FastifyRequest, origin: string): boolean {
  return origin === `${protocol}://${host}` || origin === `https://${host}`
}

function forbidden(message: string): GoetheError {
  return new GoetheError('GOETHE_FORBIDDEN', message)
}
