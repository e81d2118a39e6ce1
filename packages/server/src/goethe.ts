/** A server that opens its own log, as its settings say. */
import { ArgumentError, type Clock, type EventLog, systemClock } from '@goethe/core'
import type { Config } from './config/config.js'
import { openConfiguredStore } from './configured-store.js'
import type { DiskSpace } from './directory/disk-space.js'
import type { Identify, Identity } from './identity.js'
import { type Server, listen } from './listening-server.js'
import { type Logger, createLogger } from './observe/log-writer.js'
import type { ServedLog } from './store/served-log.js'

export type { Server }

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

/**
 * Starts a server. If any part cannot start, it stops the others and rejects: with GOETHE_LOCKED,
 * GOETHE_CORRUPT, GOETHE_INVALID_STORE or GOETHE_FORMAT if the log cannot be opened,
 * GOETHE_UNAVAILABLE if an address cannot be used, ConfigError for invalid files.
 */
export async function startServer(
  config: Config,
  dependencies: ServerDependencies = {},
): Promise<Server> {
  if (![config?.log, config?.limits, config?.cluster].every(Boolean)) {
    throw new ArgumentError(
      'startServer() opens a log itself, and needs the result of readConfig(), as in ' +
        "startServer(readConfig({ settings: { data: './my-log' } })). To serve a log that is already open, " +
        "call serve(log, settings) of 'goethe/server'",
    )
  }
  const { clock = systemClock(), logger = createLogger(config.log) } = dependencies
  return listen(config, {
    ...dependencies,
    clock,
    logger,
    openStore: (parts) => openConfiguredStore({ ...dependencies, ...parts }),
  })
}
