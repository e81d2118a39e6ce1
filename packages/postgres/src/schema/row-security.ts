/** Row-level security hides rows without an error. A log that misses some would store an event twice, or stall. */
import { GoetheError } from '@goethe/core/internal/basics'
import { relationsSql } from './relations.js'

/**
 * An SQL expression for a table of the schema $1 whose rows the role may read, change or delete, although no policy
 * lets it. Nothing can tell whether a policy hides only some rows, so doctor warns of each.
 */
export const hiddenTableSql = `
  (select min(relname) from (${relationsSql}) own,
      (values ('select', 'r'), ('update', 'w'), ('delete', 'd')) as commands (privilege, letter)
    where relrowsecurity and row_security_active(own.oid) and has_table_privilege(own.oid, privilege)
      and not exists (select from pg_catalog.pg_policy, unnest(polroles) granted
        where polrelid = own.oid and polpermissive and polcmd::text in ('*', letter)
          and case when granted = 0 then true else pg_has_role(granted, 'usage') end))`

/** An SQL expression that tells whether policies apply to the role on the table `log` of the schema $1. */
export const isLogFilteredSql = `
  (select row_security_active(oid) from pg_catalog.pg_class
    where relname = 'log' and relnamespace = (select oid from pg_catalog.pg_namespace where nspname = $1))::text`

export function hiddenRows(schema: string, table: string): GoetheError {
  return new GoetheError(
    'GOETHE_FORBIDDEN',
    `Row-level security hides rows of the table '${table}' in schema '${schema}' from this role. ` +
      "Give the role BYPASSRLS, or a policy that allows it all rows of the log's tables",
  )
}
