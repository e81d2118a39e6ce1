-- Deliveries: the events that a consumer has read and not finished. An ack deletes its row.
--
-- A delivery is in one of these states, and each state that a call looks for has its own index. So no call passes
-- over delayed retries, or over the events that wait in a lane.
--
--   ready     it has none of the following; with `limitEach`, it may still wait for its key
--   leased    an instance has it until `due_at`
--   delayed   it waits for its retry at `due_at`
--   blocked   an earlier event is in one of its lanes
--   parked    no running instance has a query that matches it

-- Sort these by `limit_key`, `ready_at` and `rank`, so that the planner takes their index.
create function goethe.ready_of(of_cursor bigint) returns setof goethe.deliveries language sql stable as $$
  select * from goethe.deliveries where cursor = of_cursor and due_at is null and blockers = 0 and not is_parked
$$;

-- The deliveries of a cursor in one state, from its floors on; see floors.sql. Sort new events by `rank`, retries by
-- `ready_at` and `rank`, and the others by `due_at`.
create function goethe.news_of(f goethe.floors, of_key text) returns setof goethe.deliveries language sql stable as $$
  select * from goethe.ready_of(f.cursor) where limit_key = of_key and ready_at = 0 and rank >= f.new_from
$$;

create function goethe.retries_of(f goethe.floors, of_key text) returns setof goethe.deliveries language sql stable as $$
  select * from goethe.ready_of(f.cursor) where limit_key = of_key and ready_at >= greatest(f.retry_from, 1)
$$;

create function goethe.leases_of(f goethe.floors) returns setof goethe.deliveries language sql stable as $$
  select * from goethe.deliveries where cursor = f.cursor and lease is not null and due_at >= f.leased_from
$$;

create function goethe.delays_of(f goethe.floors) returns setof goethe.deliveries language sql stable as $$
  select * from goethe.deliveries where cursor = f.cursor and lease is null and due_at >= f.delayed_from
$$;

-- Moves the clock of a cursor or a limit to the time of a request. If that time has gone back, the offset makes up for it.
create function goethe.advance_clock(request jsonb, inout clock_at bigint, inout clock_offset bigint, inout given_time jsonb)
language plpgsql as $$
declare
  now bigint;
begin
  request := goethe.with_newest_time(request, given_time);
  given_time := coalesce(goethe.given_time(request), given_time);
  now := goethe.now(request);
  clock_at := greatest(now + clock_offset, clock_at);
  clock_offset := clock_at - now;
end $$;

-- The time of a cursor never goes back, so a correction of the server's clock delays no retry and no lease.
create function goethe.time_of(c goethe.cursors, request jsonb) returns bigint language sql as $$
  select greatest(goethe.now(request) + c.clock_offset, c.clock_at)
$$;

create function goethe.time_at(c goethe.cursors, now bigint) returns bigint language sql immutable as $$
  select greatest(now + c.clock_offset, c.clock_at)
$$;

-- A delay counts as a century at most, so that the sum fits.
create function goethe.later(at bigint, delay_ms numeric) returns bigint language sql immutable strict as $$
  select at + (least(delay_ms, 3155760000000) * 1000000)::bigint
$$;

-- A replay is due at `c.clock_at`.
create function goethe.add_delivery(c goethe.cursors, e goethe.stored_events, is_replay boolean) returns void
language plpgsql as $$
declare
  d goethe.deliveries;
begin
  if is_replay and exists (select from goethe.deliveries where cursor = c.number and id = e.id) then return; end if;
  if is_replay and c.orders <> '{}' and goethe.meets_old_place(c, e) then perform goethe.renew_lanes(c); end if;
  d.id := e.id;
  d.is_replay := is_replay;
  d.rank := case when is_replay then e.origin_ids[1] else e.id end;
  d.limit_key := case when c.limit_by is null then '' else goethe.key_of(c.limit_by, e, is_replay) end;
  if c.orders <> '{}' then d := goethe.line_up(c, d, e); end if;
  insert into goethe.deliveries (cursor, id, topic, sequence, is_replay, rank, lanes, place, blockers, limit_key, ready_at)
    values (c.number, e.id, e.topic, e.sequence, is_replay, d.rank, d.lanes, d.place, coalesce(d.blockers, 0), d.limit_key,
      case when is_replay then greatest(c.clock_at, 1) else 0 end)
    returning * into d;
  perform goethe.lower_floor_to(d);
  if d.limit_key <> '' then perform goethe.add_keys(c.number, array[d.limit_key]); end if;
