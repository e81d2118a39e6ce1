/** The HTTP API and the console, inside the application's own HTTP server. */
import type { IncomingMessage, OutgoingHttpHeader, ServerResponse } from 'node:http'
import { ArgumentError, GoetheError } from '@goethe/core'
import { type Authorize, applicationCallers } from './auth/application-callers.js'
import type { HandlerSettings } from './config/serve-settings.js'
import { type ServableLog, prepare } from './given-log.js'
import { createApp, silenceMsMax } from './http/http-server.js'
import { type Place, checkBasePath, placeOf } from './http/mounted/base-path.js'
import { OpenResponses } from './http/mounted/open-responses.js'
import { problemOf } from './http/problem.js'
import { stoppingError } from './http/stopping.js'
import type { MountedRequest } from './server-context.js'
import { startParts } from './server-parts.js'
import { StepStack } from './step-stack.js'

/** A request of `node:http` or Express, or one of Fastify. */
type AnyRequest = IncomingMessage | { readonly raw: IncomingMessage }
type AnyResponse = ServerResponse | Reply

/** A reply of Fastify. */
interface Reply {
  readonly raw: ServerResponse
  hijack(): unknown
  getHeaders(): Record<string, OutgoingHttpHeader | undefined>
}

export interface HandlerOptions<Request = IncomingMessage> extends HandlerSettings {
  /** Decides about each request, also for the console's files. It gets the request that the handler has got. */
  authorize: Authorize<Request>
  /** The handler's path, such as '/admin/log'. You need it unless the framework removes the path, as Express does. */
  basePath?: string | undefined
}

export interface Handler<Request = IncomingMessage> extends AsyncDisposable {
  /** Answers a request. It calls `next` only for a path outside `basePath`. */
  (request: Request & AnyRequest, response: AnyResponse, next?: () => void): void
  /**
   * Ends the streams, and finishes accepted requests within `shutdown.deadlineMs`. The log stays open. Call it before
   * you close your HTTP server, which would wait for the streams. Idempotent.
   */
  close(): Promise<void>
}

/**
 * Returns a handler for `node:http`, Express or Fastify that serves the HTTP API and the console of an open log.
 *
 * @example
 * app.use('/admin/log', await createHandler(log, { authorize: (request: Request) => request.user?.isAdmin === true }))
 */
export async function createHandler<Request = IncomingMessage>(
  log: ServableLog,
  options: HandlerOptions<Request>,
): Promise<Handler<Request>> {
  if (typeof options?.authorize !== 'function') {
    throw new ArgumentError(
      "createHandler() needs the option 'authorize', such as (request) => request.user?.isAdmin === true",
    )
  }
  const { authorize, basePath, ...settings } = options
  const base = checkBasePath(basePath)
  const admitted = new WeakMap<IncomingMessage, MountedRequest>()
  const { config, dependencies } = prepare(log, settings, (request) => admitted.get(request)!)
  const { clock, logger } = dependencies
  const identify = applicationCallers(authorize, dependencies)
  const responses = new OpenResponses(clock)
  const { app, steps } = await StepStack.run(logger, async (started) => {
    const { context, listeners } = await startParts(config, dependencies, started)
    const routes = await createApp(context, undefined)
    listeners.push({ stop: (deadlineMs) => responses.end(deadlineMs).then(() => routes.close()) })
    return { app: routes, steps: started }
  })
  let closing: Promise<void> | undefined

  async function answer(
    given: Request & AnyRequest,
    response: ServerResponse,
    place?: Place,
  ): Promise<void> {
    const request = rawOf(given)
    // Unless the application has a timeout, a client that stops reading would keep its stream forever.
    if (!request.socket.timeout) request.socket.setTimeout?.(silenceMsMax(config))
    // This comes before the routes, so that no path can miss it.
    const identity = await identify(given)
    if (response.destroyed || response.headersSent) return
    if (identity === undefined) return refuse(response, notAdmitted())
    if (closing !== undefined) return refuse(response, stoppingError())
    if (place === undefined)
      return refuse(
        response,
        new ArgumentError(`This path is not under the basePath '${base}'`),
        404,
      )
    if ('location' in place) return void response.writeHead(302, place).end()
    const { rawBody, body } = given as { rawBody?: unknown; body?: unknown }
    admitted.set(request, { identity, body: rawBody ?? body })
    responses.add(response)
    const { url } = request
    request.url = place.url
    app.routing(request, response)
    request.url = url
  }

  const handle = (request: Request & AnyRequest, reply: AnyResponse, next?: () => void): void => {
    const place = placeOf(rawOf(request), base)
    if (place === undefined && next !== undefined) return next()
    const response = 'hijack' in reply ? takeOver(reply) : reply
    answer(request, response, place).catch((error: unknown) => {
      logger.error({ error }, 'The handler could not answer a request')
      response.destroy()
    })
  }
  const close = (): Promise<void> => (closing ??= steps.undo(config.shutdown.deadlineMs))
  return Object.assign(handle, { close, [Symbol.asyncDispose]: close })
}

/** Keeps the headers that the application's hooks have set so far. */
function takeOver(reply: Reply): ServerResponse {
  for (const [name, value] of Object.entries(reply.getHeaders()))
    if (value !== undefined) reply.raw.setHeader(name, value)
  // Until here, Fastify answers the error of an invalid header.
  reply.hijack()
  return reply.raw
}

function rawOf(request: AnyRequest): IncomingMessage {
  return 'httpVersion' in request ? request : request.raw
}

function notAdmitted(): GoetheError {
  return new GoetheError(
    'GOETHE_FORBIDDEN',
    'The application does not admit this request; log in there with an account that may use the log',
  )
}

function refuse(response: ServerResponse, error: Error, givenStatus?: number): void {
  const { status, headers, body } = problemOf(error, givenStatus)
  response.writeHead(status, { 'cache-control': 'no-store', ...headers }).end(`${body}\n`)
}
