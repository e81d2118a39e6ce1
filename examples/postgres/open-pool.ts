import { Pool, type PoolConfig } from 'pg'

/** Without these two listeners, a restart of the database ends the process. */
export function openPool(
  config: PoolConfig,
  onError: (error: Error) => void = console.error,
): Pool {
  const pool = new Pool(config)
  // The pool reports the loss of an idle connection.
  pool.on('error', onError)
  // A borrowed connection reports its own loss, and its query fails too.
  pool.on('connect', (client) => client.on('error', () => {}))
  return pool
}
