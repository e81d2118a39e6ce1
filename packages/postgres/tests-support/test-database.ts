/** A database for the tests of one file, in which each log gets a schema of its own. */
import { Pool, type PoolConfig } from 'pg'
import { afterEach, beforeAll } from 'vitest'
import {
  type PostgresLog,
  type PostgresLogOptions,
  type PostgresPool,
  openPostgresLog,
} from '../src/index.js'
import { copyEmptyLogs, emptyLogs } from './empty-logs.js'
import { PostgresServer, copyTemplate } from './postgres-server.js'
import { resetLog } from './reused-schemas.js'

export interface TestDatabase {
  readonly server: PostgresServer
  /** A pool that lasts for the whole file. */
  readonly pool: Pool
  /** The name of a schema that does not exist yet. */
  newSchema(): string
  /** The name for a new log, whose schema may exist already. This is faster, unless the creation is what you test. */
  unusedSchema(): Promise<string>
  /** Another pool, which ends with the test. */
  newPool(config?: PoolConfig): Pool
  /** Opens a log that closes with the test. It is a new one, unless the options name a schema. */
  open(options?: PostgresLogOptions, pool?: PostgresPool): Promise<PostgresLog & { schema: string }>
}

/** Call this inside `describe.skipIf(!hasPostgres)`. */
export function useDatabase(settings: readonly string[] = []): TestDatabase {
  return useServer(settings, copyEmptyLogs, emptyLogs)
}

/** Like `useDatabase`, but without empty logs. They would slow down dumps and standbys, and some files have their own schemas. */
export function useBareDatabase(settings: readonly string[] = []): TestDatabase {
  return useServer(settings, copyTemplate, [])
}

function useServer(
  settings: readonly string[],
  fill: (folder: string) => Promise<void>,
  existingSchemas: readonly string[],
): TestDatabase {
  let server: PostgresServer
  let pool: Pool
  let schemas = 0
  let hasUsedNewSchema = false
  const logs: PostgresLog[] = []
  const pools: Pool[] = []
  const unused = [...existingSchemas]
  beforeAll(async () => {
    server = await PostgresServer.start(settings, fill)
    pool = new Pool({ connectionString: server.address }).on('error', () => undefined)
    // Unlike `afterAll`, this runs after every clean-up of the tests.
    return async () => {
      await pool.end()
      await server[Symbol.asyncDispose]()
    }
  })
  afterEach(async () => {
    await Promise.all(logs.splice(0).map((log) => log.close()))
    await Promise.all(pools.splice(0).map((other) => other.end()))
    if (!hasUsedNewSchema) return
    hasUsedNewSchema = false
    await closeIdleConnections(pool)
  })
  function newSchema(): string {
    hasUsedNewSchema = true
    return `log_${++schemas}`
  }
  async function unusedSchema(): Promise<string> {
    const schema = unused.shift()
    if (schema === undefined) return newSchema()
    hasUsedNewSchema = true
    // Rows that another server has written would look like a restart.
    await resetLog(pool, schema)
    return schema
  }
  return {
    get server() {
      return server
    },
    get pool() {
      return pool
    },
    newSchema,
    unusedSchema,
    newPool(config) {
      const other = new Pool({ connectionString: server.address, ...config })
      pools.push(other.on('error', () => undefined))
      return other
    },
    async open(options = {}, ownPool = pool) {
      const schema = options.schema ?? (await unusedSchema())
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
