-- One round of `limitEach`, in which each open key has one turn. This is the general way, and
-- usual-round.sql has a faster one.
--
-- `k` is the row of a key in `limited_keys`; see key-limits.sql. A key that has had its turn gets a
-- new, higher `turn`, so it comes last. `f` has the cursor's floors (floors.sql), and a `take` is
-- what the call has leased so far (lease.sql).
--
-- A key is one value of `limitEach`. It is open while it has a free slot and no rate delays it. A
-- floor is where a search of an index can begin. To park a delivery sets it aside, and to drop it
-- ends it. A job that may have crashed its worker runs alone, or stays apart from other such jobs
-- (lone-jobs.sql).

-- Whether a worker with this query must leave a delivery to another one; see `fate_of_unwanted`.
create function goethe.is_for_others(d goethe.deliveries, query jsonb) returns boolean
language plpgsql stable as $$
begin
  return exists (
    select
    from goethe.stored_events e
    where e.id = d.id
      and not goethe.matches(query, e)
      and goethe.who_wants(d.cursor, e) = 'running');
end $$;

-- The delivery that has the next turn within a key. All its fields are null if there is none.
create function goethe.next_of_key(f goethe.floors, k goethe.limited_keys, query jsonb)
returns goethe.deliveries language plpgsql stable as $$
declare
  d goethe.deliveries;
  is_retry boolean;
begin
  -- Retries and new events take turns, so the kind that has not gone last comes first.
  foreach is_retry in array array[not k.retry_went_last, k.retry_went_last] loop
    if is_retry then
      select *
      into d
      from goethe.retries_of(f, k.key) own
      where query is null or not goethe.is_for_others(own, query)
      order by ready_at, rank
      limit 1;
    else
      select *
      into d
      from goethe.news_of(f, k.key) own
      where query is null or not goethe.is_for_others(own, query)
      order by rank
      limit 1;
    end if;
    exit when found;
  end loop;
  return d;
end $$;

-- Parks or drops the first new events of a key while they are gone or unwanted, and returns their
-- number. After a trim or with a narrower query, that may be a whole backlog. With a turn for each,
-- every search would pass those before it.
create function goethe.clear_unwanted_of_key(
  f goethe.floors, of_key text, request jsonb, count_max int,
  out count int
) language plpgsql as $$
declare
  d goethe.deliveries;
  e goethe.stored_events;
begin
  count := 0;
  for d in
    select *
    from goethe.news_of(f, of_key)
    order by rank
    limit count_max
  loop
    select *
    into e
    from goethe.stored_events
    where id = d.id;
    exit when found and goethe.matches(request->'query', e);
    exit when goethe.clear_unwanted(d, e, request) not in ('park', 'drop');
    count := count + 1;
  end loop;
end $$;

-- Gives each open key after the turn `passed` one turn, until the take has { wanted } leases. These
-- turns share their writes. A key with events only for other workers keeps its turn, so the next
-- call must begin at the new `passed`.
create function goethe.lease_round(
  c goethe.cursors, request jsonb, inout take goethe.take, inout passed bigint
) language plpgsql as $$
declare
  query jsonb := request->'query';
  wanted int := request->>'wanted';
  -- Null if the attempts are endless.
  attempts_max numeric := request->>'maxAttempts';
  bytes_max int := request->>'bytesMax';
  steps_max int := request->>'stepsMax';
  f goethe.floors := goethe.floors_of(c.number);
  first_turn bigint := greatest(passed + 1, f.open_key_from);
  k goethe.limited_keys;
  passed_before bigint;
  visits refcursor;
  visit record;
  d goethe.deliveries;
  e goethe.stored_events;
  verdict text;
  row_ids tid[] := '{}';
  visited goethe.limited_keys[] := '{}';
  leased bigint[] := '{}';
  begun bigint[] := '{}';
  begun_keys text[] := '{}';
