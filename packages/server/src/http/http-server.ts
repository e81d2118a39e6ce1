/**
 * The HTTP server: health checks for everybody, metrics for identified callers, and the JSON API
 * for callers with rights.
 */
import { lookup } from 'node:dns/promises'
import type { Server as TlsServer, ServerOptions as TlsOptions } from 'node:https'
import type { AddressInfo } from 'node:net'
import { GoetheError } from '@goethe/core'
import { parseExactJson } from '@goethe/protocol/text'
import { type FastifyInstance, type FastifyServerOptions, fastify } from 'fastify'
import type { Config } from '../config/config.js'
import type { Listener, ServerContext } from '../server-context.js'
import type { ServedTls } from '../tls/served-tls.js'
import { secureContextOf, tlsOptionsOf } from '../tls/tls-files.js'
import { UnheardConnections } from '../limits/unheard-connections.js'
import { answerBadPath, answerErrors } from './call/answer-errors.js'
import { appendAllRoutes } from './append/append-all-routes.js'
import { appendRoutes } from './append/append-routes.js'
import { admitBodies } from './bodies/body-admission.js'
import { unpackBodies } from './bodies/body-unpacking.js'
import { callerRoute } from './access/caller-route.js'
import { identifyCallers, trackCalls } from './call/call.js'
import { clusterRoute, handOverRoute } from './status/cluster-routes.js'
import { consoleRoutes } from './status/console-routes.js'
import { consumerRoutes } from './consumers/consumer-routes.js'
import { contentTypeOf } from './bodies/content-type.js'
import { controlRoutes } from './consumers/control-routes.js'
import { cursorMoveRoutes } from './consumers/cursor-move-routes.js'
import { cursorReadRoutes } from './consumers/cursor-read-routes.js'
import { deadLetterRoutes } from './consumers/dead-letter-routes.js'
import { databaseRoute } from './status/database-route.js'
import { healthRoutes } from './status/health-routes.js'
import { metricsRoute } from './status/metrics-route.js'
import { checkHosts } from './access/host.js'
import { checkOrigins } from './access/origin.js'
import { buildLazyValidator } from './parameters/lazy-validation.js'
import { checkOptionPlaces } from './parameters/misplaced-options.js'
import { restoreBodies } from './mounted/parsed-bodies.js'
import { guardAnswers, refuseOtherSites } from './mounted/shared-origin.js'
import { readRoutes } from './read/read-routes.js'
import { seekRoutes } from './read/seek-routes.js'
import { acceptDotNames } from './parameters/dot-names.js'
import { repeatParameters } from './parameters/repeated-parameters.js'
import { stoppingError } from './call/stopping.js'
import { scheduleRoutes, waitingRoutes } from './append/schedule-routes.js'
import { statusRoutes } from './status/status-routes.js'
import { ticketRoute } from './access/ticket-route.js'
import { topicRoutes } from './topics/topic-routes.js'
import { discardUnreadBodies } from './bodies/unread-bodies.js'
import { refuseStreams } from './streams/refused-streams.js'
import { streamRoutes } from './streams/stream-routes.js'
import { hintShortKeepAlive } from './call/keep-alive-hint.js'
import swagger from '@fastify/swagger'
import { projectionRoutes } from './consumers/projection-routes.js'
import { refuseShortIds } from './read/short-ids.js'

/** Names have at most 255 bytes, and each may be encoded as %xx. */
const paramLengthMax = 255 * 3

/** Room for the request line and headers: two such names, a token, and some more. */
const headBytesMax = 16 * 1024

/** Far more than any client sends. Node.js would drop header fields after the first 2,000. */
const headFieldsMax = 256

/** Starts to listen, with TLS if there is a certificate. */
export async function startHttp(context: ServerContext, tls?: ServedTls): Promise<Listener> {
  const app = await createApp(context, tls)
  const { host, port } = context.config.http
  // Connections that have sent nothing yet would delay the stop, so this closes them then.
  const unheard = new UnheardConnections(app.server)
  app.server.on('request', ({ socket }) => {
    unheard.heard(socket)
  })
  await listen(app, host, port)
  const address = app.server.address() as AddressInfo
  context.logger.info({ host: address.address, port: address.port }, 'HTTP listens')
  return {
    address: { host: address.address, port: address.port },
    stop: (deadlineMs) => {
      unheard.end()
      return stop(app, context, deadlineMs)
    },
  }
}

