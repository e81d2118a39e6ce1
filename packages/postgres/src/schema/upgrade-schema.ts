import { checkOptions } from '@goethe/core/internal/arguments'
import { attemptInTurn } from '../database/attempt.js'
import { refusalOf, unreachableError } from '../database/failures.js'
import { type PostgresSource, openPool } from '../database/pool.js'
import { checkSchemaName } from '../database/schema-name.js'
import { deadlineMsMax } from '../limits.js'
import type { SchemaState } from './inspect-schema.js'
import { runScript } from './run-script.js'
import type { SchemaSqlOptions } from './schema-sql.js'

export interface SchemaUpgrade {
  /** The id of the log. */
  id: string
  /** The version that the schema had; undefined if it had no log. */
  earlierVersion: number | undefined
  version: number
}

/** How long the call waits for the script of another process. */
const otherUpgradeMs = 60_000

/**
 * Runs the SQL of `schemaSql`, as `goethe postgres schema --apply` does. It creates the log or upgrades it, and repairs
 * its routines. Processes of this release and of the previous one may go on running. Stop older ones first.
 *
 * It tries once. It rejects with GOETHE_UNAVAILABLE if a long transaction such as a dump is in the way, and otherwise
 * as `openPostgresLog` does.
 */
export async function upgradeSchema(
  source: PostgresSource,
  options: SchemaSqlOptions = {},
): Promise<SchemaUpgrade> {
  checkOptions(options, ['schema'])
  const schema = checkSchemaName(options.schema)
  let earlierVersion: number | undefined
  const always = (state: SchemaState | undefined): boolean => {
    earlierVersion = state?.version
    return true
  }
  const opened = await openPool(source)
  const outcome = await attemptInTurn(opened.pool, deadlineMsMax, (query) =>
    runScript(query, schema, always, otherUpgradeMs),
  )
  await opened.end()
  if ('error' in outcome) {
    throw refusalOf(outcome.error, outcome.wasSent) ?? unreachableError(outcome.error)
  }
  return { id: outcome.result.logId!, earlierVersion, version: outcome.result.version }
}
