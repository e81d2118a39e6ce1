/** The pool of connections: the application's own, or one that the log opens for an address. */
import { ArgumentError, GoetheError, describeValue } from '@goethe/core/engine'

/** The part of a client of `pg` that the log uses. */
export interface PostgresConnection {
  query(text: string, values?: unknown[]): Promise<{ rows: unknown[] }>
  /** With true, the pool closes the connection. */
  release(destroy?: boolean): void
  on?(event: string, listener: (value: any) => void): unknown
  off?(event: string, listener: (value: any) => void): unknown
}

/** The part of a `Pool` of `pg` that the log uses. */
export interface PostgresPool {
  connect(): Promise<PostgresConnection>
  on?(event: 'error', listener: () => void): unknown
  listenerCount?(event: 'error'): number
}

export interface OpenedPool {
  readonly pool: PostgresPool
  /** Ends the pool if the log has opened it. */
  end(): Promise<void>
}

/** A process sends one append and at most four reads at a time. The rest is for consumers and upkeep. */
const ownConnectionsMax = 8

export async function openPool(source: PostgresPool | string): Promise<OpenedPool> {
  if (typeof source !== 'string') return { pool: guarded(checkPool(source)), end: async () => {} }
  checkAddress(source)
  const { Pool } = await loadDriver()
  const pool = new Pool({
    connectionString: source,
    max: ownConnectionsMax,
    allowExitOnIdle: true,
    keepAlive: true,
    fallback_application_name: 'goethe',
  })
  return { pool: guarded(pool), end: () => pool.end() }
}

/** A pool without a listener for errors ends the process when the server closes an idle connection. */
function guarded(pool: PostgresPool): PostgresPool {
  if (pool.listenerCount?.('error') === 0) pool.on?.('error', () => undefined)
  return pool
}

function checkPool(pool: PostgresPool): PostgresPool {
  if (typeof pool?.connect !== 'function') {
    throw new ArgumentError(
      `openPostgresLog() needs a Pool of 'pg', or an address such as 'postgres://user@host/database'; got ${describeValue(pool)}`,
    )
  }
  if ('connectionParameters' in pool) {
    throw new ArgumentError(
      "openPostgresLog() needs a Pool of 'pg', not a Client; for one connection, use new Pool({ max: 1 })",
    )
  }
  return pool
}

/** The messages leave out the address, because it may contain a password. */
export function checkAddress(address: string): void {
  if (!/^postgres(ql)?:\/\//.test(address)) {
    throw new ArgumentError("The address of a database must begin with 'postgres://'")
  }
  // An address may leave out the host, which a URL with a user may not.
  if (URL.canParse(address) || URL.canParse(address.replace('@/', '@localhost/'))) return
  throw new ArgumentError(
    'The address of the database is not a valid URL; write special characters of a password with encodeURIComponent()',
  )
}

export async function loadDriver(): Promise<typeof import('pg').default> {
  try {
    return (await import('pg')).default
  } catch (cause) {
    const message = "To open a log by its address, install the package 'pg': npm install pg"
    throw new GoetheError('GOETHE_INVALID_STORE', message, { cause })
  }
}
