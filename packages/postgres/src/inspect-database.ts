/** Reports the state of a database and of its log, for health checks and metrics. */
import { checkBoolean, checkNumber, checkOptions } from '@goethe/core/internal/arguments'
import { type Query, attemptInTurn } from './database/attempt.js'
import { refusalOf, unreachableError } from './database/failures.js'
import { type PostgresSource, openPool } from './database/pool.js'
import { checkSchemaName, inSchema } from './database/schema-name.js'
import { deadlineMsMax } from './limits.js'
import { type LogAudit, auditLog } from './schema/audit-log.js'
import { inspectSchema, renamedSchema } from './schema/inspect-schema.js'

export interface InspectOptions {
  /** The schema of the log. Default: 'goethe'. */
  schema?: string | undefined
  /** How long to wait for the database. Default: 5,000. */
  timeoutMs?: number | undefined
  /** Also checks the rights of the role and the parts of the schema, which takes longer. Default: false. */
  audit?: boolean | undefined
}

export interface DatabaseState {
  /** The version of PostgreSQL, such as '18.1'. */
  serverVersion: string
  /** How long one statement took. */
  roundTripMs: number
  /** True for a standby, and for a database or a role whose transactions are read-only. */
  isReadOnly: boolean
  /** The setting `fsync`. Without it, a power cut can damage the database. */
  fsync: boolean
  /** True at Neon, where `fsync` is off because a commit waits for storage servers instead. */
  isNeon?: boolean | undefined
  /** The setting `synchronous_commit` of the pool's connections. For its own commits, the log raises 'off' to 'on'. */
  synchronousCommit: string
  /** True if `synchronous_standby_names` is set. */
  hasSynchronousStandbys: boolean
  /** Undefined if the schema has no log yet. */
  log: LogState | undefined
}

export interface LogState {
  id: string
  schemaVersion: number
  /** True while an import is running, or after it was interrupted. The log refuses other writes meanwhile. */
  isImporting: boolean
  /** How many connections are waiting for the lock that each append takes. */
  lockWaiters: number
  /** How long the first of them has been waiting; 0 if there is none. */
  lockWaitMs: number
  /** The `pid` in `pg_stat_activity` of the connection that has that lock. */
  lockHolder: number | undefined
  /** Only with the option `audit`. */
  audit?: LogAudit | undefined
}

const settingsSql = `
  select json_build_object(
    'serverVersion', split_part(current_setting('server_version'), ' ', 1),
    'isReadOnly', current_setting('transaction_read_only') = 'on',
    'fsync', current_setting('fsync') = 'on',
    'isNeon', coalesce(current_setting('neon.timeline_id', true), '') <> '',
    'synchronousCommit', current_setting('synchronous_commit'),
    'hasSynchronousStandbys', current_setting('synchronous_standby_names') <> '')::text as answer`

/** The lock is that of `lock_log` in log.sql. */
const logSql = `
  select json_strip_nulls(json_build_object(
    'isImporting', goethe.is_importing(),
    'lockWaiters', count(*) filter (where not granted),
    'lockWaitMs', greatest(round(extract(epoch from clock_timestamp() - min(waitstart)) * 1000), 0),
    'lockHolder', min(pid) filter (where granted)))::text as answer
  from pg_catalog.pg_locks
  where locktype = 'advisory' and classid = 'goethe.log'::regclass and objid = 0 and objsubid = 2
    and database = (select oid from pg_catalog.pg_database where datname = current_database())`

/** An emptied log gets its row back with its next change, unless a partial restore has left events. */
const keptIdSql = `select goethe.kept_id()::text as id where not exists (select from goethe.stored_events)`

/**
 * Asks the database for its state. It tries once, changes nothing, and does not wait for the log's lock.
 *
 * Rejects with GOETHE_UNAVAILABLE if the database does not answer in time, and otherwise as `openPostgresLog` does.
 */
export async function inspectDatabase(
  source: PostgresSource,
  options: InspectOptions = {},
): Promise<DatabaseState> {
  checkOptions(options, ['schema', 'timeoutMs', 'audit'])
  const audits = checkBoolean('audit', options.audit)
  const schema = checkSchemaName(options.schema)
  const timeoutMs = checkNumber('timeoutMs', options.timeoutMs, {
    default: 5000,
    min: 1,
    max: deadlineMsMax,
  })
  const opened = await openPool(source)
  const outcome = await attemptInTurn(opened.pool, timeoutMs, (query) =>
    stateOf(query, schema, audits),
  )
  // The end of a pool waits for a connection that is still opening.
  void opened.end()
  if ('result' in outcome) return outcome.result
  if (outcome.gaveUp) throw unreachableError(new Error(`no answer came within ${timeoutMs} ms`))
  throw refusalOf(outcome.error, outcome.wasSent) ?? unreachableError(outcome.error)
}

async function stateOf(query: Query, schema: string, audits: boolean): Promise<DatabaseState> {
  const ask = async (sql: string) => JSON.parse((await query(inSchema(sql, schema)))[0]!['answer']!)
  const start = performance.now()
  const server = { ...(await ask(settingsSql)), roundTripMs: performance.now() - start }
  const found = await inspectSchema(query, schema)
  if (found === undefined) return { ...server, log: undefined }
  if (found.isRenamed) throw renamedSchema(schema)
  // Version 1 of the schema keeps no id.
  const id = found.logId ?? (found.version >= 2 ? await keptIdOf(query, schema) : undefined)
  if (id === undefined) return { ...server, log: undefined }
  const log = { id, schemaVersion: found.version, ...(await ask(logSql)) }
  if (audits) log.audit = await auditLog(query, schema, found.version)
  return { ...server, log }
}

async function keptIdOf(query: Query, schema: string): Promise<string | undefined> {
  const [row] = await query(inSchema(keptIdSql, schema))
  return row?.['id'] ?? undefined
}
