/** The HTTP API and the console, inside the application's own HTTP server. */
import type { IncomingMessage, ServerResponse } from 'node:http'
import { ArgumentError, GoetheError } from '@goethe/core'
import { type Authorize, applicationCallers } from './auth/application-callers.js'
import type { HandlerSettings } from './config/serve-settings.js'
import { type ServableLog, type WrappedLog, prepare } from './given-log.js'
import { createApp, silenceMsMax } from './http/http-server.js'
import { type RouteTarget, checkBasePath, routeTargetOf } from './http/mounted/base-path.js'
import type { Exchange, ExchangeContext } from './http/mounted/exchange.js'
import { fetchExchange } from './http/mounted/fetch-exchange.js'
import {
  type AnyRequest,
  type AnyResponse,
  nodeExchange,
  urlsOf,
} from './http/mounted/node-exchange.js'
import { OpenResponses } from './http/mounted/open-responses.js'
import { problemOf } from './http/call/problem.js'
import { stoppingError } from './http/call/stopping.js'
import type { MountedRequest } from './server-context.js'
import { startParts } from './server-parts.js'
import { StepStack } from './step-stack.js'

export interface HandlerOptions<Request = IncomingMessage> extends HandlerSettings {
  /** Decides about each request, also for the console's files. It gets the request that the handler has got. */
  authorize: Authorize<Request>
  /** The handler's path, such as '/admin/log'. You need it unless the framework removes the path, as Express does. */
  basePath?: string | undefined
}

export interface Handler<Request = IncomingMessage> extends AsyncDisposable {
  /** Answers a request of Node.js, Express, Fastify or Koa. It calls `next` only for a path outside `basePath`. */
  (request: Request & AnyRequest, response: AnyResponse, next?: () => void): void
  /**
   * Answers a request of the Fetch API, as in Hono, Next.js or Bun. `authorize` gets that very request, so declare it
   * as `(request: Request) => …`.
   */
  readonly fetch: (request: Request & globalThis.Request) => Promise<Response>
  /**
   * Ends the streams, and finishes accepted requests within `shutdown.deadlineMs`. The log stays open. Call it before
   * you close your HTTP server, which would wait for the streams. Idempotent.
   */
  close(): Promise<void>
}

/** An `authorize` without a parameter suits every kind of request. */
type AnyIfIgnored<Given> = [Given] extends [Authorize<unknown>] ? unknown : never

/**
 * Returns a handler that serves the HTTP API and the console of an open log inside your own HTTP server.
 *
 * @example
 * app.use('/admin/log', await createHandler(log, { authorize: (request: Request) => request.user?.isAdmin === true }))
 */
export async function createHandler<Request = IncomingMessage, Given = unknown>(
  log: ServableLog | WrappedLog,
  options: HandlerOptions<Request> & { authorize: Given },
): Promise<Handler<Request | AnyIfIgnored<Given>>>
export async function createHandler<Request>(
  log: ServableLog | WrappedLog,
  options: HandlerOptions<Request>,
): Promise<Handler<Request>> {
  if (typeof options?.authorize !== 'function') {
    throw new ArgumentError(
      "createHandler() needs the option 'authorize', such as (request) => request.user?.isAdmin === true",
    )
  }
  const { authorize, basePath, ...settings } = options
  const base = checkBasePath(basePath)
  const admitted = new WeakMap<object, MountedRequest>()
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

  const shared: ExchangeContext = {
    clock,
    responses,
    silenceMs: silenceMsMax(config),
    isClosing: () => closing !== undefined,
  }

  async function answer(
    given: Request,
    { response, open }: Exchange,
    target?: RouteTarget,
  ): Promise<void> {
    // This comes before the routes, so that no path can miss it.
    const identity = await identify(given)
    if (response.destroyed || response.headersSent) return
    // A page that keeps asking on its connection would keep the application's server from closing.
    if (closing !== undefined) response.setHeader('connection', 'close')
    if (identity === undefined) return refuse(response, notAdmitted())
    if (closing !== undefined) return refuse(response, stoppingError())
    if (target === undefined)
      return refuse(
        response,
        new ArgumentError(`This path is not under the basePath '${base}'`),
        404,
      )
    if ('location' in target) return void response.writeHead(302, target).end()
    responses.add(response)
    const { request, body } = await open()
    if (response.destroyed) return
    admitted.set(request, { identity, body })
    // Koa begins each response with 404.
    response.statusCode = 200
    const { url } = request
    request.url = target.url
    app.routing(request as IncomingMessage, response as ServerResponse)
    request.url = url
  }

  function begin(given: Request, exchange: Exchange, target?: RouteTarget): void {
    answer(given, exchange, target).catch((error: unknown) => {
      logger.error({ error }, 'The handler could not answer a request')
      exchange.response.destroy()
    })
  }

  const handle = (request: Request & AnyRequest, reply: AnyResponse, next?: () => void): void => {
    const target = routeTargetOf(urlsOf(request), base)
    if (target === undefined && next !== undefined) return next()
    begin(request, nodeExchange(request, reply, shared), target)
  }
  const fetch: Handler<Request>['fetch'] = async (request) => {
    const exchange = fetchExchange(request, shared)
    begin(request, exchange, routeTargetOf(exchange, base))
    return exchange.answer
  }
  const close = (): Promise<void> => (closing ??= steps.undo(config.shutdown.deadlineMs))
  return Object.assign(handle, { fetch, close, [Symbol.asyncDispose]: close })
}

function notAdmitted(): GoetheError {
  return new GoetheError(
    'GOETHE_FORBIDDEN',
    'The application does not admit this request; log in there with an account that may use the log',
  )
}

function refuse(response: Exchange['response'], error: Error, givenStatus?: number): void {
  const { status, headers, body } = problemOf(error, givenStatus)
  response.writeHead(status, { 'cache-control': 'no-store', ...headers }).end(`${body}\n`)
}
