-- The history of the log, which tells it from a copy that has gone another way
-- (docs/5-operate/backup.md).
--
-- A history is a row of spans, each with a random name. The first change after a restart, a
-- failover, a restore or a copy of the database begins a new span. So two logs with the same span
-- agree up to the earlier of their ends of it.
--
-- The log's point is its last span, its last id and the number of its last change. A change is a
-- transaction that has changed cursors, deliveries or scheduled events.
--
-- `last_mark` is the id up to which readers may see events, which may be behind `last_id`.
-- `with fixed plans` stands for settings that give each statement one plan; see sql/README.md.

-- Differs between any two servers, starts of a server, databases and restores of a dump, and after
-- a TRUNCATE of the events.
create function goethe.incarnation() returns text language sql stable as $$
  select concat_ws(
    ' ',
    extract(epoch from pg_postmaster_start_time()),
    current_database(),
    'goethe.spans'::regclass::oid,
    pg_relation_filenode('goethe.stored_events'))
$$;

-- What a span stores as its incarnation. It names the transaction that writes the row, because a
-- dump may come back into the very same tables. Its rows then have another `xmin`.
create function goethe.stamp(writer xid) returns text language sql stable as $$
  select goethe.incarnation() || ' ' || writer::text
$$;

-- Whether changes may go into the last span, because this incarnation has begun it.
create function goethe.is_span_open() returns boolean language plpgsql stable as $$
begin
  return (
    select incarnation = goethe.stamp(xmin)
    from goethe.spans
    order by number desc
    limit 1) is true;
end $$;

create function goethe.last_change() returns bigint language plpgsql stable as $$
begin
  return coalesce((select number from goethe.changes order by number desc limit 1), 0);
end $$;

-- Begins a new span if this is the first change of an incarnation. An incomplete import fails the
-- change here.
create function goethe.continue_history() returns void language plpgsql as $$
begin
  if goethe.is_span_open() then return; end if;
  -- This is the log's lock, which appends take too.
  perform pg_advisory_xact_lock('goethe.log'::regclass::oid::int, 0);
  perform goethe.refuse_during_import();
  -- Another transaction may have begun the span while this one waited for the lock.
  if goethe.is_span_open() then return; end if;
  -- restores.sql has these checks.
  perform goethe.review_tables(), goethe.review_waiting();
  insert into goethe.spans (number, after_id, after_change, incarnation)
  select
    coalesce(max(number), 0) + 1,
    goethe.last_id(),
    goethe.last_change(),
    goethe.stamp(pg_current_xact_id()::xid)
  from (select number from goethe.spans order by number desc limit 1) latest
  on conflict do nothing;
end $$;

-- Call this in each transaction that changes cursors, deliveries or scheduled events. It moves the
-- log's point, and wakes the processes that wait for such a change.
create function goethe.note_change() returns void language plpgsql as $$
begin
  perform goethe.continue_history();
  insert into goethe.changes default values;
end $$;

-- A span as core compares it. The log counts no edits in its own spans.
create function goethe.describe_span(s goethe.spans) returns jsonb language plpgsql stable as $$
begin
  -- A span that has come with an import stays as the export had it.
  return coalesce(s.imported, jsonb_build_object(
    'number', s.number,
    'name', s.name,
    'afterId', s.after_id::text,
    'firstId', '0',
    'edits', 0,
    'changes', coalesce(
      (select after_change from goethe.spans where number = s.number + 1), goethe.last_change())));
end $$;

-- Answers the log's last id and its last span, behind the span with the number { span } and the one
-- after that. With the search { of }, it also answers the last removals of those topics.
create function goethe.history(request jsonb) returns jsonb
language plpgsql stable with fixed plans as $$
declare
  asked bigint := request->>'span';
  last_span bigint := (select number from goethe.spans order by number desc limit 1);
begin
  -- The log must not claim to include events that a restore has left out.
  if not goethe.is_span_open() and goethe.lacks_events() then
    perform goethe.refuse_without('stored_events');
  end if;
  return jsonb_build_object(
    'lastId', goethe.last_mark()::text,
    'isImporting', goethe.is_importing(),
    'spans', array(
      select goethe.describe_span(s)
      from goethe.spans s
      where number = any (array[asked, asked + 1, last_span])
      order by number),
    'removals', case when jsonb_exists(request, 'of') then goethe.last_removals(request->'of') end);
end $$;
