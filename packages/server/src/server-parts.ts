/**
 * Assembles a server without its ports. It starts the parts in order, and each started part adds a step that stops
 * it; stopping runs these steps in reverse.
 */
import { needsTypesKey } from '@goethe/core/internal/api'
import { setMaxListeners } from 'node:events'
import type { Clock } from '@goethe/core'
import { Admission } from './limits/admission.js'
import { authorized } from './auth/authorized-log.js'
import { ServedAuth } from './auth/served-auth.js'
import { limitFailedAttempts } from './auth/failed-attempts.js'
import { guardManagedCursors } from './auth/managed-cursors-guard.js'
import { guardOwnTopics } from './auth/own-topics-guard.js'
import { RunningCalls } from './auth/running-calls.js'
import { Tickets } from './auth/tickets.js'
import type { Config } from './config/config.js'
import { configWarnings } from './config/config-check.js'
import { Connections, type ConnectionsOptions } from './limits/connections.js'
import { sharedSecrets } from './config/secret-files.js'
import { type Identify, type Identity, serverItself } from './identity.js'
import type { Logger } from './observe/log-writer.js'
import { Metrics } from './observe/metrics.js'
import { connectionsWithin, openFilesMax } from './limits/open-files.js'
import { boundLog } from './store/bound-log.js'
import { withLiteralTopics } from './store/literal-topics.js'
import type { LogStore } from './store/log-store.js'
import type { ServedLog } from './store/served-log.js'
import type { StoreParts } from './store/store-parts.js'
import { ServedTls } from './tls/served-tls.js'
import type { Listener, Mount, ServerContext } from './server-context.js'
import type { StepStack } from './step-stack.js'
import { Tracing } from './observe/tracing.js'

export interface PartDependencies {
  readonly clock: Clock
  readonly logger: Logger
  openStore(parts: StoreParts): Promise<LogStore>
  readonly identify?: Identify | undefined
  readonly logFor?: ((log: ServedLog, identity: Identity) => ServedLog) | undefined
  /** Applies the application's schemas and traces to the writes of callers, after their rights are checked. */
  readonly wrap?: ((log: ServedLog) => ServedLog) | undefined
  readonly mount?: Mount | undefined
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
  dependencies: PartDependencies,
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
  const store = await dependencies.openStore({ config, clock, logger, metrics, admission, steps })
  // Handing over leadership takes a moment, so it gets this time even if the deadline has passed.
  steps.done('log', (deadlineMs) => store.close(Math.max(deadlineMs, handOverMsMin)))
  const auth = new ServedAuth({ config, clock, logger })
  const identify = limitFailedAttempts(dependencies.identify ?? auth.identify, config.limits, clock)
  const runningCalls = new RunningCalls(clock)
  const logFor = dependencies.logFor ?? authorized
  const { wrap = (log) => log } = dependencies
  const logsWith = (
    guard: (log: ServedLog) => ServedLog,
  ): Record<'local' | 'forwarding', ServedLog> => ({
    local: withLiteralTopics(guard(store.log)),
    forwarding: withLiteralTopics(guard(store.forwardingLog ?? store.log)),
  })
  // Only the server itself may change its own topics, and the cursors that projections and workflows manage.
  const unguarded = logsWith(boundLog)
  const guarded = logsWith((log) => guardOwnTopics(guardManagedCursors(wrap(log))))
  const stopping = new AbortController()
  try {
    // Every open stream listens to this signal, so Node.js must not warn of many listeners.
    setMaxListeners(0, stopping.signal)
  } catch {
    // Node.js refuses the signals of a test environment such as happy-dom, which have no limit.
  }
  const context: ServerContext = {
    config,
    needsTypes: Reflect.get(wrap(store.log), needsTypesKey) === true,
    clock,
    logger,
    metrics,
    tracing: new Tracing(),
    admission,
    connections,
    identify,
    tickets: new Tickets(
      clock,
      store.database?.secret ? [store.database.secret] : await sharedSecrets(config),
    ),
    runningCalls,
    logFor: (identity, { forward } = { forward: true }) => {
      const logs = identity === serverItself ? unguarded : guarded
      return logFor(forward ? logs.forwarding : logs.local, identity)
    },
    storeState: () => store.state,
    refusal: () => store.refusal,
    cluster: store.cluster,
    database: store.database,
    bucket: () => store.log.bucket,
    bucketWarnings: store.bucketWarnings,
    mount: dependencies.mount,
    stopping: stopping.signal,
  }
  metrics.observe({
    status: () => (store.isReadable ? store.log.status() : undefined),
    writable: () => store.state.type === 'open',
    isBucketFailing: () => (config.bucket.url === undefined ? undefined : store.isBucketFailing),
    isReplica: config.bucket.replica,
    inFlightBytes: () => admission.inFlightBytes,
  })
  // The listeners stop at the same time, because each may need the whole time until the deadline.
  const listeners: ServerParts['listeners'] = []
  steps.done('listeners', async (deadlineMs) => {
    stopping.abort()
    await Promise.all(listeners.map((listener) => listener.stop(deadlineMs)))
  })
  return { context, store, tls, auth, listeners }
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
      'The maximum of open files (ulimit -n) allows fewer connections than limits.connectionsMax',
    )
  }
  return new Connections({ ...parts, connectionsMax, totalMax })
}

const handOverMsMin = 2000
