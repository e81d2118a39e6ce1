/** Creates the context of services, for tests without the rest of a server. */
import { type Clock, type EventLog, systemClock } from '@goethe/core'
import { Admission } from '../src/limits/admission.js'
import { RunningCalls } from '../src/auth/running-calls.js'
import { Tickets } from '../src/auth/tickets.js'
import { defaultConfig } from '../src/config/read-config.js'
import { Connections } from '../src/limits/connections.js'
import { everybody } from '../src/identity.js'
import { createLogger } from '../src/observe/log-writer.js'
import { Metrics } from '../src/observe/metrics.js'
import type { ServerContext } from '../src/server-context.js'
import { Tracing } from '../src/observe/tracing.js'
import { boundLog } from '../src/store/bound-log.js'
import { withLiteralTopics } from '../src/store/literal-topics.js'
import type { ServedLog } from '../src/store/served-log.js'

export interface TestContextOptions {
  /** Settings by the names of their flags, such as `legacy`. */
  flags?: Record<string, unknown> | undefined
  /** The parts that differ from the default context. */
  context?: Partial<ServerContext> | undefined
  clock?: Clock | undefined
}

/** Returns a context in which every caller has all rights and gRPC listens on a free port. */
export function testContext(
  log: EventLog,
  stopping: AbortSignal,
  { flags = {}, context = {}, clock = systemClock() }: TestContextOptions,
): ServerContext {
  const config = defaultConfig({ grpcPort: 0, ...flags })
  const logger = createLogger({ level: 'silent', format: 'json' })
  const metrics = new Metrics()
  const { connectionsMax } = config.limits
  let served: ServedLog | undefined
  return {
    config,
    clock,
    logger,
    metrics,
    connections: new Connections({ connectionsMax, clock, logger, metrics }),
    tracing: new Tracing(),
    needsTypes: false,
    admission: new Admission(config.limits, clock),
    runningCalls: new RunningCalls(clock),
    identify: () => Promise.resolve(everybody),
    tickets: new Tickets(clock),
    logFor: () => (served ??= withLiteralTopics(boundLog(log))),
    storeState: () => ({ type: 'open' }),
    refusal: () => undefined,
    stopping,
    ...context,
  }
}
