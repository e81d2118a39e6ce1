-- What each change checks first: whether its process may still use this schema, and whether the log
-- has its first rows.
--
-- Each request has { knows }, the newest version of the schema that its process knows, and
-- { openedLog }, the id of the log that it has opened. With { checksLog }, a change is refused if
-- the schema has another log now.
--
-- `oldest_version` in the table `log` is the oldest version that may still use the schema. `marks`
-- tells up to which id readers see events, and `spans` has the log's history, in which a restart or
-- a restore begins a new span.

-- A request without { knows } counts as one of version 1, so it is refused.
create function goethe.knows_enough(request jsonb, oldest_version int) returns boolean
language sql immutable as $$
  select coalesce((request->>'knows')::int, 1) >= oldest_version
$$;

-- Refuses a process that is too old for the schema, or that expects another log. Returns false if
-- the log has no first rows.
create function goethe.check_caller(request jsonb) returns boolean language plpgsql stable as $$
declare
  oldest int;
  log_id uuid;
begin
  select oldest_version, id
  into oldest, log_id
  from goethe.log;
  if not goethe.knows_enough(request, oldest) then
    -- The process adds the advice to upgrade Goethe.
    raise 'The log needs a program that knows version % of its schema, but this one knows only '
      'version %. A newer release has upgraded the schema, so stop all processes of this one',
      oldest, coalesce(request->>'knows', '1')
      using errcode = 'GT020';
  end if;
  if (request->'checksLog')::boolean and log_id <> (request->>'openedLog')::uuid then
    raise 'The schema has another log than the one that this process has opened'
      using errcode = 'GT024';
  end if;
  return oldest is not null;
end $$;

-- The check with which each change begins.
create function goethe.admit(request jsonb) returns void language plpgsql as $$
begin
  if not goethe.check_caller(request) then perform goethe.add_first_rows(request); end if;
end $$;

-- The sequences `id_high` and `id_low` keep the two halves of the log's id, because they outlast
-- TRUNCATE. This tells whether the role has a privilege on both.
create function goethe.may_keep_id(privilege text) returns boolean language sql stable as $$
  select has_sequence_privilege('goethe.id_high', privilege)
    and has_sequence_privilege('goethe.id_low', privilege)
$$;

-- The id that the log had before its tables were emptied; null if it had none, or if the role may
-- not see it.
create function goethe.kept_id() returns uuid language plpgsql as $$
begin
  if not goethe.may_keep_id('usage, select') then return null; end if;
  return lpad(to_hex(pg_sequence_last_value('goethe.id_high')), 16, '0')
    || lpad(to_hex(pg_sequence_last_value('goethe.id_low')), 16, '0');
end $$;

-- Stores the 128 bits of the log's id in those sequences.
create function goethe.keep_id() returns void language plpgsql as $$
begin
  if not goethe.may_keep_id('update') then return; end if;
  perform
    setval('goethe.id_high', substring(bits for 64)::bigint),
    setval('goethe.id_low', substring(bits from 65)::bigint)
  from (
    select ('x' || replace(id::text, '-', ''))::bit(128) as bits
    from goethe.log
    where id is distinct from goethe.kept_id()) changed;
end $$;

-- Whether somebody has loaded the data of another log over the first rows of this one. The rows of
-- `log`, `marks` and `spans` are refused as duplicates then, so the first span is still the one
-- that this log has written itself. But the events arrive, and so do the sequences with the other
-- log's id.
create function goethe.has_foreign_data() returns boolean language plpgsql as $$
begin
  if (goethe.kept_id() <> (select id from goethe.log)) is not true then return false; end if;
  -- The `incarnation` of a span ends with the transaction that has written it; see `stamp`.
  return exists (
      select
      from goethe.spans
      where number = 1 and incarnation like '% ' || xmin::text)
    and (exists (select from goethe.topics) or exists (select from goethe.waiting));
end $$;

-- Adds the rows that an empty log has. They are missing after TRUNCATE, and in a dump without data.
-- The log keeps its id, because running processes rely on it, and the new span tells everybody that
-- the earlier history is gone.
create function goethe.add_first_rows(request jsonb) returns jsonb language plpgsql as $$
begin
  if not exists (select from goethe.log) then
    -- One statement looks at both, because another process may add the rows and append meanwhile.
    if (select exists (select from goethe.stored_events) and not exists (select from goethe.log))
    then
      raise 'The schema has events, but its table "log" is empty, as after a partial restore'
        using errcode = 'GT021';
    end if;
    insert into goethe.log (id, version, oldest_version)
    values (
      coalesce((request->>'openedLog')::uuid, goethe.kept_id(), gen_random_uuid()),
      goethe.schema_version(),
      goethe.oldest_version())
    on conflict do nothing;
  end if;
  if not goethe.has_foreign_data() then perform goethe.keep_id(); end if;
  insert into goethe.marks (id)
  select 0
  where not exists (select from goethe.marks);
  -- A log with events begins its span in `continue_history`. During an import, an open span would
  -- let writers in.
  if not exists (select from goethe.spans) and goethe.last_id() = 0 and not goethe.is_importing()
  then
    insert into goethe.spans (number, after_id, after_change, incarnation)
    values (1, 0, 0, goethe.stamp(pg_current_xact_id()::xid))
    on conflict do nothing;
  end if;
  insert into goethe.retention_clock (version)
  select 0
  where not exists (select from goethe.retention_clock)
  on conflict do nothing;
  return goethe.add_secret(request);
end $$;
