-- `limitEach`: a concurrency and a rate for each value of a tag, or for each topic. The hash of
-- such a value is a limit key, and "key" means nothing else in this folder.
--
-- The ready deliveries of one key form a queue of their own. A key with such deliveries has a row
-- in `limited_keys`, which is in one of three states. A call looks only at open keys, and a key
-- without work has no row.
--
--   open      it may start a job when it has its turn
--   full      it waits for the end of one of its leases
--   delayed   it waits for its rate until `due_at`
--
-- A key may be open without reason, because the call that meets it checks its room. transitions.sql
-- calls `add_keys` when a delivery becomes ready, and `free_keys` when a lease ends. `review_keys`
-- does both for a whole consumer.
--
-- The limit holds for all workers of a consumer while one of the running ones has it. Every change
-- has the cursor's lock. The cursor has the `by` of that limit in `limit_by`, and its definitions
-- in `key_limits`.
--
-- key-leases.sql gives the keys their turns, key-room.sql counts their jobs, and erased-keys.sql
-- removes the keys of erased events.
--
-- A floor is a value below which an index has no live row, so that searches begin there. A change
-- that puts a row below one must call `lower_floors`. Raising the cursor's `wakes` makes its
-- waiting workers call again.

-- The key of an event. It is empty without a limit. An event that is gone has the same key as one
-- without the tag. A replay counts for the topic of its original event.
create function goethe.key_of(limit_by text, e goethe.stored_events, is_replay boolean) returns text
language plpgsql stable as $$
declare
  tag text;
begin
  if limit_by is null then return ''; end if;
  if limit_by = 'topic' then
    return goethe.hash_of(
      coalesce(case when is_replay then e.origin_topics[1] else e.topic end, ''));
  end if;
  foreach tag in array coalesce(e.tags, '{}') loop
    if starts_with(tag, limit_by || ':') then return goethe.hash_of(tag); end if;
  end loop;
  return goethe.hash_of('');
end $$;

-- The key that a delivery should have today.
create function goethe.present_key(limit_by text, d goethe.deliveries) returns text
language plpgsql stable as $$
begin
  return goethe.key_of(
    limit_by, (select e from goethe.stored_events e where e.id = d.id), d.is_replay);
end $$;

-- The keys of a cursor in one state, from its floors on; see floors.sql.
create function goethe.open_keys_of(f goethe.floors) returns setof goethe.limited_keys
language sql stable as $$
  select *
  from goethe.limited_keys
  where cursor = f.cursor and due_at is null and not is_full and turn >= f.open_key_from
$$;

create function goethe.delayed_keys_of(f goethe.floors) returns setof goethe.limited_keys
language sql stable as $$
  select *
  from goethe.limited_keys
  where cursor = f.cursor and due_at >= f.delayed_key_from
$$;

-- The `ctid` of a key. A key has at most one row, because `add_keys` asks here first. A unique
-- index would pass all its dead rows.
create function goethe.row_of_key(f goethe.floors, of_key text) returns setof tid
language sql stable as $$
  select ctid
  from goethe.limited_keys
  where cursor = f.cursor and key = of_key and turn >= f.key_from
  limit 1
$$;

create function goethe.has_ready_key(f goethe.floors, of_key text) returns boolean
language plpgsql stable as $$
begin
  perform
  from goethe.news_of(f, of_key)
  order by rank
  limit 1;
  if not found then
    perform
    from goethe.retries_of(f, of_key)
    order by ready_at, rank
    limit 1;
  end if;
  return found;
end $$;

-- Opens those of these keys that have no row. They get the last turns, in this order.
create function goethe.add_keys(of_cursor bigint, keys text[]) returns void language plpgsql as $$
declare
  f goethe.floors := goethe.floors_of(of_cursor);
  first_turn bigint;
begin
  with added as (
    insert into goethe.limited_keys (cursor, key)
    select of_cursor, new_key
    from (
      select new_key, min(n) as n
      from unnest(keys) with ordinality as list (new_key, n)
      group by new_key) firsts
    where (select * from goethe.row_of_key(f, new_key)) is null
    order by n
    returning turn)
  select min(turn)
  into first_turn
  from added;
  if first_turn is not null then
    perform goethe.lower_floors(of_cursor, open_key_from => first_turn);
  end if;
end $$;

-- Opens those of these keys that were full.
create function goethe.free_keys(of_cursor bigint, keys text[]) returns void language plpgsql as $$
declare
  f goethe.floors := goethe.floors_of(of_cursor);
  -- This looks up each row by itself, because with `= any (…)` the planner may walk all keys.
  row_ids tid[] := array(
    select (select * from goethe.row_of_key(f, freed_key))
    from unnest(keys) freed_key);
  first_turn bigint;
