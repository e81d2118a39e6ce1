/** What an administrator does to a log's schema while the processes use it. No caller may notice any of it. */
import { setTimeout } from 'node:timers/promises'
import { isGoetheError } from '@goethe/core'
import * as postgres from '@goethe/postgres'
import type { Random } from '../../../packages/core/tests-support/random.js'
import type { Pool } from '../../../packages/postgres/tests-support/driver.js'
import { releasedSchemaSql } from '../../../packages/postgres/tests-support/released-schema.js'

const lockedTables = ['stored_events', 'marks', 'calls', 'cursors', 'deliveries', 'waiting']
const lockNotAvailable = '55P03'

let releasedSchemas = 0

// Each process that opens an outdated schema warns of it.
const { warn } = console
console.warn = (...facts: unknown[]) =>
  String(facts[0]).includes('lacks the newer fixes') ? undefined : warn(...facts)

/** Holds one lock for a while, as VACUUM FULL or a slow COMMIT does. Some waits outlast the log's `quietMs`. */
export async function block(pool: Pool, schema: string, random: Random): Promise<void> {
  const lock = random.chance(0.4)
    ? `select pg_advisory_xact_lock('"${schema}".log'::regclass::oid::int, 0)`
    : `lock table "${schema}".${random.pick(lockedTables)}`
  const holdMs = random.pick([20, 100, 500])
  const client = await pool.connect()
  try {
    // This gives up before `deadlock_timeout`, so that PostgreSQL aborts no transaction of the application.
    await client.query(`begin; set local lock_timeout = 50; ${lock}`)
    await setTimeout(holdMs)
  } catch (error) {
    if ((error as { code?: string }).code !== lockNotAvailable) throw error
  } finally {
    await client.query('rollback')
    client.release()
  }
}

/** Creates a schema as the last release does, and returns its name. */
export async function createReleasedSchema(pool: Pool): Promise<string> {
  const schema = `Released-${process.pid}-${++releasedSchemas}`
  await pool.query(releasedSchemaSql(schema))
  return schema
}

/** Tries again while a transaction or a lock is in the way. */
export async function upgrade(pool: Pool, schema: string): Promise<void> {
  try {
    await postgres.upgradeSchema(pool, { schema })
  } catch (error) {
    if (!isGoetheError(error, 'GOETHE_UNAVAILABLE') || !error.message.includes('upgrade'))
      throw error
    await upgrade(pool, schema)
  }
}
