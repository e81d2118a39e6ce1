/** The state of one HTTP request while the server handles it. */
import type { Readable } from 'node:stream'
import type { TLSSocket } from 'node:tls'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { Release } from '../../limits/admission.js'
import { addressOf } from '../../limits/connections.js'
import type { ClientCertificate, Identity } from '../../identity.js'
import type { ServedLog } from '../../store/served-log.js'
import type { ServerContext } from '../../server-context.js'
import type { RequestSpan } from '../../observe/tracing.js'
import { keepSessionUnsaved } from './stale-session.js'

export interface Call {
  readonly span: RequestSpan
  /** Counts the request as ended, with its error code or 'OK'. */
  end: (code: string) => void
  /** The error code of the response, or 'OK'. */
  code: string
  identity: Identity | undefined
  /** The log, restricted to the caller's rights. Undefined on routes without authentication. */
  log: ServedLog | undefined
  /** Registers a function for `release`, or calls it at once if `release` has already run. */
  releaseAtEnd(release: Release): void
  /** Frees what the request holds, such as its bytes in flight. It runs when the request ends, or earlier by a call. */
  release(): void
  /** Frees what the request holds now. Unlike after `release`, it can hold more afterwards. */
  releaseSoFar(): void
  /** Fires when the client goes away before it has the whole response. */
  readonly gone: AbortSignal
}

declare module 'fastify' {
  interface FastifyRequest {
    call: Call
  }
  interface FastifyContextConfig {
    /** Describes the body in /openapi.json, for a route that parses it itself. */
    describedBody?: unknown
    /** True for a route whose callers may have a ticket instead of a token. */
    acceptsTicket?: boolean
  }
}

/** Creates the call of each request with its span and metrics, and logs the request at its end. */
export function trackCalls(app: FastifyInstance, context: ServerContext): void {
  const { metrics, tracing, logger } = context
  app.decorateRequest('call', null as unknown as Call)
  app.addHook('onRequest', (request, reply, done) => {
    const method = methodOf(request)
    const span = tracing.begin(method, (name) => headerOf(request, name), {
      'http.request.method': request.method,
      'http.route': request.routeOptions.url ?? '',
    })
    const gone = new AbortController()
    const releases: Release[] = []
    let released = false
    const releaseSoFar = (): void => {
      for (const one of releases.splice(0)) one()
    }
    const release = (): void => {
      released = true
      releaseSoFar()
    }
    const call: Call = {
      span,
      end: metrics.request('http', method),
      code: 'OK',
      identity: undefined,
      log: undefined,
      releaseAtEnd: (one) => {
        if (released) one()
        else releases.push(one)
      },
      release,
      releaseSoFar,
      gone: gone.signal,
    }
    request.call = call
    // 'close' follows every end of a request, not only a complete response.
    reply.raw.once('close', () => {
      if (!reply.raw.writableFinished) {
        if (call.code === 'OK') call.code = 'GOETHE_ABORTED'
        gone.abort()
      }
      release()
      call.end(call.code)
      span.end(call.code)
      const { method: verb, routeOptions } = request
      const { statusCode: status, elapsedTime } = reply
      const durationMs = Math.round(elapsedTime * 10) / 10
      const { code, identity } = call
      logger.debug(
        { method: verb, route: routeOptions.url, status, code, caller: identity?.name, durationMs },
        'request',
      )
    })
    span.run(done)
  })
}

/** Counts the request as a stream from now on, because its duration says nothing. */
export function becomeStream(request: FastifyRequest, { metrics, mount }: ServerContext): void {
  // With `mount`, the request comes from the application's own HTTP server, whose middleware may keep a session.
  if (mount) keepSessionUnsaved(request.raw)
  request.call.end = metrics.stream('http', methodOf(request))
}

/** Returns the log, restricted to the rights of the request's caller. */
export function logOf(request: FastifyRequest): ServedLog {
  const { log } = request.call
  if (log === undefined)
    throw new Error('Broken invariant: this route needs the identity of its caller')
  return log
}

/** Identifies the caller of each request and counts the request, for all routes of an instance. */
export function identifyCallers(app: FastifyInstance, context: ServerContext): void {
  app.addHook('onRequest', async (request: FastifyRequest, reply: FastifyReply) => {
    // A cache knows neither who may read an answer, nor when its events are redacted.
    if (request.method === 'GET' || request.method === 'HEAD')
      void reply.header('cache-control', 'no-store')
    const identity = await identityOf(request, context)
    context.connections.known(addressOf(request.raw.socket))
    context.admission.request(identity)
    request.call.identity = identity
    request.call.log = context.logFor(identity)
  })
}

/** Identifies the caller of a request. Rejects as `Identify` does. */
export async function identityOf(
  request: FastifyRequest,
  context: ServerContext,
): Promise<Identity> {
  // Inside the application's own HTTP server, its `authorize` has identified the caller already.
  if (context.mount !== undefined) return context.mount(request.raw).identity
  const { ticket } = request.query as { ticket?: unknown }
  const isAccepted = request.routeOptions.config.acceptsTicket === true
  if (isAccepted && typeof ticket === 'string') return context.tickets.identify(ticket)
  return context.identify(request.headers, certificateOf(request), () => request.ip)
}

/** True if the request has a token or a certificate. */
export function presentsCredential(request: FastifyRequest): boolean {
  return request.headers.authorization !== undefined || certificateOf(request) !== undefined
}

/** Returns the route for metrics and spans. There are few routes, but any number of URLs. */
export function methodOf(request: FastifyRequest): string {
  const { url } = request.routeOptions
  return url === undefined ? 'unknown' : `${request.method} ${url}`
}

/**
 * Sends JSON in which ids are text. The line break at its end keeps a terminal's prompt on its own
 * line.
 */
export function sendJson(reply: FastifyReply, json: string | Readable): FastifyReply {
  const body = typeof json === 'string' ? `${json}\n` : json
  return reply.type('application/json; charset=utf-8').send(body)
}

function headerOf(request: FastifyRequest, name: string): string | undefined {
  const value = request.headers[name]
  return Array.isArray(value) ? value.join(',') : value
}

function certificateOf(request: FastifyRequest): ClientCertificate | undefined {
  const socket = request.raw.socket as Partial<TLSSocket>
  // A certificate that tls.clientCa has not signed identifies nobody.
  if (socket.authorized !== true) return undefined
  const certificate = socket.getPeerCertificate?.()
  return certificate === undefined || Object.keys(certificate).length === 0
    ? undefined
    : certificate
}
