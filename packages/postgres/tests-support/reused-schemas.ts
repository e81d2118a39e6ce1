import { type PostgresPool, schemaSql } from '../src/index.js'

/** Gives tests empty logs. To empty a schema takes a fraction of the time to create one and to compile its functions. */
export class ReusedSchemas {
  readonly #free: string[] = []
  readonly #prefix: string
  readonly #sqlOf: typeof schemaSql
  #count = 0

  /** Processes that share a database each need their own prefix. `sqlOf` may be that of an earlier release. */
  constructor(prefix = 'Log', sqlOf = schemaSql) {
    this.#prefix = prefix
    this.#sqlOf = sqlOf
  }

  /** The name needs quotation marks in SQL. */
  take(): string {
    return this.#free.pop() ?? `${this.#prefix}-${++this.#count}`
  }

  /** As `take`, for a log that does not create its schema. */
  async takeCreated(pool: PostgresPool): Promise<string> {
    const isNew = this.#free.length === 0
    const schema = this.take()
    if (isNew) await run(pool, this.#sqlOf({ schema }))
    return schema
  }

  async giveBack(pool: PostgresPool, schema: string): Promise<void> {
    await resetLog(pool, schema, this.#sqlOf)
    this.#free.push(schema)
  }
}

/** Leaves only the rows that a new log has. */
export async function resetLog(
  pool: PostgresPool,
  schema: string,
  sqlOf: typeof schemaSql = schemaSql,
): Promise<void> {
  const sql = sqlOf({ schema })
  const tables = [...sql.matchAll(/^create (?:unlogged )?table (\S+)/gm)].map(([, name]) => name)
  const deletions = tables.reverse().map((table) => `delete from ${table};`)
  const firstRows = sql.includes('add_first_rows')
    ? [`perform "${schema}".add_first_rows(jsonb_build_object('openedLog', gen_random_uuid()));`]
    : sql.match(/^insert into [^;]+;/gm)!
  await run(pool, `do $$ begin ${[...deletions, ...firstRows].join('\n')} end $$`)
}

async function run(pool: PostgresPool, sql: string): Promise<void> {
  const connection = await pool.connect()
  try {
    await connection.query(sql)
  } finally {
    connection.release()
  }
}
