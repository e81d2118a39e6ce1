-- Limits that several consumers share: on the jobs that run at once, on the rate of their starts,
-- or on both.
--
-- A slot in use is a lease that names the limit and has not run out. Nothing counts slots beside
-- the leases, so whatever ends a lease frees its slot. Only a call of `consume` takes slots. It
-- locks the row of the limit, after the row of its own cursor and before the log. It never waits
-- for the row of another cursor. lapsed-slots.sql takes the slots of leases that have run out.
--
-- A call leaves free slots to its contenders: the other workers that come before it, ask for
-- events, and have work. The slot is then on offer, which means that it waits for a short time. A
-- contender that does not call in time may be dead, and is passed over until it does.
--
-- The { limit } of a request is { name, concurrency, count, perMs, priority, offerMs, askAgainMs }.
--
-- The names of these routines say `places` for slots, and `rivals` for contenders. `l` is the row
-- of the limit, and `limit_workers` has a row for each of its workers, with the events that it has
-- `wanted`. `now` is the real time in nanoseconds. Offers and the starts of a rate go by the time
-- of the limit.
--
-- `f` has a cursor's floors: the lowest values at which searches of its indexes need to begin
-- (floors.sql). A key is one value of `limitEach`, which is set if `limit_by` is, and a lane keeps
-- the order of `orderBy`. `later` adds milliseconds to a time in nanoseconds. `last_mark` is the
-- last id that readers see, and `note_change` wakes the processes that wait.

-- The time of a limit. Like that of a cursor, it never goes back.
create function goethe.limit_time(l goethe.limits, now bigint) returns bigint
language sql immutable as $$
  select greatest(now + l.clock_offset, l.clock_at)
$$;

-- Locks the row of the request's limit, which it adds if needed, and returns it with the present
-- time.
create function goethe.lock_limit(request jsonb) returns goethe.limits language plpgsql as $$
declare
  of_name text := request->'limit'->>'name';
  l goethe.limits;
begin
  loop
    -- hot-rows.sql explains why this search is faster than one with `=`.
    select * into l
    from goethe.limits
    where name between of_name and of_name
    order by name desc
    limit 1
    for no key update;
    exit when found;
    insert into goethe.limits (name)
    values (of_name)
    on conflict do nothing;
  end loop;
  select * into l.clock_at, l.clock_offset, l.given_time
  from goethe.advance_clock(request, l.clock_at, l.clock_offset, l.given_time);
  return l;
end $$;

-- A worker that has had no time to return after a restart of the server counts as live.
create function goethe.live_workers(of_limit text) returns setof goethe.limit_workers
language sql stable as $$
  select w.*
  from goethe.workers_of(of_limit) w, goethe.instance_named(w.cursor, w.instance) i
  where goethe.is_running(i) or (i.left_at is null and goethe.has_missed_restart(w.cursor))
$$;

-- The slots of a limit that one cursor uses. If `now` is null, the leases that have run out count
-- too.
create function goethe.places_of(of_cursor bigint, of_limit text, now bigint) returns bigint
language plpgsql stable as $$
declare
  f goethe.floors := goethe.floors_of(of_cursor);
begin
  -- A higher floor leaves out the leases that have run out.
  if now is not null then
    f.leased_from := greatest(
      f.leased_from, (select goethe.time_at(c, now) + 1 from goethe.cursor_numbered(of_cursor) c));
  end if;
  return (
    select count(*)
    from (select from goethe.leases_of(f) where limit_name = of_limit order by due_at) leases);
end $$;

-- The slots that all cursors use. A cursor keeps a row in `limit_workers` while it uses one; see
-- `forget_workers`.
create function goethe.places_in_use(of_limit text, now bigint) returns bigint
language plpgsql stable as $$
begin
  return (
    select coalesce(sum(goethe.places_of(cursor, of_limit, now)), 0)
    from (select distinct cursor from goethe.workers_of(of_limit)) users);
end $$;

-- How many jobs may start by the definitions of all live workers. If a rate allows none, `due_ms`
-- is the time until a start leaves its window.
create function goethe.free_places(
  l goethe.limits, now bigint,
  out places bigint, out due_ms bigint
) language plpgsql stable as $$
declare
  slots alias for places;
  limit_now bigint := goethe.limit_time(l, now);
  concurrency bigint;
