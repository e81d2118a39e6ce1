import { checkNumber, checkOptions } from '@goethe/core/contract'
import { EndedTransaction } from './ended-transaction.js'
import { keepAlive } from './keep-alive.js'
import type { ProjectionChange, ProjectionStore } from './projection-store.js'

/** The part of a pool of `pg` that the store uses. */
export interface PostgresPool<Client extends PostgresClient> {
  connect(): Promise<Client>
  // Pools of `pg` also accept a callback. Without this line, TypeScript would not find their client.
  connect(callback: any): unknown
}

/** The part of a client from a pool of `pg` that the store uses. */
export interface PostgresClient {
  query(text: string, values?: any[]): Promise<{ rows: any[] }>
  release(error?: Error | boolean): void
  on(event: 'error', listener: (error: Error) => void): unknown
  off(event: 'error', listener: (error: Error) => void): unknown
}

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
const idleTimeout = '25P03'

/**
 * PostgreSQL runs the query of such a cursor at the commit. This one fails, so no step can commit. A
 * rollback removes the cursor, which shows when the store closes it.
 */
const declareGuard = `DECLARE goethe_guard CURSOR WITH HOLD FOR
  SELECT ('A projection must not commit its transaction' || left(random()::text, 0))::integer`

/**
 * Keeps a read model in PostgreSQL. `apply` gets a client of the pool, in a transaction that also
 * stores the position in the table `goethe_projections`. The store creates that table if it is missing.
 */
export function postgresStore<Client extends PostgresClient>(
  pool: PostgresPool<Client>,
  name: string,
  options: PostgresStoreOptions = {},
): ProjectionStore<Client> {
  checkOptions(options, ['idleTimeoutMs'])
  const idleTimeoutMs = checkNumber('idleTimeoutMs', options.idleTimeoutMs, {
    default: 30_000,
    min: 0,
    max: 2 ** 31 - 1,
  })
  return new PostgresStore(pool, name, idleTimeoutMs)
}

class PostgresStore<Client extends PostgresClient> implements ProjectionStore<Client> {
  readonly name: string
  readonly #pool: PostgresPool<Client>
  readonly #idleTimeoutMs: number
  #hasTable = false

  constructor(pool: PostgresPool<Client>, name: string, idleTimeoutMs: number) {
    this.#idleTimeoutMs = idleTimeoutMs
    this.#pool = pool
    this.name = name
  }

  readState(): Promise<string | undefined> {
    return this.#withClient(async (client) => {
      const select = 'SELECT state FROM goethe_projections WHERE name = $1'
      try {
        const { rows } = await client.query(select, [this.name])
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
    await this.#withClient(async (client) => {
      if (!this.#hasTable) await createTable(client)
      this.#hasTable = true
      // The row's lock orders the transactions, so stricter levels would only let some of them fail.
      await client.query(
        `BEGIN ISOLATION LEVEL READ COMMITTED;
         SET LOCAL idle_in_transaction_session_timeout = ${this.#idleTimeoutMs};
         ${declareGuard}`,
      )
      const change = plan(await this.#lockState(client))
      for (const step of change?.steps ?? []) {
        await keepAlive(
          this.#idleTimeoutMs,
          () => client.query('SELECT 1'),
          () => step(client),
        )
      }
      await client.query('CLOSE goethe_guard').catch((error: unknown) => {
        throw codeOf(error) === undefinedCursor ? new EndedTransaction() : error
      })
      if (change !== undefined) {
        const update = 'UPDATE goethe_projections SET state = $2 WHERE name = $1'
        await client.query(update, [this.name, change.state])
      }
      await client.query('COMMIT')
    })
  }

  /** Reads the state, and lets no other transaction do the same until this one ends. */
  async #lockState(client: Client): Promise<string | undefined> {
    const select = 'SELECT state FROM goethe_projections WHERE name = $1 FOR UPDATE'
    const { rows } = await client.query(select, [this.name])
    if (rows.length > 0) return stateOf(rows)
    const insert = 'INSERT INTO goethe_projections (name) VALUES ($1) ON CONFLICT DO NOTHING'
    await client.query(insert, [this.name])
    return this.#lockState(client)
  }

  /** Gives the client back to the pool. After an error it closes it, which ends its transaction. */
  async #withClient<Result>(work: (client: Client) => Promise<Result>): Promise<Result> {
    const client = await this.#pool.connect()
    // A lost connection also rejects the query in progress. Without a listener, the event would end
    // the process.
    let timeout: Error | undefined
    const note = (error: Error): void => {
      if (codeOf(error) === idleTimeout) timeout = error
    }
    client.on('error', note)
    let hasFailed = true
    try {
      const result = await work(client)
      hasFailed = false
      return result
    } catch (error) {
      throw timeout ?? error
    } finally {
      client.off('error', note)
      client.release(hasFailed)
    }
  }
}

function codeOf(error: unknown): unknown {
  return (error as { code?: unknown }).code
}

/** The state is NULL in a row that was only created to be locked. */
function stateOf([row]: { state: string | null }[]): string | undefined {
  return row?.state ?? undefined
}

/** Creates the table, unless it exists: then the program may have no right to create tables. */
async function createTable(client: PostgresClient): Promise<void> {
  const { rows } = await client.query("SELECT to_regclass('goethe_projections') AS found")
  if (rows[0].found !== null) return
  // PostgreSQL reports an error if two transactions create the same table at once.
  await client.query(
    `SELECT pg_advisory_xact_lock(hashtext('goethe_projections'));
     CREATE TABLE IF NOT EXISTS goethe_projections (name TEXT PRIMARY KEY, state TEXT)`,
  )
}