begin
  -- `coalesce` keeps the planner away from the index of closed keys.
  with freed as (
    update goethe.limited_keys
    set is_full = false
    where ctid = any (row_ids) and coalesce(is_full, false)
    returning turn)
  select min(turn)
  into first_turn
  from freed;
  if first_turn is not null then
    perform goethe.lower_floors(of_cursor, open_key_from => first_turn);
  end if;
end $$;

-- Ends the wait of these rows of `limited_keys` for their rates.
create function goethe.end_key_delays(of_cursor bigint, places tid[]) returns void
language plpgsql as $$
declare
  row_ids alias for places;
  first_turn bigint;
begin
  with opened as (
    update goethe.limited_keys
    set due_at = null
    where ctid = any (row_ids)
    returning turn)
  select min(turn)
  into first_turn
  from opened;
  perform goethe.lower_floors(of_cursor, open_key_from => first_turn);
end $$;

-- Opens exactly the keys that have ready deliveries. It passes over all of these, so it serves only
-- rare changes. It also drops the cursor's floors, with or without a limit.
create function goethe.review_keys(c goethe.cursors) returns void language plpgsql as $$
declare
  f goethe.floors;
begin
  perform goethe.drop_floors(c.number);
  f := goethe.floors_of(c.number);
  delete from goethe.limited_keys
  where cursor = c.number and not goethe.has_ready_key(f, key);
  if c.limit_by is null then return; end if;
  update goethe.limited_keys
  set is_full = false, due_at = null
  where cursor = c.number and (is_full or due_at is not null);
  perform goethe.add_keys(c.number, array(
    select limit_key
    from goethe.ready_of(c.number)
    group by limit_key
    order by min(rank)));
end $$;

-- Follows the definitions of the running workers. The `by` that holds stays until its last worker
-- has gone. Without any worker, nothing changes, so a restart does not have to give all deliveries
-- their keys again. `differs` is true if the workers disagree.
create function goethe.gather_key_limits(inout c goethe.cursors, out differs boolean)
language plpgsql as $$
declare
  workers int;
  definitions jsonb[];
  next_by text;
  next_limits jsonb;
begin
  select count(*), array_agg(distinct i.limit_each) filter (where i.limit_each is not null)
  into workers, definitions
  from goethe.instances_of(c.number) i
  where goethe.is_running(i);
  differs := coalesce(cardinality(definitions) > 1, false);
  if workers = 0 or to_jsonb(definitions) is not distinct from c.key_limits then return; end if;
  -- False sorts first, so the present `by` wins while a worker has it.
  select defined->>'by', jsonb_agg(defined order by defined)
  into next_by, next_limits
  from unnest(definitions) defined
  group by 1
  order by defined->>'by' is distinct from c.limit_by, 1
  limit 1;
  if next_limits is not distinct from c.key_limits then return; end if;
  -- `renew_keys` gives new keys to the deliveries after this id.
  if next_by is distinct from c.limit_by then c.stale_keys_after := 0; end if;
  c.limit_by := next_by;
  c.key_limits := next_limits;
  c.wakes := c.wakes + 1;
  if c.stale_keys_after is null then perform goethe.review_keys(c); end if;
end $$;

-- Gives the next deliveries their keys after a change of `by`. A backlog may be too long for one
-- statement, so each call of a worker does one step. Nothing may be leased before the last one.
create function goethe.renew_keys(inout c goethe.cursors, count_max int) language plpgsql as $$
declare
  row_ids tid[];
  last_id bigint;
begin
  select array_agg(row_id), max(id)
  into row_ids, last_id
  from (
    select ctid as row_id, id
    from goethe.deliveries
    where cursor = c.number and id > c.stale_keys_after
    order by id
    limit count_max) page;
  update goethe.deliveries d
  set limit_key = goethe.present_key(c.limit_by, d)
  where ctid = any (row_ids);
  c.stale_keys_after := case when cardinality(row_ids) = count_max then last_id end;
  if c.stale_keys_after is not null then return; end if;
  delete from goethe.limited_keys
  where cursor = c.number;
  perform goethe.review_keys(c);
  c.wakes := c.wakes + 1;
end $$;

-- False if a ready delivery can never start, because its key is not the consumer's kind, has no
-- row, or is full without a lease.
create function goethe.has_sound_keys(c goethe.cursors) returns boolean
language plpgsql stable as $$
begin
  if c.stale_keys_after is not null then return true; end if;
  if c.limit_by is null then
    perform
    from goethe.ready_of(c.number)
    where limit_key > ''
    order by limit_key, ready_at, rank
    limit 1;
    return not found;
  end if;
  return not exists (
    select
    from (select distinct limit_key from goethe.ready_of(c.number)) ready
    where not exists (
      select
      from goethe.limited_keys k
      where k.cursor = c.number
        and k.key = ready.limit_key
        and (not k.is_full
          or (goethe.room_of_key(c, goethe.floors_of(c.number), k.key, c.clock_at)).free_places
            <= 0)));
end $$;
