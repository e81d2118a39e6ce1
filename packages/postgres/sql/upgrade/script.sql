-- Creates a log of Goethe, or upgrades it from any earlier version to version {{version}}.
--
-- The script is one statement, so it takes effect as a whole, also through a pooler. It runs the
-- steps that the tables lack, and then replaces all routines. A second run does no harm, and it
-- leaves a newer schema as it is.
do $upgrade$
declare
  schema_oid oid;
  known_relations oid[];
  known_routines oid[];
  tables_version int := 0;
begin
  perform pg_advisory_xact_lock(hashtextextended('goethe schema {{schema}}', 0));

  -- `create schema if not exists` would need the right to create schemas even if this one exists.
  if not exists (select from pg_namespace where nspname = '{{schema}}') then
    create schema "{{schema}}";
  end if;
  schema_oid := (select oid from pg_namespace where nspname = '{{schema}}');
  known_relations := array(select oid from pg_class where relnamespace = schema_oid);
  known_routines := array(select oid from pg_proc where pronamespace = schema_oid);

  -- A function tells the version, because a dump without data has no row in `log`. Version 1 lacks
  -- that function.
  if exists (select from pg_class where relnamespace = schema_oid and relname = 'stored_events')
  then
    tables_version := coalesce((select version from goethe.log), 1);
    if tables_version > {{version}} then return; end if;
    if exists (select from pg_proc where pronamespace = schema_oid and proname = 'schema_version')
    then
      tables_version := goethe.schema_version();
      if tables_version > {{version}} then return; end if;
    end if;
  end if;

{{lock}}

{{stepsBeforeRoutines}}

create or replace function goethe.schema_version() returns int
language sql stable as $$ select {{version}} $$;
create or replace function goethe.oldest_version() returns int
language sql stable as $$ select {{oldestVersion}} $$;

{{routines}}

{{stepsAfterRoutines}}

{{rights}}

  perform goethe.add_first_rows('{}');
  update goethe.log
  set version = {{version}}, oldest_version = greatest(oldest_version, {{oldestVersion}})
  where version < {{version}};
end $upgrade$;
