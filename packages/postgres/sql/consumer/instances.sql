-- The instances of a consumer, in all processes. They bring it their queries, their orders and
-- their `limitEach`.
--
-- Each call of an instance shows that it lives. One that is silent for too long counts as gone, and
-- is back with its next call. The row of an instance outlasts it for a while, so that its query and
-- its order wait for its return.
--
-- The requests here have { topics, consumer, instance, query, orderBy, limit, limitEach, silenceMs,
-- absenceMs }.
--
-- `lives_until` is a real time. `left_at` is in the time of the cursor, and null until the instance
-- has left or its silence was noticed. The cursor's `query` joins the queries of all instances, and
-- its `orders` has their values of `orderBy`.
--
-- The `team` of a cursor is the session that all its workers share. A worker with another one is
-- fenced.
--
-- `with fixed plans` stands for planner settings that make the plans independent of statistics.

create function goethe.is_running(i goethe.instances) returns boolean language sql stable as $$
  select i.left_at is null and i.lives_until > now()
$$;

create function goethe.count_workers(of_cursor bigint) returns int language plpgsql stable as $$
begin
  return (select count(*) from goethe.instances_of(of_cursor) i where goethe.is_running(i));
end $$;

-- Who wants an event: 'running' instances, only 'absent' ones, or 'nobody'.
create function goethe.who_wants(of_cursor bigint, e goethe.stored_events) returns text
language plpgsql stable as $$
begin
  return (
    select case bool_or(goethe.is_running(i))
      when true then 'running'
      when false then 'absent'
      else 'nobody'
    end
    from goethe.instances_of(of_cursor) i
    where goethe.matches(i.query, e));
end $$;

-- Whether a query may leave out events that an earlier one has matched.
create function goethe.is_narrower(query jsonb, earlier jsonb) returns boolean
language sql immutable as $$
  -- A null query matches all events. Each type of each earlier item needs a new item that has this
  -- type and asks for no further tag.
  select query is not null
    and exists (
      select
      from jsonb_to_recordset(coalesce(earlier, '[{}]')) as old (types text[], tags text[]),
        unnest(coalesce(old.types, '{null}')) as type
      where not exists (
        select
        from jsonb_to_recordset(query) as new (types text[], tags text[])
        where (new.types is null or type = any (new.types))
          and (new.tags is null or old.tags @> new.tags)))
$$;

-- Call this after instances have come or were forgotten. `narrowed_after` is the position if a
-- query was given up.
create function goethe.gather_queries(inout c goethe.cursors, out narrowed_after text)
language plpgsql as $$
declare
  earlier jsonb := c.query;
begin
  select case when not bool_or(i.query is null) then jsonb_agg(distinct item) end
  into c.query
  from goethe.instances i
    left join jsonb_array_elements(i.query) item on true
  where i.cursor = c.number;
  -- Only a cursor that workers have used has a `team`.
  if c.team is not null and goethe.is_narrower(c.query, earlier) then
    narrowed_after := (goethe.position_of(c)).id;
  end if;
  if goethe.unpark_all(c) then c.wakes := c.wakes + 1; end if;
  -- A wider query holds more; see `take_over`.
  if (c.hold or c.bounded_hold) and goethe.is_narrower(earlier, c.query) then
    perform goethe.lock_log();
  end if;
end $$;

-- Adds the instance of a request. If it is the first, it replaces the queries and the orders of all
-- earlier ones.
create function goethe.enlist(
  inout c goethe.cursors, request jsonb, is_first boolean,
  out narrowed_after text
) language plpgsql as $$
declare
  own_order text[] := array_remove(array[request->>'orderBy'], null);
  gathered record;
