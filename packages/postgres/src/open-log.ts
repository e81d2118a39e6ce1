import { Database } from './database/database.js'
import { type PostgresSource, openPool } from './database/pool.js'
import { type PostgresLogOptions, checkPostgresOptions } from './options.js'
import { PostgresLog } from './postgres-log.js'
import { schemaReview } from './schema/schema-review.js'

/**
 * Opens the log in a database, and creates or upgrades its schema if necessary. Pass a `Pool` of `pg`, or an address such as
 * 'postgres://user:password@host/database'. Many processes can do this at once. A test can pass a PGlite database, which
 * needs no server. The log leaves a pool or a PGlite database open when it closes.
 *
 * Rejects with GOETHE_UNAUTHENTICATED, GOETHE_FORBIDDEN, GOETHE_READ_ONLY, GOETHE_INVALID_STORE, GOETHE_FORMAT,
 * and with GOETHE_UNAVAILABLE if the database does not answer until `deadlineMs`.
 */
export async function openPostgresLog(
  source: PostgresSource,
  options?: PostgresLogOptions,
): Promise<PostgresLog> {
  const checked = checkPostgresOptions(options)
  const pool = await openPool(source, options?.connectionsMax)
  const database = new Database(pool, checked, schemaReview(checked.createSchema))
  try {
    await database.reviewSchema()
    const stored = await database.ask('describe_log')
    const { intervalMs = stored.intervalMs } = checked
    if (intervalMs !== stored.intervalMs) await database.change('set_interval', { intervalMs })
    return new PostgresLog(database, { ...stored, intervalMs }, checked)
  } catch (error) {
    await database.close()
    throw error
  }
}
