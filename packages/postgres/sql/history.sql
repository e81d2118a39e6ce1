-- The history of the log, which tells it from a copy that has gone another way (docs/history.md).
--
-- A history is a row of spans, each with a random name. The first change after a restart, a failover, a restore or
-- a copy of the database begins a new span. So two logs with the same span agree up to the earlier of their ends of it.

create table goethe.spans (
  number int primary key,
  name text not null default substr(md5(gen_random_uuid()::text), 1, 16),
  -- The last id and the last change before the span.
  after_id bigint not null,
  after_change bigint not null,
  -- See `incarnation`.
  incarnation text not null
);

-- A row for each recent change of cursors or waiting events. One counter would make all of them wait for its row.
create table goethe.changes (number bigint generated always as identity primary key);

-- Differs between any two servers, starts of a server, databases and restores of a dump.
create function goethe.incarnation() returns text language sql stable as $$
  select concat_ws(' ',
    extract(epoch from pg_postmaster_start_time()), current_database(), 'goethe.spans'::regclass::oid)
$$;

insert into goethe.spans (number, after_id, after_change, incarnation) values (1, 0, 0, goethe.incarnation());

create function goethe.last_change() returns bigint language plpgsql stable as $$
begin
  return coalesce((select number from goethe.changes order by number desc limit 1), 0);
end $$;

-- Begins a new span if this is the first change of an incarnation.
create function goethe.continue_history() returns void language plpgsql as $$
begin
  if (select incarnation from goethe.spans order by number desc limit 1) = goethe.incarnation() then return; end if;
  perform pg_advisory_xact_lock('goethe.log'::regclass::oid::int, 0);
  insert into goethe.spans (number, after_id, after_change, incarnation)
    select number + 1, goethe.last_id(), goethe.last_change(), goethe.incarnation()
    from (select * from goethe.spans order by number desc limit 1) latest
    where incarnation <> goethe.incarnation()
    on conflict do nothing;
end $$;

-- Call this in each transaction that changes cursors, deliveries or waiting events. It moves the log's point, and
-- wakes the processes that wait for such a change.
create function goethe.note_change() returns void language plpgsql as $$
begin
  perform goethe.continue_history();
  insert into goethe.changes default values;
end $$;

-- Answers the span of the id { at } or else the last span, the span with the number { span } and its end, and the
-- log's own end. With the search { of }, it also answers the last removals of those topics.
create function goethe.history(request jsonb) returns jsonb language plpgsql stable
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  at_id bigint := request->>'at';
  asked bigint := request->>'span';
  mark bigint := goethe.last_mark();
  change bigint := goethe.last_change();
  own goethe.spans;
  following goethe.spans;
begin
  select * into own from goethe.spans where at_id is null or after_id < at_id or number = 1 order by number desc limit 1;
  select * into following from goethe.spans where number = asked + 1;
  return jsonb_build_object(
    'span', own.number, 'name', own.name, 'lastId', mark::text, 'changes', change,
    'removals', case when request ? 'of' then goethe.last_removals(request->'of') end,
    'asked', (select jsonb_build_object(
        'name', name,
        'lastId', least(following.after_id, mark)::text,
        'changes', coalesce(following.after_change, change))
      from goethe.spans where number = asked));
end $$;