begin
  -- `first` is the first call that has started jobs within the window of a worker's rate.
  -- `l.starts` counts all starts, and `first.earlier` those before that call.
  select
    min(w.concurrency),
    min(w.count - coalesce(l.starts - first.earlier, 0)),
    max(ceil((goethe.later(first.at, w.per_ms) - limit_now) / 1e6))
      filter (where l.starts - first.earlier >= w.count)
  into concurrency, slots, due_ms
  from goethe.live_workers(l.name) w
    left join lateral (
      select s.at, s.earlier
      from goethe.limit_starts s
      where s.name = l.name and s.at > limit_now - goethe.later(0, w.per_ms)
      order by s.at, s.earlier
      limit 1) first on true;
  if concurrency is not null then
    slots := least(slots, concurrency - goethe.places_in_use(l.name, now));
  end if;
  slots := greatest(slots, 0);
end $$;

-- How many events a worker could get now, up to `count_max`. It counts too many while the consumer
-- has not read events that must wait in a lane or for their key. The worker reads them when it
-- answers its offer.
create function goethe.count_work(c goethe.cursors, of_instance text, count_max int, now bigint)
returns int language plpgsql stable as $$
declare
  own_query jsonb := (select query from goethe.instance_named(c.number, of_instance));
  f goethe.floors := goethe.floors_of(c.number);
  cursor_now bigint := goethe.time_at(c, now);
  ready int := case
    when c.limit_by is null then goethe.count_ready(c, '', own_query, count_max)
    else goethe.count_by_keys(c, own_query, count_max, cursor_now)
  end;
begin
  -- The next call would also find due retries, leases that have run out, and unread events.
  return ready + (
    select count(*)
    from (
      (select id
       from goethe.open_deliveries(c.number, own_query)
       where lease is null and due_at between f.delayed_from and cursor_now
       order by due_at)
      union all
      (select id
       from goethe.open_deliveries(c.number, own_query)
       where lease is not null and due_at between f.leased_from and cursor_now
       order by due_at)
      union all
      select id
      from goethe.find(
        goethe.search_in(c.topics, own_query), c.read_id, goethe.last_mark(), count_max)
      limit count_max - ready) work);
end $$;

-- How many slots the contenders of a worker can use, and which of them have no offer yet. Among
-- equal priorities, the consumer comes first whose last turn is the oldest. It leaves out the
-- consumers for which no `free` slot remains.
create function goethe.rivals_of(
  own goethe.limit_workers, own_turn bigint, free bigint, now bigint, limit_now bigint,
  out places int, out unaware text[]
) language plpgsql stable as $$
declare
  slots alias for places;
  contender record;
  -- The workers of one consumer share its work. This has their slots so far, by the number of the
  -- cursor.
  by_cursor jsonb := '{}';
  slots_before int;
  slots_after int;
begin
  slots := 0;
  for contender in
    select
      c,
      w.cursor,
      w.instance,
      w.wanted > 0 and w.offer_until is null as is_unaware,
      -- A higher priority also claims the slots that it has just freed, because its program may
      -- wait for an ack before it asks again.
      w.wanted + case
        when w.priority > own.priority and w.freed_until > limit_now then w.freed
        else 0
      end as claim
    from goethe.live_workers(own.name) w,
      lateral (select c from goethe.cursor_numbered(w.cursor) c offset 0) consumer
    -- A contender whose offer has run out does not count.
    where not (c).is_paused
      and coalesce(w.offer_until > limit_now, true)
      and (-w.priority, (c).turn, w.cursor) < (-own.priority, own_turn, own.cursor)
    order by w.priority desc, (c).turn, w.cursor
  loop
    continue when contender.claim = 0;
    slots_before := coalesce((by_cursor->>contender.cursor::text)::int, 0);
    exit when slots >= free and slots_before = 0;
    slots_after := goethe.count_work(
      contender.c, contender.instance, slots_before + contender.claim, now);
    if slots_after > 0 and contender.is_unaware then
      unaware := unaware || contender.instance;
    end if;
    continue when slots_after <= slots_before;
    slots := slots + slots_after - slots_before;
    by_cursor := by_cursor || jsonb_build_object(contender.cursor, slots_after);
  end loop;
end $$;

