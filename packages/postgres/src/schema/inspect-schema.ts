/** Finds out what a schema holds, and whether this release can use it. It changes nothing. */
import { GoetheError } from '@goethe/core/internal/basics'
import type { Query } from '../database/attempt.js'
import { foreignDriver } from '../database/failures.js'
import { schemaVersion, upgradeAdvice } from '../database/versions.js'
import { relationsSql } from './relations.js'
import { hiddenRows, hiddenTableSql, isLogFilteredSql } from './row-security.js'

export interface SchemaState {
  readonly version: number
  /** Undefined if the log lacks its first rows, as after TRUNCATE or from a dump without data. */
  readonly logId: string | undefined
  /** True if the routines name another schema. A call would then read and change the log that has that name now. */
  readonly isRenamed: boolean
  /** True if the role owns the tables, and the database accepts writes. */
  readonly canUpgrade: boolean
  readonly isReadOnly: boolean
}

/** PostgreSQL 14 is the oldest version that computes times with all their digits. */
const serverVersionMin = 140_000

/** Reads only the catalog, which needs no rights. For an existing log, it reads no rows of other schemas. */
const inspection = `
  with own as (select oid from pg_catalog.pg_namespace where nspname = $1),
    routines as (select proname, prosrc from pg_catalog.pg_proc
      where proname in ('change', 'schema_version') and pronamespace = (select oid from own)),
    relations as (${relationsSql})
  select current_setting('server_version_num') as version, current_setting('server_encoding') as encoding,
    jsonb_typeof($2) as probe,
    current_setting('transaction_read_only') as readonly,
    (case when count(*) > 0 then false
      else not exists (select from pg_catalog.pg_class where relnamespace = (select oid from own)) end)::text as empty,
    (count(*) filter (where relname in ('log', 'stored_events', 'marks')))::text as known,
    (bool_and(pg_has_role(relowner, 'usage')) and current_setting('transaction_read_only') = 'off')::text as owned,
    (select substring(prosrc from '\\d+') from routines where proname = 'schema_version') as declared,
    (select (strpos(prosrc, '"' || $1 || '".') = 0)::text from routines where proname = 'change') as renamed,
    (select (strpos(prosrc, '.admit(') > 0)::text from routines where proname = 'change') as admits,
    ${hiddenTableSql} as hidden, ${isLogFilteredSql} as filtered
  from relations`

/** Resolves to undefined if the schema is missing or empty. Rejects if it can hold no log for this release. */
export async function inspectSchema(
  query: Query,
  schema: string,
): Promise<SchemaState | undefined> {
  const found = (await query(inspection, [schema, '{}']))?.[0]
  // Another driver may encode the JSON of requests a second time, as postgres.js does, or reshape the rows.
  if (found?.['probe'] !== 'object') throw foreignDriver()
  checkServer(Number(found['version']), found['encoding'])
  if (found['empty'] === 'true') return undefined
  // A log has all three of the tables `log`, `stored_events` and `marks`.
  if (found['known'] !== '3') throw foreignSchema(schema)
  if (found['hidden']) throw hiddenRows(schema, found['hidden'])
  const [log] = await query(
    `select id::text, version::text, oldest_version::text as oldest from "${schema}".log`,
  )
  if (log === undefined && found['filtered'] === 'true') throw hiddenRows(schema, 'log')
  if (Number(log?.['oldest']) > schemaVersion) throw newerLog(schema, Number(log?.['oldest']))
  // `pg_restore --clean` drops only what its dump has, and the later routines keep it from dropping their tables.
  if (log?.['version'] === '1' && found['declared'] && found['admits'] === 'false')
    throw mixedVersions(schema)
  return {
    // The routine `schema_version` counts before the table. This is the rule of sql/upgrade/script.sql.
    version: Number(found['declared'] ?? log?.['version'] ?? 1),
    logId: log?.['id'] ?? undefined,
    isRenamed: found['renamed'] === 'true',
    canUpgrade: found['owned'] === 'true',
    isReadOnly: found['readonly'] === 'on',
  }
}

export function renamedSchema(schema: string): GoetheError {
  return unusable(
    `The log in schema '${schema}' was created under another name, which its functions still contain. ` +
      `${upgradeAdvice(schema)}, to give them the new name`,
  )
}

export function unusable(message: string): GoetheError {
  return new GoetheError('GOETHE_INVALID_STORE', message)
}

function checkServer(version: number, encoding: string | null | undefined): void {
  if (version < serverVersionMin) {
    const major = Math.floor(version / 10_000)
    throw unusable(`The log needs PostgreSQL 14 or newer, but the server has version ${major}`)
  }
  if (encoding !== 'UTF8') {
    throw unusable(`The log needs a database with the encoding UTF8, but this one has ${encoding}`)
  }
}

function foreignSchema(schema: string): GoetheError {
  return unusable(
    `Schema '${schema}' has the tables of another program. The log needs a schema of its own; ` +
      "name another one with the option 'schema'",
  )
}

function mixedVersions(schema: string): GoetheError {
  return unusable(
    `Schema '${schema}' has parts of two versions, as after a dump of version 1 was restored over an upgraded log. ` +
      `Run \`drop schema "${schema}" cascade\`, and restore that dump again`,
  )
}

function newerLog(schema: string, oldest: number): GoetheError {
  return new GoetheError(
    'GOETHE_FORMAT',
    `The log in schema '${schema}' needs version ${oldest} of the schema, but this Goethe knows only ` +
      `version ${schemaVersion}; upgrade Goethe`,
  )
}
