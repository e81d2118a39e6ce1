import { ArgumentError } from '@goethe/core'
import { checkNumber, checkOptions } from '@goethe/core/internal/arguments'
import {
  type PGliteDatabase,
  guarded,
  isPGlite,
  pglitePool,
  transactionSql,
} from '@goethe/postgres/connections'
import { EndedTransaction } from './ended-transaction.js'
import { keepAlive } from './keep-alive.js'
import {
  type PostgresClient,
  type PostgresPool,
  type Session,
  codeOf,
  withSession,
} from './postgres-session.js'
import type { ProjectionChange, ProjectionStore } from './projection-store.js'

export type { PostgresClient, PostgresPool }

export interface PostgresStoreOptions {
  /**
   * PostgreSQL ends the transaction of an instance that is frozen or cut off for this many milliseconds, so that
   * it does not block the others. A responsive instance may wait 60 times as long in `apply`. 0: never. Default:
   * 30,000.
   */
  idleTimeoutMs?: number | undefined
}

/** Error codes of PostgreSQL. */
const undefinedTable = '42P01'
const undefinedCursor = '34000'

const idleTimeoutMsDefault = 30_000

/**
 * PostgreSQL runs the query of such a cursor at the commit. This one fails, so no step can commit. A
 * rollback removes the cursor, which shows when the store closes it.
 */
const declareGuard = `DECLARE goethe_guard CURSOR WITH HOLD FOR
  SELECT ('A projection must not commit its transaction' || left(random()::text, 0))::integer`

/**
 * Keeps a read model in PostgreSQL. `apply` gets a client of the pool, in a transaction that also
 * stores the position in the table `goethe_projections`. The store creates that table if it is missing.
 *
 * A test can pass a PGlite database. `apply` then gets a client with the `query` of `pg`.
 */
export function postgresStore<Client extends PostgresClient>(
  pool: PostgresPool<Client> | PGliteDatabase,
  name: string,
  options: PostgresStoreOptions = {},
): ProjectionStore<Client> {
  if (!isPGlite(pool) && typeof pool?.connect !== 'function') {
    // The message leaves out the value, because an address may contain a password.
    throw new ArgumentError(
      "postgresStore() needs a Pool of 'pg' or a PGlite database. For an address, pass new Pool({ connectionString })",
    )
  }
  checkOptions(options, ['idleTimeoutMs'])
  const idleTimeoutMs = checkNumber('idleTimeoutMs', options.idleTimeoutMs, {
    default: idleTimeoutMsDefault,
    min: 0,
    max: 2 ** 31 - 1,
  })
  if (!isPGlite(pool)) return new PostgresStore(pool, name, idleTimeoutMs)
  // The timeout would end the only session of PGlite. Without a pool to infer it from, `Client` is `PostgresClient`.
  return new PostgresStore<PostgresClient>(pglitePool(pool), name, 0) as ProjectionStore<Client>
}

class PostgresStore<Client extends PostgresClient> implements ProjectionStore<Client> {
  readonly name: string
  readonly #pool: PostgresPool<Client>
  readonly #idleTimeoutMs: number
  #hasTable = false

  constructor(pool: PostgresPool<Client>, name: string, idleTimeoutMs: number) {
    this.#idleTimeoutMs = idleTimeoutMs
    this.#pool = guarded(pool)
    this.name = name
  }

  readState(): Promise<string | undefined> {
    return withSession(this.#pool, async (session) => {
      const select = 'SELECT state FROM goethe_projections WHERE name = $1'
      try {
        const rows = await session.query(select, [this.name])
        return stateOf(rows)
      } catch (error) {
        if (codeOf(error) === undefinedTable) return undefined
        throw error
      }
    })
  }

  async update(
    plan: (state: string | undefined) => ProjectionChange<Client> | undefined,
  ): Promise<void> {
    await withSession(this.#pool, async (session) => {
      if (!this.#hasTable) await createTable(session)
      this.#hasTable = true
      // The row's lock orders the transactions, so stricter levels would only let some of them fail.
      await session.query(
        `BEGIN ISOLATION LEVEL READ COMMITTED;
         SET LOCAL idle_in_transaction_session_timeout = ${this.#idleTimeoutMs};
         ${declareGuard}`,
      )
      const change = plan(await this.#lockState(session))
      for (const step of change?.steps ?? []) {
        // The heartbeats also show whether the connection is silent, so they go on without a timeout too.
        await keepAlive(
          this.#idleTimeoutMs || idleTimeoutMsDefault,
          () => session.queryPatiently('SELECT 1'),
          () => step(session.client),
        )
      }
      // A statement that a step has not awaited may still be running.
      await session.queryPatiently('CLOSE goethe_guard').catch((error: unknown) => {
        throw codeOf(error) === undefinedCursor ? new EndedTransaction() : error
      })
      if (change !== undefined) {
        const update = 'UPDATE goethe_projections SET state = $2 WHERE name = $1'
        await session.query(update, [this.name, change.state])
      }
      await session.queryPatiently('COMMIT')
    })
  }

  /** Reads the state, and lets no other transaction do the same until this one ends. */
  async #lockState(session: Session<Client>): Promise<string | undefined> {
    const select = `SELECT state, ${transactionSql} AS transaction FROM goethe_projections WHERE name = $1 FOR UPDATE`
    const rows = await session.queryPatiently(select, [this.name])
    if (rows.length > 0) {
      session.connection.transaction = rows[0].transaction
      return stateOf(rows)
    }
    const insert = 'INSERT INTO goethe_projections (name) VALUES ($1) ON CONFLICT DO NOTHING'
    await session.queryPatiently(insert, [this.name])
    return this.#lockState(session)
  }
}

/** The state is NULL in a row that was only created to be locked. */
function stateOf([row]: { state: string | null }[]): string | undefined {
  return row?.state ?? undefined
}

/** Creates the table, unless it exists: then the program may have no permission to create tables. */
async function createTable(session: Session<PostgresClient>): Promise<void> {
  const rows = await session.query("SELECT to_regclass('goethe_projections') AS found")
  if (rows[0].found !== null) return
  // PostgreSQL reports an error if two transactions create the same table at once.
  await session.query(
    `SELECT pg_advisory_xact_lock(hashtext('goethe_projections'));
     CREATE TABLE IF NOT EXISTS goethe_projections (name TEXT PRIMARY KEY, state TEXT)`,
  )
}
