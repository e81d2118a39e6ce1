/**
 * Finds what would stop an append, a worker or the maintenance although the log opens: missing rights, routines, tables and
 * triggers, and harmful policies or publications. It compares the catalog with the SQL of this release, and changes
 * nothing. audit-findings.ts turns the result into advice.
 */
import type { Query } from '../database/attempt.js'
import { inSchema } from '../database/schema-name.js'
import { oldestUsableVersion, schemaVersion } from '../database/versions.js'
import { routinesSql } from './routines.js'
import { steps } from './steps.js'

export interface LogAudit {
  /** The version of the schema that this release creates. */
  newestSchemaVersion: number
  /** False if the role has no right to change any table. */
  mayWrite: boolean
  /** The rights of the manual that the role lacks. */
  missingRights: MissingRight[]
  /** The functions and procedures that are missing. Only a schema of the newest version is compared. */
  missingRoutines: string[]
  /** The tables, views and sequences that are missing. */
  missingRelations: string[]
  /** The triggers that are missing or disabled. Without them, `within` appends nothing. */
  missingTriggers: string[]
  /** The tables whose rows a policy of row-level security may hide from the role. */
  tablesWithRowSecurity: string[]
  /** The tables that PostgreSQL refuses to update, because a publication cannot use their replica identity. */
  tablesWithBadIdentity: string[]
  /** The columns whose statistics still have sample values of events, which no erasure removes. */
  columnsWithSamples: string[]
  /** A table that lacks rows, as after a partial restore. The log then refuses changes. */
  incompleteTable: string | undefined
  /** The appends of transactions that committed over five seconds ago, and whose events still have no ids. */
  leftAppends: number
}

export interface MissingRight {
  right: 'select' | 'insert' | 'update' | 'delete' | 'usage' | 'execute'
  kind: 'table' | 'sequence' | 'routine'
  name: string
}

interface Catalog extends Pick<
  LogAudit,
  | 'mayWrite'
  | 'missingRights'
  | 'tablesWithRowSecurity'
  | 'tablesWithBadIdentity'
  | 'columnsWithSamples'
> {
  readonly relations: string[]
  readonly routines: string[]
  readonly triggers: string[]
}

/** From PostgreSQL 18 on, REPLICA IDENTITY FULL needs a publication of the generated columns. */
const catalogSql = `
  with own as (select oid from pg_catalog.pg_namespace where nspname = $1),
    relations as (select * from pg_catalog.pg_class where relnamespace = (select oid from own)),
    tables as (select * from relations where relkind = 'r'),
    routines as (select * from pg_catalog.pg_proc where pronamespace = (select oid from own)),
    missing ("right", kind, name) as (
      select wanted, 'table', relname from tables, unnest('{select,insert,update,delete}'::text[]) wanted
        where not has_table_privilege(oid, wanted)
      union all
      select wanted, 'sequence', relname from relations, unnest('{usage,update}'::text[]) wanted
        where case when relkind = 'S' then not has_sequence_privilege(oid, wanted) end
      union all
      select 'execute', 'routine', proname from routines where not has_function_privilege(oid, 'execute'))
  select json_build_object(
    'relations', array(select relname from relations),
    'routines', array(select proname from routines),
    'triggers', array(select tgname from pg_catalog.pg_trigger
      where tgrelid in (select oid from tables) and tgenabled in ('A', 'O')),
    'mayWrite', exists (select from tables where has_table_privilege(oid, 'insert, update, delete')),
    'missingRights', array(select to_json(missing) from missing order by kind desc, name, "right"),
    'tablesWithRowSecurity', array(select relname from tables where row_security_active(oid) order by 1),
    'columnsWithSamples', array(select relname || '.' || a.attname from tables
      join pg_catalog.pg_attribute a on attrelid = tables.oid and attstattarget in (0, 1)
      where exists (select from pg_catalog.pg_stats s where schemaname = $1 and tablename = relname and s.attname = a.attname
        and num_nonnulls(most_common_vals, histogram_bounds, most_common_elems) > 0)
      order by 1),
    'tablesWithBadIdentity', array(select distinct relname from tables
      join pg_catalog.pg_publication_tables on schemaname = $1 and tablename = relname
      join pg_catalog.pg_publication publication using (pubname)
      where (pubupdate or pubdelete) and (relreplident = 'n' or (relreplident = 'f'
        and to_jsonb(publication)->>'pubgencols' = 'n'
        and exists (select from pg_catalog.pg_attribute where attrelid = tables.oid and attgenerated <> '')))
      order by 1))::text as answer`

export async function auditLog(query: Query, schema: string, version: number): Promise<LogAudit> {
  const [row] = await query(catalogSql, [schema])
  const { relations, routines, triggers, ...found } = JSON.parse(row!['answer']!) as Catalog
  const created = steps
    .filter((step) => step.version <= version)
    .flatMap((step) => [...step.beforeRoutines, ...step.afterRoutines])
    .join('\n')
  const missingRoutines =
    version === schemaVersion
      ? lacking(routinesSql(), /^create or replace \w+ goethe\.(\w+)/gm, routines)
      : []
  const missingRelations = lacking(
    created,
    /^create (?:unlogged )?(?:table|view|sequence) goethe\.(\w+)/gm,
    relations,
  )
  const canLook =
    version >= oldestUsableVersion &&
    missingRoutines.length + missingRelations.length === 0 &&
    !found.missingRights.some(({ right }) => right === 'select' || right === 'execute')
  return {
    newestSchemaVersion: schemaVersion,
    ...found,
    missingRoutines,
    missingRelations,
    missingTriggers: lacking(created, /^create (?:constraint )?trigger (\w+)/gm, triggers),
    incompleteTable: canLook ? await incompleteTableOf(query, schema) : undefined,
    leftAppends: canLook ? await leftAppendsOf(query, schema) : 0,
  }
}

/** The names that the SQL creates, and that are not among `present`. An overloaded name must be there as often. */
function lacking(sql: string, creation: RegExp, present: readonly string[]): string[] {
  const left = [...present]
  return Array.from(sql.matchAll(creation), ([, name]) => name!).filter((name) => {
    const index = left.indexOf(name)
    if (index >= 0) left.splice(index, 1)
    return index < 0
  })
}

async function incompleteTableOf(query: Query, schema: string): Promise<string | undefined> {
  const [row] = await query(inSchema('select goethe.incomplete_table() as name', schema))
  return row!['name'] ?? undefined
}

async function leftAppendsOf(query: Query, schema: string): Promise<number> {
  const text =
    "select count(*)::text from goethe.pending_appends() where at < goethe.now('{}') - 5e9"
  const [row] = await query(inSchema(text, schema))
  return Number(row!['count'])
}
