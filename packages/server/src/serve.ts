import type { ServeSettings } from './config/serve-settings.js'
import { type ServableLog, type WrappedLog, prepare } from './given-log.js'
import type { Address } from './server-context.js'

/** A running server around the application's log. */
export interface LogServer extends AsyncDisposable {
  readonly addresses: { readonly grpc: Address; readonly http: Address }
  /**
   * Ends the streams, and finishes accepted calls within the deadline (default: `shutdown.deadlineMs`). The log stays
   * open. Idempotent.
   */
  stop(options?: { deadlineMs?: number }): Promise<void>
}

/**
 * Serves an open log over gRPC and HTTP, with the console. By default it listens on the ports 1337 and 1338 of
 * 127.0.0.1. It handles no signals, and never closes or reopens the log.
 *
 * Rejects with ConfigError for wrong settings, and with GOETHE_UNAVAILABLE if an address cannot be used.
 */
export async function serve(
  log: ServableLog | WrappedLog,
  settings: ServeSettings = {},
): Promise<LogServer> {
  const { config, dependencies } = prepare(log, settings)
  // A program with only a handler loads no gRPC.
  const { listen } = await import('./listening-server.js')
  const { addresses, stop } = await listen(config, dependencies)
  return { addresses, stop, [Symbol.asyncDispose]: () => stop() }
}
