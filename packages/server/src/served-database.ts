import type { Finding } from '@goethe/core/internal/support'
import type { Identity } from './identity.js'
import type { PolledWorkers, WorkerStream } from './served-workers.js'

/** The database of a server, as its services see it. Other servers change the log at any time. */
export interface ServedDatabase {
  /** All servers of the log have the same one. A mounted handler has none, because it takes no tickets. */
  readonly secret: string | undefined
  /** The database keeps the workers, so that they can change servers. */
  readonly polledWorkers: PolledWorkers
  /** Resolves when the program has left, and rejects if the stream has ended in another way. */
  serveWorker(stream: WorkerStream): Promise<void>
  /** Brings the log's `status()` up to date, unless the database is unreachable. It never rejects. */
  refresh(): Promise<void>
  /** The result of the last check, as far as the caller may see it. */
  statusFor(caller: Identity | undefined): DatabaseStatus
  /** Runs the checks of `goethe doctor`. Its findings are only for operators. It never rejects. */
  examine(): Promise<Finding[]>
}

/** See `PostgresStatus` in the proto files. While the database is unreachable, the values are the last known ones. */
export interface DatabaseStatus {
  readonly isReachable: boolean
  readonly address: string
  readonly schema: string
  readonly schemaVersion: number
  readonly serverVersion: string
  readonly roundTripMs: number
  readonly synchronousCommit: string
  readonly hasSynchronousStandbys: boolean
  readonly lockWaiters: number
  readonly lockWaitMs: number
}
