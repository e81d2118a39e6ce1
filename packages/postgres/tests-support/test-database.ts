/** A database for the tests of one file, in which each log gets a schema of its own. */
import { Pool, type PoolConfig } from 'pg'
import { afterAll, afterEach, beforeAll } from 'vitest'
import {
  type PostgresLog,
  type PostgresLogOptions,
  type PostgresPool,
  openPostgresLog,
} from '../src/index.js'
import { PostgresServer, copyTemplate } from './postgres-server.js'

export interface TestDatabase {
  readonly server: PostgresServer
  /** A pool that lasts for the whole file. */
  readonly pool: Pool
  newSchema(): string
  /** Another pool, which ends with the test. */
  newPool(config?: PoolConfig): Pool
  /** Opens a log that closes with the test. It is a new one, unless the options name a schema. */
  open(options?: PostgresLogOptions, pool?: PostgresPool): Promise<PostgresLog & { schema: string }>
}

/** Call this inside `describe.skipIf(!hasPostgres)`. */
export function useDatabase(settings: readonly string[] = []): TestDatabase {
  let server: PostgresServer
  let pool: Pool
  let schemas = 0
  let schemasOfConnections = 0
  const logs: PostgresLog[] = []
  const pools: Pool[] = []
  beforeAll(async () => {
    server = await PostgresServer.start(settings, copyTemplate)
    pool = new Pool({ connectionString: server.address }).on('error', () => undefined)
  })
  afterEach(async () => {
    await Promise.all(logs.splice(0).map((log) => log.close()))
    await Promise.all(pools.splice(0).map((other) => other.end()))
    if (schemas === schemasOfConnections) return
    schemasOfConnections = schemas
    await closeIdleConnections(pool)
  })
  afterAll(async () => {
    await pool.end()
    await server[Symbol.asyncDispose]()
  })
  const newSchema = (): string => `log_${++schemas}`
  return {
    get server() {
      return server
    },
    get pool() {
      return pool
    },
    newSchema,
    newPool(config) {
      const other = new Pool({ connectionString: server.address, ...config })
      pools.push(other.on('error', () => undefined))
      return other
    },
    async open(options = {}, ownPool = pool) {
      const { schema = newSchema() } = options
      const log = await openPostgresLog(ownPool, { ...options, schema })
      logs.push(log)
      return Object.assign(log, { schema })
    },
  }
}

/**
 * A connection keeps the plans of each schema that it has used, and walks through all of them for each table and routine
 * that anybody creates. So on the same connections, each new schema would take longer than the one before.
 */
async function closeIdleConnections(pool: Pool): Promise<void> {
  const idle = await Promise.all(Array.from({ length: pool.idleCount }, () => pool.connect()))
  for (const connection of idle) connection.release(true)
}
