-- What projections report about themselves. Their own databases have their authoritative positions.
--
-- The message of an error may quote events, so redactions and deletions clear it. They and the
-- reports of errors take one lock. So a report either sees that its event is gone, or the removal
-- sees the report.
--
-- A projection's `key` is a hash of its name and its topics, and its `search` finds the events that
-- it applies. Times are in UNIX nanoseconds.
--
-- `mark` is the last id that readers see. `with fixed plans` is a macro for settings that make
-- query plans independent of statistics; see sql/README.md.

create function goethe.lock_projections() returns void language sql as $$
  select pg_advisory_xact_lock('goethe.projections'::regclass::oid::int, 0)
$$;

-- Whether the { topic, id } of an error was redacted or removed.
create function goethe.is_gone(event jsonb) returns boolean language plpgsql stable as $$
begin
  return event is not null
    and not exists (
      select
      from goethe.stored_events e
      where e.id = (event->>'id')::bigint
        and e.topic = event->>'topic'
        and not goethe.is_redacted(e));
end $$;

-- Notes whether the { instance } of the projection { key } runs. It does for { silenceMs } after a
-- report.
create function goethe.store_projection_instance(request jsonb) returns void language plpgsql as $$
declare
  now bigint := goethe.now(request);
begin
  if (request->'isRunning')::boolean then
    insert into goethe.projection_instances
    values (request->>'key', request->>'instance', now + (request->>'silenceMs')::bigint * 1000000)
    on conflict (key, instance) do update
    set runs_until = excluded.runs_until;
  else
    delete from goethe.projection_instances i
    where i.key = request->>'key' and i.instance = request->>'instance';
  end if;
  -- Each report also clears out the instances that have fallen silent.
  delete from goethe.projection_instances i
  where i.key = request->>'key'
    and i.instance = any (array(
      select silent.instance
      from goethe.projection_instances silent
      where silent.key = request->>'key' and silent.runs_until <= now
      for update skip locked));
end $$;