begin
  -- The caller holds a job that runs alone, so it gets no other.
  if goethe.stays_alone(c, request) then
    return;
  end if;

  -- One query has all that most turns need. `size` is null unless the key's first new event has the
  -- turn, exists and matches. Unlike a loop over the query, a cursor looks at no key before its
  -- turn.
  open visits for
    select own.ctid as row_id, own, room.*, first.delivery,
      case
        when own.retry_went_last
          or (select id from goethe.retries_of(f, own.key) order by ready_at, rank limit 1) is null
        then (
          select octet_length(payload) + coalesce(octet_length(metadata), 0)
          from goethe.stored_events stored
          where stored.id = first.id and (query is null or goethe.matches(query, stored)))
      end as size
    from goethe.limited_keys own
    cross join goethe.key_room(c.key_limits, f, own.key, c.clock_at) room
    left join lateral (
      select id, new_job as delivery
      from goethe.news_of(f, own.key) new_job
      order by rank
      limit 1
    ) first on true
    where own.cursor = c.number
      and own.due_at is null
      and not own.is_full
      and own.turn >= first_turn
    order by own.turn;
  loop
    fetch visits into visit;
    exit when not found;
    k := visit.own;
    passed_before := passed;
    passed := k.turn;
    -- A dropped delivery may have unblocked an earlier one than the query has seen.
    if take.cleared > 0 then
      visit.size := null;
    end if;
    d := case
      when visit.slots = 0 then null
      when visit.size is null then goethe.next_of_key(f, k, query)
      else visit.delivery
    end;
    -- The caller must pass over this retry, so another delivery of the key goes in its place.
    -- Without one, a shared limit must keep no slots for the caller.
    if d.attempts > 0 and goethe.must_stay_apart(c, request, d) then
      d := goethe.stand_in_of_key(c, request, f, k.key);
      visit.size := null;
      if d.id is null then
        perform goethe.drop_claim(request);
      end if;
    end if;

    if d.id is null then
      continue when visit.slots > 0 and goethe.has_ready_key(f, k.key);
    else
      k.turn := nextval('goethe.numbers');
      verdict := 'deliver';
      if visit.size is null then
        select *
        into e
        from goethe.stored_events
        where id = d.id;
        visit.size := goethe.size_of(e);
        if not found or not goethe.matches(query, e) then
          verdict := goethe.clear_unwanted(d, e, request);
        end if;
      end if;
      if verdict in ('park', 'drop') then
        take.cleared := take.cleared + 1
          + goethe.clear_unwanted_of_key(f, k.key, request, steps_max - take.cleared - 1);
        -- The next deliveries of their lanes may have lowered a floor.
        f := goethe.floors_of(c.number);
      else
        if verdict = 'deliver' and goethe.must_run_alone(d, request) then
          -- The caller has other jobs for now. The round ends, and the key keeps its turn.
          if not goethe.begin_alone(c, request, d.id, take) then
            passed := passed_before;
            exit;
          end if;
          wanted := 1;
        end if;
        -- A delivery without attempts left is leased only to become a dead letter.
        if verdict = 'deliver' and coalesce(d.attempts < attempts_max, true) then
          begun := begun || d.id;
          begun_keys := begun_keys || k.key;
        end if;
        visit.free_slots := visit.free_slots - 1;
        -- `ready_at` is 0 for a new event.
        k.retry_went_last := d.ready_at > 0;
        leased := leased || d.id;
        take.ids := take.ids || d.id;
        take.bytes := take.bytes + visit.size;
      end if;
    end if;

    k.is_full := coalesce(visit.free_slots <= 0, false);
    k.due_at := visit.due_at;
    row_ids := row_ids || visit.row_id;
    visited := visited || k;
    take.is_full := cardinality(take.ids) >= wanted
      or take.bytes >= bytes_max
      or greatest(take.cleared, cardinality(row_ids)) >= steps_max;
    exit when take.is_full;
  end loop;
  close visits;

  if row_ids = '{}' then
    return;
  end if;
  if leased <> '{}' then
    perform goethe.store_leases(c, request, leased, begun, '{}', take.ids);
  end if;
  perform goethe.note_starts(c, begun_keys, begun);
  delete from goethe.limited_keys
  where ctid = any (row_ids);
  -- Only the keys that still have ready deliveries get a new row.
  insert into goethe.limited_keys
  select *
  from unnest(visited) own
  where coalesce(
    (select id from goethe.news_of(f, own.key) order by rank limit 1),
    (select id from goethe.retries_of(f, own.key) order by ready_at, rank limit 1)
  ) is not null;
  perform goethe.lower_floors(
    c.number, delayed_key_from => (select min(due_at) from unnest(visited)));
end $$;
