/** Connections to the databases of the shared server. Each store has a database of its own. */
import type { EventEmitter } from 'node:events'
import { peerModule } from '../src/stores/peer-module'

/** The variable with the address of the server, or of the proxy in front of it. */
export const serverVariable = 'GOETHE_BENCH_POSTGRES'

/** The parts of `pg` that the benchmark uses. */
export interface Queryable {
  query<Row>(
    query: string | { name: string; text: string },
    values?: unknown[],
  ): Promise<{ rows: Row[] }>
}

export interface Client extends Queryable {
  connection: EventEmitter
  on(event: string, listener: (value: unknown) => void): void
  release(): void
}

export interface Pool extends Queryable {
  options: { connectionString: string }
  connect(): Promise<Client>
  on(event: 'connect', listener: (client: Client) => void): void
  on(event: 'error', listener: (error: Error) => void): void
  end(): Promise<void>
}

export function addressOf(database: string): string {
  return new URL(`/${database}`, process.env[serverVariable]).href
}

/** The pool keeps its connections while other contestants run their laps. */
export function newPool(database: string, max = 16): Pool {
  const pg = peerModule<{ Pool: new (options: object) => Pool }>('pg')
  const pool = new pg.Pool({ connectionString: addressOf(database), max, idleTimeoutMillis: 0 })
  // A broken connection also fails its query, which reports the error.
  pool.on('error', () => undefined)
  pool.on('connect', (client) => client.on('error', () => undefined))
  return pool
}

export async function withPool<Result>(
  database: string,
  work: (pool: Pool) => Promise<Result>,
): Promise<Result> {
  const pool = newPool(database)
  const result = await work(pool)
  // After a failure, connections may still be in use. The process ends them when it exits.
  await pool.end()
  return result
}

export async function createDatabase(name = `turn_${process.pid}_${Date.now()}`): Promise<string> {
  await withPool('postgres', (pool) => pool.query(`create database ${name}`))
  return name
}

/** `rows` is a table, perhaps with a condition. */
export async function countOf(pool: Queryable, rows: string): Promise<number> {
  const result = await pool.query<{ count: string }>(`select count(*) from ${rows}`)
  return Number(result.rows[0]!.count)
}
