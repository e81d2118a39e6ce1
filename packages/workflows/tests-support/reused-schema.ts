/**
 * Gives each test an empty log in the same schema. A new schema would cost more than most tests, because PostgreSQL
 * must create its routines, and each connection must compile and plan them. TRUNCATE would discard those plans too.
 */
import { onTestFinished } from 'vitest'
import { openPostgresLog } from '../../postgres/src/index.js'
import type { TestDatabase } from '../../postgres/tests-support/test-database.js'
import type { OpenLog } from './logs.js'

const schema = 'reused'

/** As a replica, the session runs no triggers and checks no foreign keys. */
const emptyTables = `do $$ declare name text; begin
  set local session_replication_role = replica;
  for name in select tablename from pg_tables where schemaname = '${schema}' loop
    execute format('delete from ${schema}.%I', name);
  end loop;
end $$`

/** A test can open only one log with the result. */
export function inReusedSchema(database: TestDatabase): OpenLog {
  return async (clock) => {
    await database.pool.query(emptyTables)
    // `database.open` would close the log before the test's workers stop, and a job that is under way would report that.
    const log = await openPostgresLog(database.pool, { schema, clock })
    onTestFinished(() => log.close())
    return log
  }
}