-- Notes how a worker defines the limit, how many events it wants, and how many slots it has just
-- freed.
create function goethe.claim_places(c goethe.cursors, request jsonb, limit_now bigint)
returns goethe.limit_workers language plpgsql as $$
declare
  own_limit jsonb := request->'limit';
  ended int := (
    select count(*)
    from jsonb_array_elements(request->'settlements') s
    where s->>'action' <> 'extend');
  asked int := request->>'wanted';
  own goethe.limit_workers;
begin
  -- The first call of a worker clears out those that have gone.
  if request->>'call' = '1' then perform goethe.forget_workers(own_limit->>'name'); end if;
  update goethe.limit_workers w
  set cursor = c.number,
    wanted = asked,
    offer_until = null,
    -- Each further event that the worker asks for uses one of its freed slots.
    freed = greatest(
      case when w.freed_until > limit_now then w.freed else 0 end
        + ended
        - greatest(asked - w.wanted, 0),
      0),
    freed_until = case
      when ended = 0 then w.freed_until
      else goethe.later(limit_now, (own_limit->>'askAgainMs')::int)
    end
  where ctid = (select * from goethe.row_of_worker(own_limit->>'name', request->>'instance'))
  returning * into own;
  if found then return own; end if;
  insert into goethe.limit_workers
    (name, instance, cursor, concurrency, count, per_ms, priority, wanted, freed)
  values (
    own_limit->>'name',
    request->>'instance',
    c.number,
    (own_limit->>'concurrency')::bigint,
    (own_limit->>'count')::bigint,
    (own_limit->>'perMs')::bigint,
    (own_limit->>'priority')::bigint,
    asked,
    0)
  returning * into own;
  return own;
end $$;

-- How many of the { wanted } events the caller may lease.
create function goethe.grant_places(l goethe.limits, c goethe.cursors, request jsonb, now bigint)
returns int language plpgsql as $$
declare
  own goethe.limit_workers := goethe.claim_places(c, request, l.clock_at);
  free bigint;
  with_lapsed bigint[];
  contenders record;
  granted int;
begin
  if own.wanted = 0 or c.is_paused then return 0; end if;
  -- One statement sees the same leases for both, so none that comes back escapes them.
  select places, case when places > 0 then goethe.cursors_with_lapsed_slots(l.name, now) end
  into free, with_lapsed
  from goethe.free_places(l, now);
  if free = 0 then return 0; end if;
  contenders := goethe.rivals_of(own, c.turn, free, now, goethe.limit_time(l, now));
  granted := least(greatest(free - contenders.places, 0), own.wanted);
  if granted < own.wanted then
    -- The caller leaves slots to its contenders, so these get an offer and a wake-up.
    update goethe.limit_workers
    set offer_until = goethe.later(l.clock_at, (request->'limit'->>'offerMs')::int)
    where ctid = any (array(
      select goethe.row_of_worker(l.name, contender)
      from unnest(contenders.unaware) contender));
    if found then perform goethe.note_change(); end if;
  end if;
  if granted = 0 or with_lapsed = '{}' then return granted; end if;
  return goethe.reserve_lapsed_slots(l, c, granted, now);
end $$;

-- Notes that the caller has started so many jobs. Answers { limitDiffers } if a live worker has
-- another definition. If the limit has held the caller back, it also answers { isHeldBack, dueMs }.
create function goethe.use_places(
  l goethe.limits, request jsonb, started int, is_held_back boolean, now bigint
) returns jsonb language plpgsql as $$
declare
  window_ms bigint;
  differs boolean;
  own goethe.limit_workers;
