/**
 * Assembles a server. It starts the parts in order, and each started part adds a step that stops
 * it; stopping runs these steps in reverse.
 */
import { setMaxListeners } from 'node:events'
import { type Clock, type EventLog, systemClock } from '@goethe/core'
import { Admission } from './limits/admission.js'
import { authorized } from './auth/authorized-log.js'
import { ServedAuth } from './auth/served-auth.js'
import { limitFailedAttempts } from './auth/failed-attempts.js'
import { guardOwnTopics } from './auth/own-topics-guard.js'
import { RunningCalls } from './auth/running-calls.js'
import { Tickets } from './auth/tickets.js'
import type { Config } from './config/config.js'
import { configWarnings } from './config/config-check.js'
import { Connections, type ConnectionsOptions } from './limits/connections.js'
import { sharedSecrets } from './config/secret-files.js'
import { openConfiguredStore } from './configured-store.js'
import type { DiskSpace } from './directory/disk-space.js'
import { startGrpc } from './grpc/grpc-server.js'
import { startHttp } from './http/http-server.js'
import { type Identify, type Identity, serverItself } from './identity.js'
import { type Logger, createLogger } from './observe/log-writer.js'
import { Metrics } from './observe/metrics.js'
import { connectionsWithin, openFilesMax } from './limits/open-files.js'
import type { LogStore, StoreState } from './store/log-store.js'
import type { ServedLog } from './store/served-log.js'
import { ServedTls } from './tls/served-tls.js'
import type { Address, Listener, ServerContext } from './server-context.js'
import { StepStack } from './step-stack.js'
import { Tracing } from './observe/tracing.js'

/** Parts that replace the server's own ones, mostly in tests. */
export interface ServerDependencies {
  clock?: Clock | undefined
  logger?: Logger | undefined
  space?: DiskSpace | undefined
  /**
   * Opens the log, at the start and whenever the server reopens it. Default: `openStore` in
   * `config.data`.
   */
  openLog?: (() => Promise<EventLog>) | undefined
  /** Options of a log in PostgreSQL that no setting has. `clock` replaces the clock of the database. */
  postgresOptions?:
    | { clock?: Clock | undefined; retentionIntervalMs?: number | undefined }
    | undefined
  /** Identifies the caller of a request. Default: by `config.auth`. */
  identify?: Identify | undefined
  /**
   * Returns the log restricted to the caller's rights. Default: restricts it to the caller's
   * grants.
   */
  logFor?: ((log: ServedLog, identity: Identity) => ServedLog) | undefined
}

/** A running server. */
export interface Server extends AsyncDisposable {
  readonly addresses: { readonly grpc: Address; readonly http: Address }
  readonly logger: Logger
  /** Direct access to the log, for programs that embed a server. */
  readonly log: ServedLog
  readonly storeState: StoreState
  /**
   * Resolves when the server has stopped. It stops by itself if another writer takes its bucket. Resolves with
   * an error in that case, unless it was a handover under `bucket.takeOver`. Also resolves with an error if the
   * bucket lacks the last writes.
   */
  readonly stopped: Promise<Error | undefined>
  /**
   * Replaces the `auth` settings with those of another configuration, and ends the streams of
   * callers that lose a right. All other settings apply only after a restart. Throws ConfigError
   * and changes nothing if the new settings do not fit those that the server was started with, or
   * if they would turn authentication off.
   */
  reload(config: Config): void
  /**
   * Stops the server: it accepts no new work, notifies open streams, finishes accepted work within
   * the deadline (default: shutdown.deadlineMs), and closes the log. Idempotent.
   */
  stop(options?: { deadlineMs?: number }): Promise<void>
}

/**
 * Starts a server. If any part cannot start, it stops the others and rejects: with GOETHE_LOCKED,
 * GOETHE_CORRUPT, GOETHE_INVALID_STORE or GOETHE_FORMAT if the log cannot be opened,
 * GOETHE_UNAVAILABLE if an address cannot be used, ConfigError for invalid files.
 */
export async function startServer(
  config: Config,
  dependencies: ServerDependencies = {},
): Promise<Server> {
  const { clock = systemClock(), logger = createLogger(config.log) } = dependencies
  const steps = new StepStack(logger)
  try {
    return await start(config, { ...dependencies, clock, logger }, steps)
  } catch (error) {
    await steps.undo(0)
    throw error
  }
}

/** The parts of a server, except those that listen on its ports. */
interface ServerParts {
  readonly context: ServerContext
  readonly store: LogStore
  readonly tls: ServedTls | undefined
  readonly auth: ServedAuth
  /** What is added here stops before the log closes. */
  readonly listeners: Pick<Listener, 'stop'>[]
}

