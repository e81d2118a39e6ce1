-- A fast path for `lease_round` of key-round.sql, without its loop.
--
-- It serves the usual case: each of the next keys has room, no retry, and a new event that exists,
-- matches and fits into the take. It must lease the same events in the same order, and leave the
-- keys in the same order. src/consumer/short-ways.int.test.ts compares the two.
--
-- A key is one value of `limitEach`, with a row in `limited_keys`. It is open while it has a free
-- slot and no rate delays it. In a round, each open key leases one job, in the order of `turn`. The
-- `take` is what the call has leased so far. `f` has the cursor's floors, at which searches of its
-- indexes begin. `news_of` and `retries_of` give a key's ready deliveries of either kind.

-- Gives the open keys after the turn `passed` their turns. If the case is not usual, it changes
-- nothing, and `is_usual` is false. If it sees all open keys, it does as many whole rounds at once
-- as the take has room for.
create function goethe.lease_usual_round(
  c goethe.cursors, request jsonb, inout take goethe.take, inout passed bigint,
  out is_usual boolean
) language plpgsql as $$
declare
  -- This bounds the work that an unusual key wastes.
  keys_max constant int := 128;
  query jsonb := request->'query';
  lacking int := least((request->>'wanted')::int, (request->>'stepsMax')::int)
    - cardinality(take.ids);
  f goethe.floors := goethe.floors_of(c.number);
  first_turn bigint := greatest(passed + 1, f.open_key_from);
  turns record;
begin
  with next_keys as (
    select ctid as row_id, key, turn
    from goethe.limited_keys
    where cursor = c.number and due_at is null and not is_full and turn >= first_turn
    order by turn
    limit least(lacking, keys_max)
  ),
  with_rounds as (
    select *,
      case when count(*) over () < keys_max then lacking / count(*) over () else 1 end as rounds
    from next_keys
  ),
  -- The jobs in the order of their turns. A key without a job or without room has one row, which is
  -- not usual.
  jobs as (
    select k.row_id, k.key, k.turn, d.id, e.size,
      room.free_slots - d.round as free_slots,
      -- Whether this is the key's last job here, and another one waits behind it.
      d.has_next and d.round = least(room.slots, k.rounds) as goes_on,
      room.slots > 0
        and e.size is not null
        and d.attempts = 0
        -- One look for the key's retries is enough.
        and (d.round > 1
          or (select id from goethe.retries_of(f, k.key) order by ready_at, rank limit 1) is null)
        as is_usual_job
    from with_rounds k
    cross join goethe.key_room(c.key_limits, f, k.key, c.clock_at) room
    left join lateral (
      select id, attempts,
        row_number() over by_rank as round,
        lead(id) over by_rank is not null as has_next
      from goethe.news_of(f, k.key)
      window by_rank as (order by rank)
      order by rank
      limit least(room.slots, k.rounds)
    ) d on true
    left join lateral (
      select octet_length(payload) + coalesce(octet_length(metadata), 0) as size
      from goethe.stored_events stored
      where id = d.id and (query is null or goethe.matches(query, stored))
      offset 0
    ) e on true
    order by d.round, k.turn
  )
  select array_agg(row_id) as row_ids,
    array_agg(key) as keys,
    array_agg(id) as ids,
    max(turn) as last,
    array_agg(goes_on) as go_on,
    array_agg(free_slots) as free_slots,
    take.bytes + sum(size) as bytes,
    every(is_usual_job) as are_usual
  into turns
  from jobs;

  is_usual := turns.ids is null or (turns.are_usual and turns.bytes < (request->>'bytesMax')::int);
  if turns.ids is null or not is_usual then
    return;
  end if;
  passed := turns.last;
  take.ids := take.ids || turns.ids;
  take.bytes := turns.bytes;
  take.is_full := cardinality(turns.ids) = lacking;
  perform goethe.store_leases(c, request, turns.ids, turns.ids, '{}', take.ids);
  perform goethe.note_starts(c, turns.keys, turns.ids);
  delete from goethe.limited_keys
  where ctid = any (turns.row_ids);
  -- A new row has the last turn.
  insert into goethe.limited_keys (cursor, key, is_full)
  select c.number, key, coalesce(free_slots = 0, false)
  from unnest(turns.keys, turns.free_slots, turns.go_on) own (key, free_slots, goes_on)
  where goes_on;
end $$;