end $$;

-- Call this with the new row when the lease or the delay of a delivery has ended, and the delivery stays.
create function goethe.wait_again(c goethe.cursors, d goethe.deliveries) returns void language plpgsql as $$
declare
  key text;
begin
  perform goethe.lower_floor_to(d);
  if d.place < 0 then perform goethe.step_back(d); end if;
  -- An erasure may have taken its values during the lease.
  if d.limit_key <> '' then
    perform goethe.free_keys(c.number, array[d.limit_key]);
    key := goethe.present_key(c.limit_by, d);
    if key <> d.limit_key then update goethe.deliveries set limit_key = key where cursor = c.number and id = d.id; end if;
    if d.due_at is null then perform goethe.add_keys(c.number, array[key]); end if;
  end if;
  if d.lanes <> '{}' then perform goethe.leave_lost_lanes(c, d); end if;
end $$;

create function goethe.end_leases(inout c goethe.cursors) language plpgsql as $$
declare
  d goethe.deliveries;
begin
  for d in update goethe.deliveries set lease = null, due_at = null where cursor = c.number and lease is not null returning * loop
    perform goethe.wait_again(c, d);
  end loop;
  c.moves := c.moves + 1;
  c.wakes := c.wakes + 1;
end $$;

-- Moves `read_id` forward to an id. For one topic, it stays at an event of that topic.
create function goethe.read_through(inout c goethe.cursors, through bigint) language plpgsql as $$
declare
  last record;
begin
  if goethe.is_several(c.topics) then
    c.read_id := greatest(c.read_id, through);
    return;
  end if;
  last := goethe.topic_end(c.topics, through);
  if last.id > c.read_id then c.read_id := last.id; c.read_sequence := last.sequence; end if;
end $$;

-- Adds deliveries for the next events that match the consumer's queries. `count` is how many it has read.
create function goethe.read_on(inout c goethe.cursors, count_max int, mark bigint, out count int)
language plpgsql as $$
declare
  has_inherited boolean := exists (select from goethe.inherited where cursor = c.number);
  search jsonb := goethe.search_ahead(c, count_max, mark);
  e goethe.stored_events;
  last_id bigint;
  keys text[];
begin
  count := 0;
  if c.orders = '{}' and not has_inherited then
    -- No delivery depends on the one before, so they share an insert.
    with added as (
      insert into goethe.deliveries (cursor, id, topic, sequence, rank, limit_key)
      select c.number, id, topic, sequence, id,
        case when c.limit_by is null then '' else goethe.key_of(c.limit_by, event, false) end
      from goethe.find(search, c.read_id, mark, count_max) event returning id, limit_key)
    select count(*), max(id), array_agg(limit_key) filter (where limit_key <> '') into count, last_id, keys from added;
    if count > 0 then perform goethe.lower_floors(c.number, new_from => c.read_id); end if;
    if keys is not null then perform goethe.add_keys(c.number, keys); end if;
  else
    for e in select * from goethe.find(search, c.read_id, mark, count_max) loop
      count := count + 1;
      last_id := e.id;
      continue when has_inherited and goethe.was_finished(c.number, e.topic, e.id);
      perform goethe.add_delivery(c, e, false);
    end loop;
  end if;
  c := goethe.read_through(c, case when count = count_max then last_id else mark end);
  if has_inherited then delete from goethe.inherited where cursor = c.number and through_id <= c.read_id; end if;
end $$;

-- Moves `read_id` up to the next event that matches the query.
create function goethe.pass_over(inout c goethe.cursors, query jsonb) language plpgsql as $$
declare
  mark bigint := goethe.last_mark();
begin
  c := goethe.read_through(c,
    coalesce((select id - 1 from goethe.find(goethe.search_in(c.topics, query), c.read_id, mark, 1)), mark));
end $$;