export async function startParts(
  config: Config,
  dependencies: ServerDependencies & { clock: Clock; logger: Logger },
  steps: StepStack,
): Promise<ServerParts> {
  const { clock, logger } = dependencies
  // A program that passes its own `identify` may check certificates there, so the warnings may be
  // wrong.
  const warnings = dependencies.identify === undefined ? configWarnings(config) : []
  for (const warning of warnings) logger.warn(warning)
  const tls = await ServedTls.open({ config, clock, logger })
  if (tls !== undefined) steps.done('certificate', () => tls.stop())
  const metrics = new Metrics()
  const admission = new Admission(config.limits, clock)
  const connections = startConnections(config, { clock, logger, metrics })
  const store = await openConfiguredStore({ ...dependencies, config, metrics, admission, steps })
  // Handing over leadership takes a moment, so it gets this time even if the deadline has passed.
  steps.done('log', (deadlineMs) => store.close(Math.max(deadlineMs, handOverMsMin)))
  const auth = new ServedAuth({ config, clock, logger })
  const identify = limitFailedAttempts(dependencies.identify ?? auth.identify, config.limits, clock)
  const runningCalls = new RunningCalls(clock)
  const logFor = dependencies.logFor ?? authorized
  const whole = { local: store.log, forwarding: store.forwardingLog ?? store.log }
  const guarded = {
    local: guardOwnTopics(whole.local),
    forwarding: guardOwnTopics(whole.forwarding),
  }
  const stopping = new AbortController()
  try {
    // Every open stream listens to this signal, so Node.js must not warn of many listeners.
    setMaxListeners(0, stopping.signal)
  } catch {
    // Node.js refuses the signals of a test environment such as happy-dom, which have no limit.
  }
  const context: ServerContext = {
    config,
    clock,
    logger,
    metrics,
    tracing: new Tracing(),
    admission,
    connections,
    identify,
    tickets: new Tickets(
      clock,
      store.database ? [store.database.secret] : await sharedSecrets(config),
    ),
    runningCalls,
    logFor: (identity, { forward } = { forward: true }) => {
      const logs = identity === serverItself ? whole : guarded
      return logFor(forward ? logs.forwarding : logs.local, identity)
    },
    storeState: () => store.state,
    refusal: () => store.refusal,
    cluster: store.cluster,
    database: store.database,
    bucket: () => store.log.bucket,
    bucketWarnings: store.bucketWarnings,
    stopping: stopping.signal,
  }
  metrics.observe({
    status: () => (store.isReadable ? store.log.status() : undefined),
    writable: () => store.state.type === 'open',
    isBucketFailing: () => (config.bucket?.url === undefined ? undefined : store.isBucketFailing),
    isReplica: config.bucket?.replica === true,
    inFlightBytes: () => admission.inFlightBytes,
  })
  // The listeners stop at the same time, because each may need the whole deadline.
  const listeners: ServerParts['listeners'] = []
  steps.done('listeners', async (deadlineMs) => {
    stopping.abort()
    await Promise.all(listeners.map((listener) => listener.stop(deadlineMs)))
  })
  return { context, store, tls, auth, listeners }
}

async function start(
  config: Config,
  dependencies: Parameters<typeof startParts>[1],
  steps: StepStack,
): Promise<Server> {
  const { context, store, tls, auth, listeners } = await startParts(config, dependencies, steps)
  const { logger, runningCalls } = context
  const http = await startHttp(context, tls)
  listeners.push(http)
  const grpc = await startGrpc(context, { tls })
  listeners.push(grpc)
  // The server hands over leadership before its listeners stop, so that it can still name the new
  // leader to clients.
  if (store.handOver !== undefined) {
    steps.done('lead', async (deadlineMs) => store.handOver?.(deadlineMs))
  }
  const addresses = { grpc: grpc.address, http: http.address }
  const data = store.database === undefined ? config.data : undefined
  logger.info({ ...addresses, data }, 'Goethe is ready')
  let stopping: Promise<void> | undefined
  let onStopped: (failure: Error | undefined) => void
  const stopped = new Promise<Error | undefined>((resolve) => (onStopped = resolve))
  let failure: Error | undefined
  const stop: Server['stop'] = ({ deadlineMs = config.shutdown.deadlineMs } = {}) => {
    stopping ??= steps.undo(deadlineMs).then(async () => {
      // The log is already closed. Closing it again only returns the result.
      if (config.bucket?.url !== undefined)
        await store.close(0).catch((error: Error) => (failure = error))
      logger.info('Goethe has stopped')
      onStopped(failure)
    })
    return stopping
  }
  void store.fenced?.then((reason) => {
    if (stopping !== undefined) return undefined
    if (config.bucket?.takeOver !== true || reason.code === 'GOETHE_DIVERGED') failure = reason
    if (config.bucket?.takeOver !== true) return stop()
    logger.info('The server ends in a minute, because a restart would take the bucket back')
    const cancel = context.clock.setTimer(() => void stop(), handedOverMs)
    return stopped.then(cancel)
  })
  return {
    addresses,
    logger,
    log: store.log,
    get storeState() {
      return store.state
    },
    stopped,
    reload: (changed) => {
      auth.reload(changed)
      void runningCalls.recheck()
    },
    stop,
    [Symbol.asyncDispose]: () => stop(),
  }
}

/**
 * Allows the configured number of connections, or fewer if the process may not open enough files.
 */
function startConnections(
  { limits: { connectionsMax }, cluster }: Config,
  parts: Pick<ConnectionsOptions, 'clock' | 'logger' | 'metrics'>,
): Connections {
  const filesMax = openFilesMax()
  if (filesMax === undefined) return new Connections({ ...parts, connectionsMax })
  const totalMax = connectionsWithin(filesMax, cluster.mode !== 'none')
  if (totalMax < connectionsMax) {
    parts.logger.info(
      { connectionsMax, totalMax, filesMax },
      'The limit of open files (ulimit -n) allows fewer connections than limits.connectionsMax',
    )
  }
  return new Connections({ ...parts, connectionsMax, totalMax })
}

const handOverMsMin = 2000

/** Time in which a rolling deployment removes the server that has handed its bucket over. */
const handedOverMs = 60_000
