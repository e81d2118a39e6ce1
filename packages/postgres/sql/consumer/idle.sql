-- `idle()`: whether a consumer has work left. While workers run, their queries count. Otherwise the
-- caller's own does. The request is { topics, consumer, query, waitsForRetries, stepsMax }.
--
-- A delivery is the row of an unfinished event. A lane is the queue of one value of `orderBy`. A
-- floor is where a search of an index can begin (floors.sql). `last_mark` is the last id that
-- readers see. `with fixed plans` is a macro for settings that make query plans independent of
-- statistics; see sql/README.md.

-- Whether a delivery is in flight, or could be now.
create function goethe.has_open_work(c goethe.cursors, request jsonb, has_workers boolean)
returns boolean language plpgsql stable as $$
declare
  -- The largest bigint.
  latest_time constant bigint := 9223372036854775807;
  now bigint := goethe.time_of(c, request);
  waits boolean := jsonb_exists(request, 'waitsForRetries');
  f goethe.floors := goethe.floors_of(c.number);
begin
  if has_workers then
    if goethe.has_ready(c) then return true; end if;
    -- `due_at` is when a lease or a delay ends. The order makes the planner take its index.
    perform
    from goethe.leases_of(f)
    order by due_at
    limit 1;
    if found then return true; end if;
    perform
    from goethe.delays_of(f) d
    where due_at <= case when waits then latest_time else now end
      -- The delivery of a removed event stays until it is due. Nobody needs to wait for it once it
      -- has left its lanes, where other events may wait behind it; see trimmed-jobs.sql.
      and (due_at <= now
        or lanes <> '{}'
        or (select true from goethe.stored_events e where e.id = d.id))
    order by due_at
    limit 1;
    return found;
  end if;
  -- A worker would clear the deliveries that it does not want out of the way, so only a retry holds
  -- up a lane.
  return exists (
    select
    from goethe.open_deliveries(c.number, request->'query') d
    where waits
      or (not goethe.is_delayed(d, now) and not goethe.is_behind_retry(c, d.lanes, d.place, now)));
end $$;

create function goethe.is_delayed(d goethe.deliveries, now bigint) returns boolean
language sql immutable as $$
  select d.lease is null and coalesce(d.due_at > now, false)
$$;

-- Whether one of these lanes begins with a delivery that waits for a retry or for another lane.
-- `place` is the sort order in a lane. Only deliveries `before` that place count, or all if it is
-- null. `blockers` is the number of lanes in which a delivery is not the first.
create function goethe.is_behind_retry(c goethe.cursors, lanes text[], before bigint, now bigint)
returns boolean language plpgsql stable as $$
begin
  return exists (
    select
    from unnest(lanes) as own (lane),
      lateral (
        select l.id, l.place
        from goethe.lanes l
        where l.cursor = c.number and l.lane = own.lane
        order by l.place
        limit 1) head,
      -- `offset 0` keeps this a lookup by the primary key.
      lateral (
        select *
        from goethe.deliveries
        where cursor = c.number and id = head.id
        offset 0) d
    where coalesce(head.place < before, true)
      and (goethe.is_delayed(d, now) or d.blockers > 0 or d.is_parked));
end $$;

-- Answers { isIdle, change }. With { hasPassed: false }, the workers have yet to pass over events
-- that they do not want. With { isBehind: true }, its topics have pending events, such as those of
-- a handler that has just ended.
create function goethe.consumer_rest(request jsonb) returns jsonb
language plpgsql stable with fixed plans as $$
declare
  c goethe.cursors := goethe.cursor_of(request);
  has_workers boolean := goethe.count_workers(c.number) > 0;
  query jsonb := case when has_workers then c.query else request->'query' end;
  steps_max int := request->>'stepsMax';
  mark bigint := goethe.last_mark();
  is_busy boolean := goethe.has_open_work(c, request, has_workers);
  e goethe.stored_events;
  seen int := 0;
begin
  if not is_busy then
    -- `read_id` is the last id that the consumer has read. It is null if there is no such cursor.
    for e in
      select *
      from goethe.find(
        goethe.search_in(request->>'topics', query), coalesce(c.read_id, 0), mark, steps_max)
    loop
      seen := seen + 1;
      -- An unread event is work, unless a cursor from which this one has inherited has finished it,
      -- or it would wait behind a retry that does not count. A search at its bound counts as work
      -- too.
      is_busy := seen = steps_max or not (goethe.was_finished(c.number, e.topic, e.id)
        or (not jsonb_exists(request, 'waitsForRetries')
          and goethe.is_behind_retry(
            c, goethe.lanes_of(c.orders, e, false), null, goethe.time_of(c, request))));
      exit when is_busy;
    end loop;
  end if;
  return jsonb_build_object(
    'isIdle', not is_busy,
    'change', goethe.last_change(),
    'isBehind', not is_busy and goethe.is_behind_in(request->>'topics'),
    'hasPassed', is_busy or not has_workers or goethe.count_between(c.topics, c.read_id, mark) = 0);
end $$;

-- Does what the workers would do with their next call, so that an idle consumer has no lag.
create function goethe.catch_up(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
declare
  -- `false` means that a missing cursor is not created.
  c goethe.cursors := goethe.lock_cursor(request, false);
  step record;
begin
  if goethe.count_workers(c.number) = 0 then return null; end if;
  step := goethe.read_on(c, (request->>'stepsMax')::int, goethe.last_mark());
  perform goethe.save_cursor(step.c), goethe.note_change();
  return null;
end $$;
