-- Floors keep the calls of a consumer cheap while an old snapshot, such as that of a dump, keeps
-- VACUUM from its work.
--
-- Each finished job then leaves dead entries at the start of the indexes of deliveries.sql and
-- key-limits.sql. So a search does not begin there, but at a floor: a value that no live row is
-- below. Every few calls, `raise_floors` moves each floor up to the first live row.
--
-- A row below its floor would never be found. So the routines of transitions.sql call
-- `lower_floors`, and so does whatever opens or delays a key. A change of many rows ends with
-- `review_keys`, which drops the floors. All of these need the cursor's lock.
--
-- A cursor has one floor for each kind of row:
--
--   new_from           the `rank` of ready new events
--   retry_from         the `ready_at` of ready retries
--   leased_from        the `due_at` of leases
--   delayed_from       the `due_at` of delayed retries
--   open_key_from      the `turn` of open keys
--   delayed_key_from   the `due_at` of delayed keys
--   key_from           the `turn` of all keys
--
-- A delivery is the row of an unfinished job, and its `rank` is the id of the original event. A
-- lane is the queue of one value of `orderBy`, and `blockers` counts the lanes in which a delivery
-- is not the first. A key is the hash of a value of `limitEach`, and the lowest `turn` goes first.

-- A cursor without a row has 0 for each floor.
create function goethe.floors_of(of_cursor bigint) returns goethe.floors
language plpgsql stable as $$
declare
  f goethe.floors;
begin
  -- hot-rows.sql explains why this search is faster than one with `=`.
  select * into f
  from goethe.floors
  where cursor between of_cursor and of_cursor
  order by cursor desc
  limit 1;
  if not found then
    f.cursor := of_cursor;
    f.new_from := 0;
    f.retry_from := 0;
    f.leased_from := 0;
    f.delayed_from := 0;
    f.open_key_from := 0;
    f.delayed_key_from := 0;
    f.key_from := 0;
  end if;
  return f;
end $$;

create function goethe.store_floors(f goethe.floors) returns void language plpgsql as $$
begin
  update goethe.floors
  set new_from = f.new_from,
    retry_from = f.retry_from,
    leased_from = f.leased_from,
    delayed_from = f.delayed_from,
    open_key_from = f.open_key_from,
    delayed_key_from = f.delayed_key_from,
    key_from = f.key_from
  where ctid = (
    select ctid
    from goethe.floors
    where cursor between f.cursor and f.cursor
    order by cursor desc
    limit 1);
  if not found then
    insert into goethe.floors
    values (f.*);
  end if;
end $$;

-- Lets all searches of a cursor begin at 0 again.
create function goethe.drop_floors(of_cursor bigint) returns void language plpgsql as $$
begin
  delete from goethe.floors
  where cursor = of_cursor;
end $$;

-- Lowers the floors that are above the given values. `least` ignores the null of a missing one.
create function goethe.lower_floors(
  of_cursor bigint, new_from bigint default null, retry_from bigint default null,
  leased_from bigint default null, delayed_from bigint default null,
  open_key_from bigint default null, delayed_key_from bigint default null
) returns void language plpgsql as $$
declare
  f goethe.floors := goethe.floors_of(of_cursor);
  lowered goethe.floors := f;
begin
  lowered.new_from := least(f.new_from, new_from);
  lowered.retry_from := least(f.retry_from, retry_from);
  lowered.leased_from := least(f.leased_from, leased_from);
  lowered.delayed_from := least(f.delayed_from, delayed_from);
  lowered.open_key_from := least(f.open_key_from, open_key_from);
  lowered.delayed_key_from := least(f.delayed_key_from, delayed_key_from);
  -- Each key begins as an open one, and its turn only grows.
  lowered.key_from := least(f.key_from, open_key_from);
  if lowered <> f then perform goethe.store_floors(lowered); end if;
end $$;

-- Call this with the new row of a delivery.
create function goethe.lower_floor_to(d goethe.deliveries) returns void language plpgsql as $$
begin
  if d.lease is not null then
    perform goethe.lower_floors(d.cursor, leased_from => d.due_at);
  elsif d.due_at is not null then
    perform goethe.lower_floors(d.cursor, delayed_from => d.due_at);
  elsif d.blockers > 0 then
    -- It waits in a lane, and lowers a floor when it becomes the first there.
    return;
  elsif d.ready_at > 0 then
    perform goethe.lower_floors(d.cursor, retry_from => d.ready_at);
  else
    perform goethe.lower_floors(d.cursor, new_from => d.rank);
  end if;
end $$;

-- The ready deliveries of all keys share their floors, so no one index has the first of them. This
-- walks the first deliveries by id instead. A replay has a rank below its id, so the floor stays
-- while the cursor may have one.
create function goethe.new_floor_with_keys(f goethe.floors, top bigint) returns bigint
language plpgsql stable as $$
declare
  count_max constant int := 200;
begin
  if (
    select count(*) = count_max or bool_or(cursor = f.cursor)
    from (
      select cursor
      from goethe.deliveries
      where is_replay
      order by topic, id
      limit count_max) replays)
  then
    return f.new_from;
  end if;
  return coalesce(
    (select id
     from (
       select *, row_number() over (order by id) as n
       from goethe.deliveries
       where cursor = f.cursor and id >= f.new_from) d
     where (due_at is null and blockers = 0) or n = count_max
     limit 1),
    top);
end $$;

-- The floors that a cursor could have, found by searches from the floors `f` on.
create function goethe.highest_floors(c goethe.cursors, inout f goethe.floors)
language plpgsql stable as $$
declare
  -- The largest bigint is the floor of a kind without rows.
  top constant bigint := 9223372036854775807;
begin
  f.leased_from := coalesce((select due_at from goethe.leases_of(f) order by due_at limit 1), top);
  f.delayed_from := coalesce((select due_at from goethe.delays_of(f) order by due_at limit 1), top);
  -- The deliveries are getting new keys after a change of `limitEach`.
  if c.stale_keys_after is not null then return; end if;
  if c.limit_by is null then
    -- Without `limitEach`, each delivery has the key ''.
    f.new_from := coalesce((select rank from goethe.news_of(f, '') order by rank limit 1), top);
    f.retry_from := coalesce(
      (select ready_at from goethe.retries_of(f, '') order by ready_at, rank limit 1), top);
  else
    f.new_from := goethe.new_floor_with_keys(f, top);
    f.open_key_from := coalesce(
      (select turn from goethe.open_keys_of(f) order by turn limit 1), top);
    f.delayed_key_from := coalesce(
      (select due_at from goethe.delayed_keys_of(f) order by due_at limit 1), top);
    f.key_from := least(
      f.open_key_from,
      (select turn
       from goethe.limited_keys
       where cursor = f.cursor and (is_full or due_at is not null) and turn >= f.key_from
       order by turn
       limit 1));
  end if;
end $$;

create function goethe.raise_floors(c goethe.cursors) returns void language plpgsql as $$
declare
  f goethe.floors := goethe.floors_of(c.number);
  raised goethe.floors := goethe.highest_floors(c, f);
begin
  if raised <> f then perform goethe.store_floors(raised); end if;
end $$;
