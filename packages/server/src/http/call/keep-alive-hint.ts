/**
 * Asks clients to drop idle connections early. Node.js would announce the server's own timeout, and `fetch` would
 * keep its whole pool for that long. If these connections die silently, each one swallows a request of a worker.
 * The server still waits longer, because load balancers ignore the hint.
 */
import type { Server } from 'node:http'

/**
 * `fetch` subtracts up to two seconds. The rest covers the time between two requests with which a worker reports its
 * running handlers.
 */
const hintSeconds = 6

export function hintShortKeepAlive(server: Server): void {
  if (server.keepAliveTimeout <= hintSeconds * 1000) return
  const hint = `timeout=${hintSeconds}`
  server.prependListener('request', (_, response) => {
    if (response.shouldKeepAlive) response.setHeader('Keep-Alive', hint)
  })
}
