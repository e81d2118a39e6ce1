-- Which events a worker with `limitEach` gets next. key-limits.sql explains the keys and their states.

create function goethe.last_start(of_cursor bigint, of_key text) returns bigint language plpgsql stable as $$
begin
  return coalesce((select number from goethe.key_starts
    where cursor = of_cursor and key = of_key order by at desc, number desc limit 1), 0);
end $$;

-- How many jobs of a key may start at a time of the cursor, by all definitions. `free_places` counts only by the
-- concurrency, and is null without one. If a rate allows no start, `due_at` is when it allows the next.
create function goethe.room_of_key(c goethe.cursors, f goethe.floors, of_key text, now bigint,
  out places bigint, out free_places bigint, out due_at bigint) language plpgsql stable as $$
declare
  own jsonb;
  running bigint;
  first goethe.key_starts;
  starts bigint;
begin
  for index in 0 .. jsonb_array_length(c.key_limits) - 1 loop
    own := c.key_limits->index;
    if jsonb_exists(own, 'concurrency') then
      -- `between` and the order keep the planner away from the index of all leases.
      select count(*) into running from (select from goethe.deliveries d where cursor = c.number
        and limit_key between of_key and of_key and limit_key <> '' and lease is not null and d.due_at >= f.leased_from
        order by limit_key) leases;
      free_places := least(free_places, (own->>'concurrency')::bigint - running);
    end if;
    continue when not jsonb_exists(own, 'count');
    select * into first from goethe.key_starts s where s.cursor = c.number and s.key = of_key
      and s.at > now - goethe.later(0, (own->>'perMs')::numeric) order by s.at, s.number limit 1;
    starts := own->>'count';
    if found then starts := starts - (goethe.last_start(c.number, of_key) - first.number + 1); end if;
    if starts <= 0 then due_at := greatest(due_at, goethe.later(first.at, (own->>'perMs')::numeric)); end if;
    places := least(places, starts);
  end loop;
  places := greatest(least(places, free_places), 0);
end $$;

-- Whether a worker with this query must leave a delivery to another one; see `fate_of_unwanted`.
create function goethe.is_for_others(d goethe.deliveries, query jsonb) returns boolean language plpgsql stable as $$
begin
  return exists (select from goethe.stored_events e
    where e.id = d.id and not goethe.matches(query, e) and goethe.who_wants(d.cursor, e) = 'running');
end $$;

-- The delivery that has the next turn within a key. All its fields are null if there is none.
create function goethe.next_of_key(f goethe.floors, k goethe.limited_keys, query jsonb) returns goethe.deliveries
language plpgsql stable as $$
declare
  d goethe.deliveries;
  is_retry boolean;
begin
  foreach is_retry in array array[not k.retry_went_last, k.retry_went_last] loop
    if is_retry then
      select * into d from goethe.retries_of(f, k.key) own
        where query is null or not goethe.is_for_others(own, query) order by ready_at, rank limit 1;
    else
      select * into d from goethe.news_of(f, k.key) own
        where query is null or not goethe.is_for_others(own, query) order by rank limit 1;
    end if;
    exit when found;
  end loop;
  return d;
end $$;

-- Gives each open key after the turn `passed` one turn, until the take has { wanted } leases. The turns of a round share
-- their writes. A key with events only for other workers keeps its turn, so the next round must begin at the new `passed`.
create function goethe.lease_round(c goethe.cursors, request jsonb, inout take goethe.take, inout passed bigint)
language plpgsql as $$
declare
  query jsonb := request->'query';
  wanted int := request->>'wanted';
  attempts_max numeric := request->>'maxAttempts';
  bytes_max int := request->>'bytesMax';
  steps_max int := request->>'stepsMax';
  f goethe.floors := goethe.floors_of(c.number);
  first_turn bigint := greatest(passed + 1, f.open_key_from);
  k goethe.limited_keys;
  passed_before bigint;
  visit record;
  room record;
  d goethe.deliveries;
  e goethe.stored_events;
  fate text;
  places tid[] := '{}';
  visited goethe.limited_keys[] := '{}';
  leased bigint[] := '{}';
  begun bigint[] := '{}';
  begun_keys text[] := '{}';
