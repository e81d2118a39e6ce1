/** Checks that a schema holds a log that this version can use, and creates one in an empty schema. */
import { GoetheError } from '@goethe/core/engine'
import type { Query } from '../database/attempt.js'
import type { Database } from '../database/database.js'
import { schemaSql, schemaVersion } from './schema-sql.js'

/** PostgreSQL 14 is the oldest version that computes times with all their digits. */
const serverVersionMin = 140_000

/** Reads only the catalog, which needs no rights. */
const inspection = `
  select current_setting('server_version_num') as version, current_setting('server_encoding') as encoding,
    count(*)::text as relations,
    (count(*) filter (where c.relname in ('log', 'stored_events', 'marks')))::text as known
  from pg_catalog.pg_class c join pg_catalog.pg_namespace n on n.oid = c.relnamespace
  where n.nspname = $1`

export async function prepareSchema(database: Database, mayCreate: boolean): Promise<void> {
  const { schema } = database
  await database.withConnection(async (query) => {
    if (!(await hasLog(query, schema))) {
      if (!mayCreate) throw missingLog(schema)
      await create(query, schema)
    }
    await checkedVersion(query, schema)
  })
}

/** Returns the version of an existing log's schema. Throws if this program cannot use that log. */
export async function checkedVersion(query: Query, schema: string): Promise<number> {
  const [log] = await query(
    `select version::text, oldest_version::text as oldest from "${schema}".log`,
  )
  if (log === undefined) throw incompleteLog(schema)
  if (Number(log['oldest']) > schemaVersion) throw newerLog(schema, Number(log['oldest']))
  return Number(log['version'])
}

/** Throws if the database or the schema cannot hold a log. */
export async function hasLog(query: Query, schema: string): Promise<boolean> {
  const { version, encoding, relations, known } = (await query(inspection, [schema]))[0]!
  if (Number(version) < serverVersionMin) {
    const major = Math.floor(Number(version) / 10_000)
    throw unusable(`The log needs PostgreSQL 14 or newer, but the server has version ${major}`)
  }
  if (encoding !== 'UTF8') {
    throw unusable(`The log needs a database with the encoding UTF8, but this one has ${encoding}`)
  }
  if (relations === '0' || known === '3') return known === '3'
  throw unusable(
    `Schema '${schema}' has the tables of another program. The log needs a schema of its own; ` +
      "name another one with the option 'schema'",
  )
}

/** If this fails, the connection is closed, and so the transaction rolls back. */
async function create(query: Query, schema: string): Promise<void> {
  await query('begin isolation level read committed')
  await query('select pg_advisory_xact_lock(hashtextextended($1, 0))', [`goethe schema ${schema}`])
  // Another process may have created the log while this one waited for the lock.
  if (!(await hasLog(query, schema))) await query(schemaSql({ schema }))
  await query('commit')
}

function unusable(message: string): GoetheError {
  return new GoetheError('GOETHE_INVALID_STORE', message)
}

function missingLog(schema: string): GoetheError {
  return unusable(
    `Schema '${schema}' has no log, and 'createSchema' is false. Run the SQL of schemaSql() first`,
  )
}

function incompleteLog(schema: string): GoetheError {
  return unusable(
    `Schema '${schema}' has the tables of a log without their first rows, as after a dump without data. ` +
      'Restore its data too, or drop the schema',
  )
}

function newerLog(schema: string, oldest: number): GoetheError {
  return new GoetheError(
    'GOETHE_FORMAT',
    `The log in schema '${schema}' needs version ${oldest} of the schema, but this Goethe knows only ` +
      `version ${schemaVersion}; upgrade Goethe`,
  )
}
