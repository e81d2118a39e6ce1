-- Removes the samples that ANALYZE has taken of a column before its statistics were turned off.
--
-- Before PostgreSQL 18, an owner who is no superuser can only alter the column to its own type.
-- That rewrites neither the table nor a plain index, but PostgreSQL refuses it while a view uses
-- the column. So such a view selects only nulls for that moment. Unlike a dropped view, it keeps
-- its owner, its grants and the views on top of it.
--
-- It does rebuild a partial index, such as `redacted_events` for `metadata`, and an upgrade must
-- not read all events. Such a column gets the statistics target 1 instead, which leaves at most
-- three values. With the target 0, no later ANALYZE would replace the old samples.

-- Makes the views of a column independent of it. Returns the statements that restore them.
create function goethe.detach_views(a pg_catalog.pg_attribute) returns text[] language plpgsql as $$
declare
  own record;
  restores text[] := '{}';
begin
  for own in
    select format('create or replace view %s %s as ', v.oid::regclass,
        'with (' || array_to_string(v.reloptions, ', ') || ')') as head,
      format('create or replace view %s as select ', v.oid::regclass) || (
        select string_agg(
          format('null::%s %s as %I', format_type(atttypid, atttypmod),
            'collate ' || nullif(attcollation, 0)::regcollation, attname),
          ', ' order by attnum)
        from pg_attribute
        where attrelid = v.oid and attnum > 0) as detach,
      pg_get_viewdef(v.oid) as query
    from pg_class v
    where v.relkind = 'v' and v.oid in (
      select r.ev_class
      from pg_depend d
      join pg_rewrite r on d.classid = 'pg_rewrite'::regclass and r.oid = d.objid
      where d.refclassid = 'pg_class'::regclass
        and d.refobjid = a.attrelid
        and d.refobjsubid = a.attnum)
  loop
    execute own.detach;
    restores := restores || (own.head || own.query);
  end loop;
  return restores;
end $$;

-- Whether PostgreSQL would read all rows of the table to rebuild an index, or to check a
-- constraint.
create function goethe.alter_would_scan(a pg_catalog.pg_attribute) returns boolean
language sql stable as $$
  select exists (
    select
    from pg_depend d
    left join pg_index i on d.classid = 'pg_class'::regclass and i.indexrelid = d.objid
    left join pg_constraint c on d.classid = 'pg_constraint'::regclass and c.oid = d.objid
    where d.refclassid = 'pg_class'::regclass
      and d.refobjid = a.attrelid
      and d.refobjsubid = a.attnum
      and (i.indexprs is not null or i.indpred is not null or not i.indisvalid
        or c.contype not in ('p', 'u', 'n')))
$$;

create function goethe.alter_to_own_type(a pg_catalog.pg_attribute, may_scan boolean)
returns void language plpgsql as $$
declare
  alter_column text := format('alter table %s alter %I ', a.attrelid::regclass, a.attname);
  restore text;
  restores text[];
begin
  if not may_scan
    and a.attrelid in ('goethe.stored_events'::regclass, 'goethe.tags'::regclass)
    and goethe.alter_would_scan(a)
  then
    raise 'their removal would read all events';
  end if;
  restores := goethe.detach_views(a);
  execute alter_column || format('type %s %s',
    format_type(a.atttypid, a.atttypmod), 'collate ' || nullif(a.attcollation, 0)::regcollation);
  -- That has reset these two settings.
  execute alter_column || 'set storage ' || case a.attstorage
    when 'p' then 'plain' when 'e' then 'external' when 'm' then 'main' else 'extended' end;
  execute alter_column || 'set compression ' || case a.attcompression
    when 'p' then 'pglz' when 'l' then 'lz4' else 'default' end;
  foreach restore in array restores loop
    execute restore;
  end loop;
end $$;

-- An upgrade calls this. A column that it cannot clear must not fail the upgrade, so
-- `goethe doctor` reports it, and the owner of the schema calls this with `may_scan`.
create function goethe.forget_samples(may_scan boolean default false) returns void
language plpgsql set lock_timeout = '700ms' as $$
declare
  own record;
  a pg_catalog.pg_attribute;
  set_target text;
begin
  for own in
    select attribute, n.nspname, t.relname
    from pg_namespace n
    join pg_class t on t.relnamespace = n.oid
    join pg_attribute attribute on attrelid = t.oid
    where n.oid = (select relnamespace from pg_class where oid = 'goethe.log'::regclass)
      and attstattarget in (0, 1)
      and exists (
        select
        from pg_stats s
        where (s.schemaname, s.tablename, s.attname) = (n.nspname, t.relname, attribute.attname)
          and num_nonnulls(most_common_vals, histogram_bounds, most_common_elems) > 0)
  loop
    a := own.attribute;
    set_target := format(
      'alter table %s alter %I set statistics ', a.attrelid::regclass, a.attname);
    begin
      if current_setting('server_version_num')::int >= 180000 then
        perform pg_clear_attribute_stats(own.nspname, own.relname, a.attname, false);
      elsif has_table_privilege('pg_catalog.pg_statistic', 'delete') then
        delete from pg_catalog.pg_statistic
        where starelid = a.attrelid and staattnum = a.attnum;
      else
        perform goethe.alter_to_own_type(a, may_scan);
      end if;
      execute set_target || 0;
    exception when others then
      raise warning 'The statistics of %.% keep a few sample values: %',
        own.relname, a.attname, sqlerrm
        using hint = 'Run `goethe doctor` for the way to remove them.';
      execute set_target || 1;
      execute format('analyze %s (%I)', a.attrelid::regclass, a.attname);
    end;
  end loop;
  -- ANALYZE also samples the expression of an index, and this one has tags. An index that
  -- `alter_to_own_type` has rebuilt loses the setting, so it comes last.
  alter index goethe.waiting_conditions alter column 1 set statistics 0;
end $$;