begin
  if goethe.stays_alone(c, request) then return; end if;
  for visit in select own.ctid as place, own from goethe.limited_keys own
    where cursor = c.number and due_at is null and not is_full and turn >= first_turn order by turn
  loop
    k := visit.own;
    passed_before := passed;
    passed := k.turn;
    room := goethe.room_of_key(c, f, k.key, c.clock_at);
    d := case when room.places > 0 then goethe.next_of_key(f, k, query) end;
    if d.id is null then
      continue when room.places > 0 and goethe.has_ready_key(f, k.key);
    else
      k.turn := nextval('goethe.numbers');
      select * into e from goethe.stored_events where id = d.id;
      if found and (query is null or goethe.matches(query, e)) then fate := 'deliver';
      else
        fate := goethe.clear_unwanted(d, e, request);
        -- The next deliveries of its lanes may have lowered a floor.
        f := goethe.floors_of(c.number);
      end if;
      if fate in ('park', 'drop') then take.cleared := take.cleared + 1;
      else
        if fate = 'deliver' and goethe.must_run_alone(d, attempts_max) then
          if not goethe.begin_alone(c, request, d.id, take) then passed := passed_before; exit; end if;
          wanted := 1;
        end if;
        if fate = 'deliver' and coalesce(d.attempts < attempts_max, true) then
          begun := begun || d.id;
          begun_keys := begun_keys || k.key;
        end if;
        room.free_places := room.free_places - 1;
        k.retry_went_last := d.ready_at > 0;
        leased := leased || d.id;
        take.ids := take.ids || d.id;
        take.bytes := take.bytes + goethe.size_of(e);
      end if;
    end if;
    k.is_full := coalesce(room.free_places <= 0, false);
    k.due_at := room.due_at;
    places := places || visit.place;
    visited := visited || k;
    take.is_full := cardinality(take.ids) >= wanted or take.bytes >= bytes_max
      or greatest(take.cleared, cardinality(places)) >= steps_max;
    exit when take.is_full;
  end loop;
  if places = '{}' then return; end if;
  if leased <> '{}' then perform goethe.store_leases(c, request, leased, begun, '{}', take.ids); end if;
  perform goethe.note_starts(c, begun_keys, begun);
  delete from goethe.limited_keys where ctid = any (places);
  insert into goethe.limited_keys select * from unnest(visited) own where goethe.has_ready_key(f, own.key);
  perform goethe.lower_floors(c.number, delayed_key_from => (select min(due_at) from unnest(visited)));
end $$;

-- Counts the starts of these deliveries for the rates of their keys, if there is a rate. No key may come twice.
create function goethe.note_starts(c goethe.cursors, keys text[], ids bigint[]) returns void language plpgsql as $$
declare
  window_ms numeric := (select max((own->>'perMs')::numeric) from jsonb_array_elements(c.key_limits) own);
begin
  if window_ms is null then return; end if;
  insert into goethe.key_starts
    select c.number, own.key, c.clock_at, goethe.last_start(c.number, own.key) + 1, own.id, goethe.later(c.clock_at, window_ms),
      (select case when d.is_replay then '' else d.topic end from goethe.deliveries d where d.cursor = c.number and d.id = own.id)
    from unnest(keys, ids) own (key, id);
end $$;

-- Does what `lease_next` does for a consumer with keys, and leases nothing ahead. It always reads as much as a call may,
-- because a key gets no turn until one of its events was read.
create function goethe.lease_by_keys(inout c goethe.cursors, request jsonb, mark bigint,
  out take goethe.take, out has_read boolean, out has_more boolean) language plpgsql as $$
declare
  steps_max int := request->>'stepsMax';
  earlier_due bigint := goethe.next_key_due(c);
  step record := goethe.read_on(c, steps_max, mark);
  passed bigint := 0;
begin
  c := step.c;
  has_read := step.count > 0;
  has_more := step.count = steps_max;
  take := row('{}'::bigint[], 0, false, 0);
  if earlier_due <= c.clock_at then
    perform goethe.end_key_delays(c.number, array(select ctid from goethe.limited_keys
      where cursor = c.number and due_at between earlier_due and c.clock_at order by due_at limit steps_max));
  end if;
  while not take.is_full and (request->>'wanted')::int > 0 loop
    step := goethe.lease_round(c, request, take, passed);
    take := step.take;
    exit when step.passed = passed;
    passed := step.passed;
  end loop;
  -- The timers of the workers that wait must hear of an earlier time.
  if goethe.next_key_due(c) < coalesce(earlier_due, 9223372036854775807) then c.wakes := c.wakes + 1; end if;
end $$;

create function goethe.has_open_key(c goethe.cursors) returns boolean language plpgsql stable as $$
declare
  f goethe.floors := goethe.floors_of(c.number);
begin
  perform from goethe.open_keys_of(f) order by turn limit 1;
  return found;
end $$;

-- When the first delayed key opens; null if there is none.
create function goethe.next_key_due(c goethe.cursors) returns bigint language plpgsql stable as $$
declare
  f goethe.floors;
begin
  if c.limit_by is null then return null; end if;
  f := goethe.floors_of(c.number);
  return (select due_at from goethe.delayed_keys_of(f) order by due_at limit 1);
end $$;

-- How many ready deliveries with this query could start, up to `count_max`. A key that is open without room counts as
-- one. That bounds the search, and lasts only until the next call of the consumer.
create function goethe.count_by_keys(c goethe.cursors, query jsonb, count_max int, now bigint, out count int)
language plpgsql stable as $$
declare
  f goethe.floors := goethe.floors_of(c.number);
  own text;
  places bigint;
begin
  count := 0;
  for own in
    (select key from goethe.open_keys_of(f) order by turn)
    union all
    (select key from goethe.delayed_keys_of(f) where due_at <= now and not is_full order by due_at)
  loop
    exit when count >= count_max;
    places := (goethe.room_of_key(c, f, own, now)).places;
    count := count + case when places = 0 then 1 else goethe.count_ready(c, own, query, least(places, count_max - count)) end;
  end loop;
end $$;