-- Stores a heartbeat or a stop. A heartbeat does not wait for the disk, so that several share one
-- flush. If a crash loses it, the next one replaces it.
create function goethe.note_projection_instance(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
begin
  if (request->'isRunning')::boolean then set local synchronous_commit = off; end if;
  perform goethe.store_projection_instance(request);
  return null;
end $$;

-- Stores a report; see projection-reports.ts for its request. Answers false if the list has no room
-- for it.
create function goethe.report_projection(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
declare
  now bigint := goethe.now(request);
  given goethe.projections := jsonb_populate_record(null::goethe.projections, request->'report');
  former goethe.projections;
begin
  perform goethe.refuse_during_import();
  -- A new projection takes the lock too, so that the list stays within { countMax }.
  if given.error is not null
    or not exists (select from goethe.projections p where p.key = given.key)
  then
    perform goethe.lock_projections();
  end if;
  select * into former
  from goethe.projections p
  where p.key = given.key
  for update;
  if not found and (select count(*) from goethe.projections) >= (request->>'countMax')::int then
    return 'false';
  end if;
  if jsonb_exists(request, 'instance') then
    perform goethe.store_projection_instance(request);
  end if;
  -- A program that has once reported without an instance may run for any time in silence.
  given.has_heartbeats := jsonb_exists(request, 'instance') and former.has_heartbeats is not false;

  -- While an update runs two versions, the lower one reports only after a silence.
  if given.version < former.version
    and now - former.updated_at < (request->>'lowerVersionMs')::bigint * 1000000
  then
    update goethe.projections p
    set has_heartbeats = given.has_heartbeats
    where p.key = given.key;
    return 'true';
  end if;

  given.updated_at := now;
  given.last_id := coalesce(given.last_id, former.last_id, 0);
  if given.error is null then
    given.error := former.error;
    given.message := former.message;
  else
    given.error := given.error || jsonb_build_object('at', now::text);
    -- The projection may have read the event before its redaction.
    if goethe.is_gone(given.error->'event') then given.message := request->>'goneMessage'; end if;
  end if;
  insert into goethe.projections
  values (given.*)
  on conflict (key) do update
  set search = excluded.search,
    version = excluded.version,
    last_id = excluded.last_id,
    state = excluded.state,
    updated_at = excluded.updated_at,
    has_heartbeats = excluded.has_heartbeats,
    error = excluded.error,
    message = excluded.message;
  return 'true';
end $$;

-- Takes the projection { key } off the list. Its running instances stay, because it may be listed
-- again.
create function goethe.remove_projection(request jsonb) returns jsonb
language plpgsql set jit = off as $$
begin
  perform goethe.refuse_during_import();
  delete from goethe.projections p
  where p.key = request->>'key';
  delete from goethe.projection_instances i
  where (i.key, i.instance) in (
    select silent.key, silent.instance
    from goethe.projection_instances silent
    where silent.runs_until <= goethe.now(request)
    for update skip locked);
  return null;
end $$;

-- Clears the messages of the projections that read the { topic } or a topic with the { prefix },
-- and the messages about events that are gone. Call it in or after the last step of a redaction or
-- a deletion.
create function goethe.clear_projection_messages(request jsonb) returns jsonb
language plpgsql set jit = off as $$
declare
  of_topic text := request->>'topic';
  prefix text := request->>'prefix';
begin
  perform goethe.lock_projections();
  update goethe.projections p
  set message = null
  where p.message is not null
    and (goethe.is_gone(p.error->'event')
      or starts_with(coalesce(of_topic, prefix), p.search->>'prefix')
      or starts_with(p.search->>'prefix', prefix)
      or exists (
        select
        from jsonb_array_elements_text(p.search->'topics') topic
        where topic = of_topic or starts_with(topic, prefix)));
  return null;
end $$;

-- How far a projection is behind, as { lag, isLagPartial, lagMs }. It looks at no more than
-- `steps_max` events or topics.
create function goethe.lag_of_projection(
  p goethe.projections, mark bigint, now bigint, steps_max int
) returns jsonb language plpgsql stable as $$
declare
  s goethe.search := jsonb_populate_record(null::goethe.search, p.search);
  first_id bigint := (select id from goethe.find(p.search, p.last_id, mark, 1));
  topics text[] := s.topics;
  lag bigint;
begin
  if first_id is null then return '{"lag": 0, "isLagPartial": false, "lagMs": 0}'; end if;
  if topics is null then
    -- A prefix with up to 100 topics is as good as their list.
    topics := array(
      select t.topic
      from goethe.topics t
      where t.topic >= s.prefix and t.topic < goethe.prefix_end(s.prefix)
      order by t.topic
      limit least(steps_max, 101));
    if cardinality(topics) = least(steps_max, 101) then topics := null; end if;
  end if;
  if topics is not null and s.types is null and s.tags is null and s.items is null then
    -- Without a query, the sequences give an exact count. '*::a:b' names a list of topics.
    lag := goethe.count_between('*::' || array_to_string(topics, ':'), p.last_id, mark);
    steps_max := null;
  else
    lag := (select count(*) from goethe.find(p.search, p.last_id, mark, steps_max + 1));
  end if;
  return jsonb_build_object(
    'lag', least(lag, steps_max),
    'isLagPartial', coalesce(lag > steps_max, false),
    'lagMs', greatest((now - first_id) / 1000000, 0));
end $$;

-- All projections. They share { stepsMax } evenly, and none gets more than { eventsMax }.
create function goethe.list_projections(request jsonb) returns jsonb
language plpgsql stable with fixed plans as $$
declare
  now bigint := goethe.now(request);
  mark bigint := goethe.last_mark();
  steps_max int := least(
    (request->>'eventsMax')::int,
    (request->>'stepsMax')::int / (select greatest(count(*), 1) from goethe.projections));
begin
  return to_jsonb(array(
    select goethe.lag_of_projection(p, mark, now, steps_max) || jsonb_build_object(
      'names', p.names,
      'version', p.version,
      'lastId', p.last_id::text,
      'state', p.state,
      'updatedAt', p.updated_at::text,
      'error', p.error,
      'message', p.message,
      -- Null means that nobody knows, because the program sends no heartbeats.
      'isRunning', case
        when exists (
          select
          from goethe.projection_instances i
          where i.key = p.key and i.runs_until > now)
          then true
        when p.has_heartbeats then false
      end)
    from goethe.projections p
    order by p.key));
end $$;