begin
  update goethe.limit_workers
  set wanted = greatest(wanted - started, 0)
  where ctid = (select * from goethe.row_of_worker(l.name, request->>'instance'))
  returning * into own;
  select
    max(w.per_ms),
    bool_or(
      (w.concurrency, w.count, w.per_ms) is distinct from (own.concurrency, own.count, own.per_ms))
  into window_ms, differs
  from goethe.live_workers(l.name) w;
  if started > 0 and window_ms is not null then
    -- Each start stays for the longest window of its time, because the worker with that window may
    -- only be restarting.
    delete from goethe.limit_starts
    where ctid = any (array(
      select ctid
      from goethe.limit_starts
      where name = l.name and kept_until <= l.clock_at
      order by kept_until));
    insert into goethe.limit_starts
    values (l.name, l.clock_at, l.starts, goethe.later(l.clock_at, window_ms));
    l.starts := l.starts + started;
    l.kept_until := greatest(l.kept_until, goethe.later(l.clock_at, window_ms));
  end if;
  update goethe.limits
  set starts = l.starts,
    kept_until = l.kept_until,
    clock_at = l.clock_at,
    clock_offset = l.clock_offset,
    given_time = l.given_time
  where ctid = (select * from goethe.row_of_limit(l.name));
  return jsonb_build_object('limitDiffers', differs is true) || case
    when is_held_back
      then jsonb_build_object('isHeldBack', true, 'dueMs', (goethe.free_places(l, now)).due_ms)
    else '{}'
  end;
end $$;

-- Whether the limit gives the resting worker { limit, instance, isHeldBack } a reason to call: it
-- must answer an offer, can get a slot, or must make an offer.
create function goethe.limit_wakes(waiter jsonb, c goethe.cursors, now bigint) returns boolean
language plpgsql stable as $$
declare
  own goethe.limit_workers;
  l goethe.limits;
  free bigint;
  contenders record;
begin
  select * into own
  from goethe.worker_named(waiter->>'limit', waiter->>'instance');
  if not found or own.offer_until is not null then return true; end if;
  if not jsonb_exists(waiter, 'isHeldBack') then return false; end if;
  select * into l
  from goethe.limit_named(own.name);
  -- The clock was set back. The time of the limit stands still until a call notes that.
  if now + l.clock_offset < l.clock_at then return true; end if;
  free := (goethe.free_places(l, now)).places;
  if free = 0 then return false; end if;
  contenders := goethe.rivals_of(own, c.turn, free, now, goethe.limit_time(l, now));
  return free > contenders.places or contenders.unaware is not null;
end $$;

-- The limit of a consumer's live workers, with the strictest of all its definitions. Null if they
-- have none.
create function goethe.describe_limit(c goethe.cursors, now bigint) returns jsonb
language plpgsql stable as $$
declare
  own goethe.limit_workers;
begin
  select w.*
  into own
  from goethe.instances i,
    lateral (
      select *
      from goethe.limit_workers
      where name = i.limit_name and instance = i.instance
      offset 0) w
  where i.cursor = c.number and goethe.is_running(i)
  order by w.priority desc, w.name
  limit 1;
  if not found then return null; end if;
  -- The strictest rate has the fewest starts for each millisecond.
  select min(concurrency) over (), count, per_ms
  into own.concurrency, own.count, own.per_ms
  from goethe.live_workers(own.name)
  order by count::numeric / per_ms, count
  limit 1;
  return jsonb_strip_nulls(jsonb_build_object(
    'name', own.name,
    'concurrency', own.concurrency,
    'count', own.count,
    'perMs', own.per_ms,
    'priority', own.priority,
    'running', goethe.places_in_use(own.name, now)));
end $$;

-- Forgets the workers that have gone, unless only they lead to a cursor that uses slots. The caller
-- has the lock of the limit.
create function goethe.forget_workers(of_limit text) returns void language plpgsql as $$
declare
  live goethe.limit_workers[] := array(select w from goethe.live_workers(of_limit) w);
begin
  delete from goethe.limit_workers w
  where name = of_limit
    and instance not in (select instance from unnest(live))
    and (cursor in (select cursor from unnest(live))
      or goethe.places_of(w.cursor, of_limit, null) = 0);
end $$;

-- Deletes the limits that have no worker, no slot in use, and no start within their window. It
-- waits for no lock.
create function goethe.tidy_limits(now bigint) returns void language plpgsql as $$
declare
  unused text;
begin
  for unused in
    select name
    from goethe.limits l
    where l.kept_until <= goethe.limit_time(l, now)
      and not exists (select from goethe.live_workers(l.name))
    for update skip locked
  loop
    -- A worker may have come before the lock.
    continue when exists (select from goethe.live_workers(unused))
      or goethe.places_in_use(unused, null) > 0;
    delete from goethe.limit_workers
    where name = unused;
    delete from goethe.limit_starts
    where name = unused;
    delete from goethe.limits
    where name = unused;
  end loop;
end $$;