async function listen(app: FastifyInstance, host: string, port: number): Promise<void> {
  try {
    // Listens on one address. For a name with several addresses, the framework would create more
    // servers, to which the limits and the deadline would not apply.
    const { address } = await lookup(host)
    await app.listen({ host: address, port })
  } catch (cause) {
    await app.close()
    throw new GoetheError(
      'GOETHE_UNAVAILABLE',
      `HTTP cannot listen on ${host}:${port} (http.host, http.port): ${(cause as Error).message}; choose a free port and an address of this machine`,
      { cause },
    )
  }
}

/** Creates the routes without a port. */
export async function createApp(
  context: ServerContext,
  tls: ServedTls | undefined,
): Promise<FastifyInstance> {
  // `mount` is set if the requests come from the application's own HTTP server.
  const { config, mount } = context
  const app = fastify(serverOptions(config, tls)) as unknown as FastifyInstance
  renewCertificate(app, tls)
  hintShortKeepAlive(app.server)
  context.connections.limit(app.server, 'http')
  // Responses are already text. Their schemas are only documentation.
  app.setSerializerCompiler(() => (value) => JSON.stringify(value))
  answerErrors(app, context)
  closeConnectionsWhenStopping(app, context)
  discardUnreadBodies(app, context)
  trackCalls(app, context)
  refuseManyFields(app)
  if (mount) restoreBodies(app, mount)
  await app.register(swagger, openapi)
  healthRoutes(app, context)
  if (config.http.console) await app.register((page) => consoleRoutes(page, context))
  await app.register(async (monitoring) => {
    checkHosts(monitoring, context)
    if (mount) refuseOtherSites(monitoring)
    await monitoring.register((metrics) => metricsRoute(metrics, context))
    await monitoring.register((cluster) => clusterRoute(cluster, context))
  })
  await app.register(
    async (api) => {
      checkHosts(api, context)
      if (mount) {
        refuseOtherSites(api)
        guardAnswers(api)
      } else checkOrigins(api, context)
      refuseWhileStopping(api, context)
      identifyCallers(api, context)
      admitBodies(api, context)
      unpackBodies(api, context)
      parseBodies(api)
      checkOptionPlaces(api)
      repeatParameters(api)
      acceptDotNames(api)
      refuseShortIds(api)
      readRoutes(api, context)
      seekRoutes(api, context)
      topicRoutes(api, context)
      waitingRoutes(api)
      cursorReadRoutes(api)
      cursorMoveRoutes(api, context)
      controlRoutes(api)
      deadLetterRoutes(api)
      consumerRoutes(api, context)
      projectionRoutes(api)
      statusRoutes(api, context)
      databaseRoute(api, context)
      callerRoute(api, context)
      ticketRoute(api, context)
      handOverRoute(api, context)
      await api.register(async (raw) => {
        appendRoutes(raw, context)
      })
      await api.register(async (entries) => {
        appendAllRoutes(entries, context)
      })
      await api.register(async (scheduled) => {
        scheduleRoutes(scheduled, context)
      })
      await api.register((streams) =>
        context.database ? refuseStreams(streams) : streamRoutes(streams, context),
      )
    },
    { prefix: '/v1' },
  )
  app.get('/openapi.json', { schema: { hide: true } }, () => ({
    ...app.swagger(),
    ...(mount && { servers: [{ url: '.' }] }),
  }))
  await app.ready()
  return app
}

/** Streams have heartbeats, so they are never quiet for this long. A client that does not read them is disconnected. */
export function silenceMsMax({ keepalive }: Pick<Config, 'keepalive'>): number {
  return Math.max(keepalive.idleMs, keepalive.timeMs + keepalive.timeoutMs)
}

