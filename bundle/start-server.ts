import type { Config, Server, ServerDependencies } from '@goethe/server'
import { loadHttp2 } from '../packages/client/src/connection/http2-timers.js'

/**
 * Starts a server. If any part cannot start, it stops the others and rejects: with GOETHE_LOCKED,
 * GOETHE_CORRUPT, GOETHE_INVALID_STORE or GOETHE_FORMAT if the log cannot be opened,
 * GOETHE_UNAVAILABLE if an address cannot be used, ConfigError for invalid files.
 */
export async function startServer(
  config: Config,
  dependencies?: ServerDependencies,
): Promise<Server> {
  loadHttp2()
  const server = await import('@goethe/server')
  return server.startServer(config, dependencies)
}
