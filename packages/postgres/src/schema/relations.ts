/**
 * An SQL query for the rows of `pg_class` with the tables, views and sequences of the schema $1. No index of that catalog
 * begins with the schema, so a plain search would read the relations of all other logs. `pg_depend` has such an index.
 */
export const relationsSql = `
  select own.* from pg_catalog.pg_depend,
    lateral (select * from pg_catalog.pg_class where oid = objid offset 0) own
  where refclassid = 'pg_catalog.pg_namespace'::regclass and classid = 'pg_catalog.pg_class'::regclass
    and refobjid = (select oid from pg_catalog.pg_namespace where nspname = $1)`