function serverOptions(
  { limits, keepalive }: Config,
  tls: ServedTls | undefined,
): FastifyServerOptions {
  const timeouts: TlsOptions = {
    maxHeaderSize: headBytesMax,
    headersTimeout: keepalive.handshakeTimeoutMs,
    // The default checks for late requests only every 30 seconds.
    connectionsCheckingInterval: Math.ceil(keepalive.handshakeTimeoutMs / 4),
    // Limits the time of a whole request, so that its body arrives at some point.
    requestTimeout: Math.max(keepalive.idleMs, keepalive.handshakeTimeoutMs),
  }
  const options = {
    bodyLimit: limits.messageBytesMax,
    routerOptions: { maxParamLength: paramLengthMax },
    connectionTimeout: silenceMsMax({ keepalive }),
    keepAliveTimeout: keepalive.idleMs,
    forceCloseConnections: 'idle',
    return503OnClosing: false,
    frameworkErrors: answerBadPath,
    schemaController: { compilersFactory: { buildValidator: buildLazyValidator } },
    ajv: {
      customOptions: {
        removeAdditional: false,
        coerceTypes: true,
        allErrors: false,
        allowUnionTypes: true,
        // Adds the description of the violated schema to errors.
        verbose: true,
        // To compile the schema of schemas would delay the first request.
        validateSchema: false,
      },
    },
  } as const
  if (tls === undefined) return { ...options, http: timeouts } as FastifyServerOptions
  const https: TlsOptions = { ...timeouts, ...tlsOptionsOf(tls.files, keepalive) }
  return { ...options, https } as FastifyServerOptions
}

function renewCertificate(app: FastifyInstance, tls: ServedTls | undefined): void {
  const end = tls?.onChange((files) => {
    ;(app.server as unknown as TlsServer).setSecureContext(secureContextOf(files))
  })
  if (end !== undefined) app.addHook('onClose', async () => end())
}

const openapi = {
  openapi: {
    openapi: '3.1.0',
    info: { title: 'Goethe', description: 'An append-only event log', version: '1' },
    components: { securitySchemes: { bearer: { type: 'http', scheme: 'bearer' } as const } },
    security: [{}, { bearer: [] }],
  },
  transform: ({ schema, url, route }: { schema: unknown; url: string; route: unknown }) => {
    const { config } = route as { config?: { describedBody?: unknown } }
    const body = config?.describedBody
    return {
      schema: body === undefined ? schema : { ...(schema as object), body },
      // OpenAPI has no wildcards. Only the paths of streams end with one.
      url: url.replace('/stream/*', '/stream/:stream'),
    }
  },
} as Parameters<FastifyInstance['register']>[1]

/**
 * Closes connections after their response. An open idle connection would keep the server from
 * stopping.
 */
function closeConnectionsWhenStopping(app: FastifyInstance, { stopping }: ServerContext): void {
  app.addHook('onSend', async (_request, reply) => {
    if (stopping.aborted) void reply.header('connection', 'close')
  })
  app.addHook('onResponse', async () => {
    if (stopping.aborted) {
      setImmediate(() => {
        app.server.closeIdleConnections()
      })
    }
  })
}

/** Parses JSON bodies, except for those that are stored unchanged. */
function parseBodies(app: FastifyInstance): void {
  app.addContentTypeParser<Buffer>(
    'application/json',
    { parseAs: 'buffer' },
    (request, body, done) => {
      try {
        done(null, parseExactJson(body, 'The body', contentTypeOf(request).charset))
      } catch (error) {
        done(error as Error)
      }
    },
  )
}

function refuseManyFields(app: FastifyInstance): void {
  app.addHook('onRequest', async ({ raw }, reply) => {
    if (raw.rawHeaders.length <= 2 * headFieldsMax) return
    // The rest of this connection is not trusted either.
    void reply.header('connection', 'close')
    throw new GoetheError(
      'GOETHE_INVALID_ARGUMENT',
      `The request has ${raw.rawHeaders.length / 2} header fields or more, but can have at most ${headFieldsMax}`,
    )
  })
}

function refuseWhileStopping(app: FastifyInstance, { stopping }: ServerContext): void {
  app.addHook('onRequest', async () => {
    if (stopping.aborted) throw stoppingError()
  })
}

async function stop(
  app: FastifyInstance,
  { clock, logger }: ServerContext,
  deadlineMs: number,
): Promise<void> {
  const cutOff = (): void => {
    // A server that could not start has no connections, and should not log this warning.
    app.server.getConnections((_error, connections) => {
      if (connections === 0) return
      logger.warn('HTTP connections were closed at the shutdown deadline')
      app.server.closeAllConnections()
    })
  }
  const closed = app.close()
  if (deadlineMs === 0) cutOff()
  const cancel = clock.setTimer(cutOff, deadlineMs)
  try {
    await closed
  } finally {
    cancel()
  }
}
