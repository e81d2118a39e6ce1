/** The SQL that creates a log. */
import { checkOptions } from '@goethe/core/engine'
import append from '../../sql/append.sql'
import consume from '../../sql/consume.sql'
import cursorReports from '../../sql/cursor-reports.sql'
import cursors from '../../sql/cursors.sql'
import deadLetters from '../../sql/dead-letters.sql'
import deliveries from '../../sql/deliveries.sql'
import due from '../../sql/due.sql'
import erasure from '../../sql/erasure.sql'
import events from '../../sql/events.sql'
import exporting from '../../sql/export.sql'
import history from '../../sql/history.sql'
import holds from '../../sql/holds.sql'
import idle from '../../sql/idle.sql'
import importing from '../../sql/import.sql'
import inheritance from '../../sql/inheritance.sql'
import instances from '../../sql/instances.sql'
import jobLimits from '../../sql/job-limits.sql'
import log from '../../sql/log.sql'
import projections from '../../sql/projections.sql'
import read from '../../sql/read.sql'
import remoteSteps from '../../sql/remote-steps.sql'
import remoteWorkers from '../../sql/remote-workers.sql'
import removals from '../../sql/removals.sql'
import retention from '../../sql/retention.sql'
import search from '../../sql/search.sql'
import servers from '../../sql/servers.sql'
import tidy from '../../sql/tidy.sql'
import topics from '../../sql/topics.sql'
import transactions from '../../sql/transactions.sql'
import trim from '../../sql/trim.sql'
import verify from '../../sql/verify.sql'
import views from '../../sql/views.sql'
import waiting from '../../sql/waiting.sql'
import { checkSchemaName, inSchema } from '../database/schema-name.js'

/** The version that these files create; see the table `log`. */
export const schemaVersion = 1

/** A file may use the tables and types of those before it. */
const files = [
  log,
  events,
  history,
  search,
  append,
  read,
  topics,
  cursors,
  deliveries,
  instances,
  inheritance,
  deadLetters,
  jobLimits,
  consume,
  idle,
  holds,
  cursorReports,
  waiting,
  due,
  projections,
  transactions,
  removals,
  trim,
  retention,
  erasure,
  exporting,
  importing,
  verify,
  servers,
  remoteWorkers,
  remoteSteps,
  // Upkeep and the views come last.
  tidy,
  views,
]

export interface SchemaSqlOptions {
  /** The PostgreSQL schema for the log. Default: 'goethe'. */
  schema?: string | undefined
}

/**
 * Returns the SQL that creates a log, for your own migrations. Run it once, in one transaction. It needs no
 * superuser and no extension.
 */
export function schemaSql(options: SchemaSqlOptions = {}): string {
  checkOptions(options, ['schema'])
  const schema = checkSchemaName(options.schema)
  // `create schema if not exists` would need the right to create schemas even if this one exists.
  const create = `do $$ begin
  if to_regnamespace('"${schema}"') is null then create schema "${schema}"; end if;
end $$;
`
  return [create, ...files.map((text) => inSchema(text, schema))].join('\n')
}
