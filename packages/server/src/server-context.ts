import type { IncomingMessage } from 'node:http'
import type { Clock, GoetheError, LogBucket } from '@goethe/core'
import type { Admission } from './limits/admission.js'
import type { RunningCalls } from './auth/running-calls.js'
import type { Tickets } from './auth/tickets.js'
import type { Config } from './config/config.js'
import type { Connections } from './limits/connections.js'
import type { Identify, Identity } from './identity.js'
import type { Logger } from './observe/log-writer.js'
import type { Metrics } from './observe/metrics.js'
import type { ServedCluster } from './served-cluster.js'
import type { ServedDatabase } from './served-database.js'
import type { ServedLog } from './store/served-log.js'
import type { StoreState } from './store/log-store.js'
import type { Tracing } from './observe/tracing.js'

/** The parts of a server that its services use. */
export interface ServerContext {
  /** True if the application's schemas refuse a caller's event without a type. */
  readonly needsTypes: boolean
  readonly config: Config
  readonly clock: Clock
  readonly logger: Logger
  readonly metrics: Metrics
  readonly tracing: Tracing
  readonly admission: Admission
  readonly connections: Connections
  readonly identify: Identify
  readonly tickets: Tickets
  /** Open streams, which end when their callers lose their rights. */
  readonly runningCalls: RunningCalls
  /**
   * Returns the log restricted to the caller's rights. On a follower of a cluster, this log
   * forwards writes to the leader, if forwarding is on. With `forward: false` it refuses writes and
   * names the leader.
   */
  logFor(identity: Identity, options?: { forward: boolean }): ServedLog
  storeState(): StoreState
  /** As `LogStore.refusal`. */
  refusal(): GoetheError | undefined
  /** The cluster that this server is a member of, if any. */
  readonly cluster?: ServedCluster | undefined
  /** The database that this server shares with equal ones, if any. */
  readonly database?: ServedDatabase | undefined
  /** The bucket of the current log, if it has one. */
  bucket?(): LogBucket | undefined
  /** The harmful settings that the bucket had when the server started. */
  readonly bucketWarnings?: readonly string[] | undefined
  /** Set for a *mounted* handler, which gets its requests from the application's own HTTP server. */
  readonly mount?: Mount | undefined
  /** Fires when the server starts to stop: streams end, and new requests are refused. */
  readonly stopping: AbortSignal
}

/** Tells what the application has made of a request. The routes get only requests that it has admitted. */
export type Mount = (request: IncomingMessage) => MountedRequest

export interface MountedRequest {
  readonly identity: Identity
  /** What a body parser of the application has left, if one has run. */
  readonly body: unknown
}

/** A service that listens on a port. */
export interface Listener {
  readonly address: Address
  /** Accepts no new calls, ends streams, and waits this long for the calls in progress. */
  stop(deadlineMs: number): Promise<void>
}

export interface Address {
  host: string
  port: number
}