begin
  -- An instance that has gone is also replaced by one with the same query and order.
  delete from goethe.instances i
  where i.cursor = c.number
    and i.instance <> request->>'instance'
    and (is_first
      or (not goethe.is_running(i)
        and (i.query, i.order_by) is not distinct from (request->'query', request->>'orderBy')));
  insert into goethe.instances
    (cursor, instance, query, order_by, limit_name, limit_each, lives_until)
  values (
    c.number,
    request->>'instance',
    request->'query',
    request->>'orderBy',
    request->'limit'->>'name',
    request->'limitEach',
    now() + (request->>'silenceMs')::int * interval '1 ms')
  on conflict (cursor, instance) do update
  set lives_until = excluded.lives_until, left_at = null;
  if not c.orders @> own_order or (is_first and c.orders <> own_order) then
    c.orders := case when is_first then own_order else c.orders || own_order end;
    c := goethe.rebuild_lanes(c);
  end if;
  gathered := goethe.gather_key_limits(c);
  c := gathered.c;
  gathered := goethe.gather_queries(c);
  c := gathered.c;
  narrowed_after := gathered.narrowed_after;
end $$;

-- Whether `review_instances` would change anything.
create function goethe.needs_review(c goethe.cursors, request jsonb) returns boolean
language plpgsql stable as $$
begin
  return exists (
    select
    from goethe.instances_of(c.number)
    where coalesce(
      goethe.later(left_at, (request->>'absenceMs')::int) <= c.clock_at, lives_until <= now()));
end $$;

-- Notices silent instances, and gives up the queries and the orders of those that have been away
-- for { absenceMs }.
create function goethe.review_instances(
  inout c goethe.cursors, request jsonb,
  out narrowed_after text
) language plpgsql as $$
declare
  gathered record;
begin
  if not goethe.needs_review(c, request) then return; end if;
  update goethe.instances
  set left_at = c.clock_at
  where cursor = c.number and left_at is null and lives_until <= now();
  delete from goethe.instances
  where cursor = c.number and goethe.later(left_at, (request->>'absenceMs')::int) <= c.clock_at;
  if not found then return; end if;
  c := goethe.keep_orders(c, array(select order_by from goethe.instances where cursor = c.number));
  gathered := goethe.gather_queries(c);
  c := gathered.c;
  narrowed_after := gathered.narrowed_after;
end $$;

-- Notes the { call } of an instance with its `refused` settlements, and whether it { leaves }. Then
-- reviews all.
create function goethe.attend(
  inout c goethe.cursors, request jsonb, refused jsonb,
  out narrowed_after text, out limit_each_differs boolean
) language plpgsql as $$
declare
  own_limit_each jsonb;
  step record;
begin
  update goethe.instances
  set last_call = (request->>'call')::bigint,
    outcome = refused,
    lives_until = now() + (request->>'silenceMs')::int * interval '1 ms',
    left_at = case when jsonb_exists(request, 'leaves') then c.clock_at end,
    limit_each = request->'limitEach'
  where ctid = (select * from goethe.row_of_instance(c.number, request->>'instance'))
  returning limit_each into own_limit_each;
  if own_limit_each is not null or c.limit_by is not null then
    step := goethe.gather_key_limits(c);
    c := step.c;
    limit_each_differs := step.differs;
  end if;
  step := goethe.review_instances(c, request);
  c := step.c;
  narrowed_after := step.narrowed_after;
end $$;

-- Whether the server has restarted since the last call that has reached a cursor.
create function goethe.has_missed_restart(of_cursor bigint) returns boolean
language plpgsql stable as $$
begin
  return (select server_start <> pg_postmaster_start_time() from goethe.cursor_numbered(of_cursor));
end $$;

-- No instance could call while the server was down. So the first call afterwards gives all of them
-- { returnMs }. So does the call of an instance that { wasCutOff }, because a pooler or the network
-- may have failed for all of them.
create function goethe.outlast_restart(inout c goethe.cursors, request jsonb) language plpgsql as $$
declare
  return_ms int := request->>'returnMs';
begin
  c.server_start := pg_postmaster_start_time();
  update goethe.instances
  set lives_until = greatest(lives_until, now() + return_ms * interval '1 ms')
  where cursor = c.number and left_at is null;
  perform goethe.extend_lease(
    d, greatest(due_at, goethe.later(goethe.time_of(c, request), return_ms)))
  from goethe.deliveries d
  where cursor = c.number and lease is not null and not goethe.has_lost_slot(d);
end $$;

-- Gives a consumer its first position { from }, or the progress that it inherits. Then the
-- { instance } joins it, if there is one, and sets its { hold } or { boundedHold }. Answers
-- { team, moves, warning, narrowedAfter, hasOldHold, lost }, or { waits, change } while it cannot
-- inherit yet, or { isOvertaken } if the caller must ask again.
create function goethe.join_consumer(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
declare
  -- The cursors with the same name and other topics, whose progress this one is to take over.
  sources bigint[] := goethe.sources_of(request);
  c goethe.cursors;
  waits boolean;
  is_new boolean;
  warning text;
  first_position record;
  step record;
  narrowed_after text;
begin
  -- A keeper is the cursor that holds the events of a workflow journal. No consumer may move it.
  perform goethe.refuse_keeper(request);
  -- Only a consumer that inherits changes other cursors, so only it takes their lock alone.
  if sources = '{}' then
    perform goethe.share_cursors();
    -- Another call may have inherited first. Two calls that both added the lock of all cursors to
    -- the shared one would deadlock.
    if goethe.sources_of(request) <> '{}' then return '{"isOvertaken": true}'; end if;
  else
    -- It must wait while a source has workers, and asks again under the lock.
    waits := goethe.have_workers(sources);
    if not waits then
      perform goethe.lock_cursors();
      sources := goethe.sources_of(request);
      waits := goethe.have_workers(sources);
    end if;
    if waits then
      if jsonb_exists(request, 'isFromEnd') then perform goethe.keep_end(request); end if;
      return jsonb_build_object('waits', true, 'change', goethe.last_change());
    end if;
  end if;
  -- `true` creates a missing cursor.
  c := goethe.lock_cursor(request, true);
  -- `updated_at` is 0 until the cursor has a position.
  is_new := c.updated_at = 0;
  if is_new then
    first_position := goethe.place_before(
      c.topics,
      case
        -- `kept_end` is where the end was when the consumer began to wait for its sources.
        when jsonb_exists(request, 'isFromEnd') and c.kept_end is not null and sources <> '{}'
          then jsonb_build_object('id', c.kept_end + 1)
        else request->'from'
      end);
    c.read_id := first_position.id;
    c.read_sequence := first_position.sequence;
    c.start_id := first_position.id;
    c.updated_at := goethe.now(request);
  end if;
  if sources <> '{}' then
    -- A cursor that has begun behind an unfinished event of a source can no longer inherit.
    if is_new or not goethe.has_skipped_backlog(c, sources) then
      if goethe.narrows_sources(request->'query', sources) then
        warning := 'narrowerHeir';
        perform goethe.note_begun_jobs(c, request->'query', sources);
      end if;
      c := goethe.inherit(c, sources, is_new);
    else
      warning := 'startedTooLate';
    end if;
  end if;
  if jsonb_exists(request, 'instance') then
    if c.server_start <> pg_postmaster_start_time() then
      c := goethe.outlast_restart(c, request);
    end if;
    step := goethe.enlist(c, request, goethe.count_workers(c.number) = 0);
    c := step.c;
    narrowed_after := step.narrowed_after;
    c.last_use := nextval('goethe.numbers');
    -- All workers share one session, and the first of them begins it.
    c.team := coalesce(c.team, c.last_use);
    c.session := c.team;
    c := goethe.with_requested_hold(c, request);
  end if;
  -- A cursor that has inherited may hold more than its sources; see `take_over`. The lock comes
  -- last, because their backlog may be long.
  if sources <> '{}' then perform goethe.lock_log(); end if;
  perform goethe.save_cursor(c);
  if is_new or sources <> '{}' or jsonb_exists(request, 'instance') then
    perform goethe.note_change();
  end if;
  return jsonb_build_object(
      'team', c.team,
      'moves', c.moves,
      'warning', warning,
      'narrowedAfter', narrowed_after,
      'hasOldHold', case when request->'hold' = 'true' then goethe.has_old_hold(c) else false end)
    || goethe.report_losses(c, request, 0);
end $$;
