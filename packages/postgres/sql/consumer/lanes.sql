-- Lanes keep the order of `orderBy`. A delivery stands in one lane for each of its values, and has
-- the same sort order, the column `place`, in all of them. It is blocked until it is the first in
-- each. Its `blockers` counts the lanes in which it is not.
--
-- `place` is about the id of the original event (`rank`), so a replayed dead letter passes the
-- later events. It cannot pass a leased one. That delivery has it negated, and thus stays the first
-- until its lease ends.
--
-- A row of the table `lanes` is (cursor, lane, place, id of the delivery). The cursor's `orders`
-- has the values of `orderBy` of all its workers: 'topic', or the name of a tag.
--
-- A delivery is ready if it is neither blocked nor has a `due_at`. The search for ready ones begins
-- at a floor, and under `limitEach` it goes by the open keys, which are the values of that option.
-- So whatever unblocks a delivery calls `lower_floors` and `add_keys`, or else `review_keys`, which
-- does both for the whole cursor.

-- A stored value is a hash, because a leased delivery keeps its values when a redaction removes
-- their tags. 22 characters of base64 have 132 bits.
create function goethe.hash_of(value text) returns text language sql stable as $$
  select left(encode(sha256(convert_to(value, 'UTF8')), 'base64'), 22)
$$;

-- The lanes of an event with these tags and this topic. Loops cost much less here than a query.
create function goethe.lanes_by(orders text[], tags text[], topic text) returns text[]
language plpgsql stable as $$
declare
  lanes text[] := '{}';
  name text;
  tag text;
  lane text;
begin
  foreach name in array coalesce(orders, '{}') loop
    if name = 'topic' then
      -- No hash contains a line break.
      lanes := lanes || (E'topic\n' || topic);
      continue;
    end if;
    foreach tag in array coalesce(tags, '{}') loop
      continue when not starts_with(tag, name || ':');
      lane := goethe.hash_of(tag);
      if lane <> all (lanes) then
        lanes := lanes || lane;
      end if;
    end loop;
  end loop;
  return lanes;
end $$;

-- A replay stands in the lane of its original topic. An event that is gone has no lanes.
create function goethe.lanes_of(orders text[], e goethe.stored_events, is_replay boolean)
returns text[] language plpgsql stable as $$
begin
  if e.id is null then
    return '{}';
  end if;
  return goethe.lanes_by(
    orders, e.tags, case when is_replay then e.origin_topics[1] else e.topic end);
end $$;

-- All its fields are null if the lane is empty.
create function goethe.first_in_lane(of_cursor bigint, of_lane text) returns goethe.deliveries
language plpgsql stable as $$
begin
  return (
    select d
    from goethe.deliveries d
    where d.cursor = of_cursor
      and d.id = (
        select l.id
        from goethe.lanes l
        where l.cursor = of_cursor and l.lane = of_lane
        order by l.place
        limit 1));
end $$;

-- Puts a delivery into its lanes at its `place`, or at the next free one.
create function goethe.cut_in(inout d goethe.deliveries, of_cursor bigint) language plpgsql as $$
declare
  own text;
  first goethe.deliveries;
begin
  while exists (
    select
    from unnest(d.lanes) name,
      lateral (
        select
        from goethe.lanes l
        where l.cursor = of_cursor and l.lane = name and l.place = d.place
        offset 0
      ) taken)
  loop
    d.place := d.place + 1;
  end loop;

  d.blockers := 0;
  foreach own in array d.lanes loop
    first := goethe.first_in_lane(of_cursor, own);
    if first.place > d.place and first.lease is not null then
      first := goethe.keep_first(first);
    end if;
    if first.place > d.place then
      update goethe.deliveries
      set blockers = blockers + 1
      where cursor = of_cursor and id = first.id;
    elsif first.place < d.place then
      d.blockers := d.blockers + 1;
    end if;
    insert into goethe.lanes values (of_cursor, own, d.place, d.id);
  end loop;
end $$;

-- Keeps a leased delivery at the front of its lanes.
create function goethe.keep_first(inout d goethe.deliveries) language plpgsql as $$
declare
  own text;
begin
  foreach own in array d.lanes loop
    update goethe.lanes l
    set place = -place
    where l.cursor = d.cursor and l.lane = own and l.place = d.place;
  end loop;
  update goethe.deliveries
  set place = -place
  where cursor = d.cursor and id = d.id
  returning * into d;
end $$;

-- Undoes `keep_first` after the lease.
create function goethe.step_back(d goethe.deliveries) returns void language plpgsql as $$
begin
  perform goethe.leave_lanes(d);
  d.place := -d.place;
  d := goethe.cut_in(d, d.cursor);
  update goethe.deliveries
  set place = d.place, blockers = d.blockers
  where cursor = d.cursor and id = d.id;
end $$;

-- Puts a delivery at the end of its lanes, or a replay where its original event would stand.
create function goethe.line_up(c goethe.cursors, inout d goethe.deliveries, e goethe.stored_events)
language plpgsql as $$
declare
  own text;
  last bigint;
begin
  d.lanes := goethe.lanes_of(c.orders, e, d.is_replay);
  d.place := d.rank;
  if d.is_replay then
    d := goethe.cut_in(d, c.number);
    return;
  end if;

  d.blockers := 0;
  foreach own in array d.lanes loop
    select l.place
    into last
    from goethe.lanes l
    where l.cursor = c.number and l.lane = own
    order by l.place desc
    limit 1;
    d.blockers := d.blockers + found::int;
    d.place := greatest(d.place, last + 1);
  end loop;
  foreach own in array d.lanes loop
    insert into goethe.lanes values (c.number, own, d.place, d.id);
  end loop;
end $$;

-- Notes that deliveries have become the first in some of their lanes. `ids` has an id once for each
-- such lane.
create function goethe.unblock_all(of_cursor bigint, ids bigint[]) returns void
language plpgsql as $$
declare
  row_ids tid[] := goethe.rows_of(of_cursor, ids);
  first_new bigint;
  first_retry bigint;
  keys text[];
begin
  with changed as (
    update goethe.deliveries
    set blockers = blockers - cardinality(array_positions(ids, id))
    where ctid = any (row_ids)
    returning id, rank, ready_at, limit_key, blockers = 0 and due_at is null as is_ready
  )
  -- `ready_at` is 0 for a new event, and the key is '' without `limitEach`.
  select min(rank) filter (where is_ready and ready_at = 0),
    min(ready_at) filter (where is_ready and ready_at > 0),
    array_agg(limit_key order by array_position(ids, id)) filter (where limit_key <> '')
  into first_new, first_retry, keys
  from changed;

  if first_new is not null or first_retry is not null then
    perform goethe.lower_floors(of_cursor, new_from => first_new, retry_from => first_retry);
  end if;
  if keys is not null then
    perform goethe.add_keys(of_cursor, keys);
  end if;
end $$;

create function goethe.unblock(of_cursor bigint, of_id bigint) returns void language plpgsql as $$
begin
  if of_id is not null then
    perform goethe.unblock_all(of_cursor, array[of_id]);
  end if;
end $$;

-- Takes deliveries out of their lanes, in which they must be the first. The next one in each lane
-- becomes the first.
create function goethe.all_leave_lanes(of_cursor bigint, leaving goethe.deliveries[]) returns void
language plpgsql as $$
declare
  row_ids tid[];
  next_ids bigint[];
begin
  select
    array_agg((
      select ctid
      from goethe.lanes l
      where l.cursor = of_cursor and l.lane = own and l.place = d.place)),
    array_remove(array_agg((
      select l.id
      from goethe.lanes l
      where l.cursor = of_cursor and l.lane = own and l.place > d.place
      order by l.place
      limit 1)), null)
  into row_ids, next_ids
  from unnest(leaving) d, unnest(d.lanes) own;

  delete from goethe.lanes
  where ctid = any (row_ids);
  if next_ids <> '{}' then
    perform goethe.unblock_all(of_cursor, next_ids);
  end if;
end $$;

create function goethe.leave_lanes(d goethe.deliveries) returns void language plpgsql as $$
begin
  perform goethe.all_leave_lanes(d.cursor, array[d]);
end $$;

-- These lanes have lost their first deliveries, which had these sort orders. They may have new
-- ones.
create function goethe.unblock_behind(of_cursor bigint, of_lanes text[], places bigint[])
returns void language plpgsql as $$
begin
  perform goethe.unblock_all(of_cursor, array(
    select next.id
    from unnest(of_lanes, places) own (lane, place),
      lateral (
        select l.id
        from goethe.lanes l
        where l.cursor = of_cursor and l.lane = own.lane and l.place > own.place
        order by l.place
        limit 1) next));
end $$;

-- Takes deliveries without a lease out of all their lanes for good, wherever they stand in them.
create function goethe.give_up_lanes(of_cursor bigint, leaving goethe.deliveries[]) returns void
language plpgsql as $$
declare
  row_ids tid[] := goethe.rows_of(of_cursor, array(select id from unnest(leaving)));
  entries record;
  freed record;
begin
  select array_agg(row_id) as rows,
    array_agg(lane) filter (where is_first) as lanes,
    array_agg(place) filter (where is_first) as places
  into entries
  from (
    select own as lane, d.place,
      (select ctid
       from goethe.lanes l
       where l.cursor = of_cursor and l.lane = own and l.place = d.place) as row_id,
      d.blockers = 0 or (
        select l.place
        from goethe.lanes l
        where l.cursor = of_cursor and l.lane = own and l.place < d.place
        order by l.place desc
        limit 1) is null as is_first
    from unnest(leaving) d, unnest(d.lanes) own
    offset 0
  ) entry;
  delete from goethe.lanes
  where ctid = any (entries.rows);

  with changed as (
    update goethe.deliveries
    set lanes = null, blockers = 0
    where ctid = any (row_ids)
    returning rank, ready_at, limit_key, due_at
  )
  select min(rank) filter (where ready_at = 0) as first_new,
    min(ready_at) filter (where ready_at > 0) as first_retry,
    array_agg(limit_key) filter (where limit_key <> '') as keys
  into freed
  from changed
  where due_at is null;
  perform goethe.lower_floors(
    of_cursor, new_from => freed.first_new, retry_from => freed.first_retry);
  perform goethe.add_keys(of_cursor, freed.keys);

  perform goethe.unblock_behind(of_cursor, entries.lanes, entries.places);
end $$;

create function goethe.line_up_again(c goethe.cursors, d goethe.deliveries) returns void
language plpgsql as $$
begin
  d := goethe.line_up(c, d, (select e from goethe.stored_events e where e.id = d.id));
  update goethe.deliveries
  set lanes = nullif(d.lanes, '{}'), place = d.place, blockers = d.blockers
  where cursor = c.number and id = d.id;
end $$;

-- Call this when `orders` has got a new one. The leases end, because two of them may now share a
-- lane.
create function goethe.rebuild_lanes(inout c goethe.cursors) language plpgsql as $$
begin
  c := goethe.end_leases(c);
  perform goethe.renew_lanes(c);
end $$;

-- Lines all deliveries up again. The leased ones stay at the front, so the leases last.
--
-- One statement does that, because each search of `line_up` would pass all the rows that this
-- transaction has deleted.
create function goethe.renew_lanes(c goethe.cursors) returns void language plpgsql as $$
declare
  -- Replays whose `place` another delivery of the same event has.
  tied goethe.deliveries[];
begin
  delete from goethe.lanes where cursor = c.number;

  -- Each delivery with the lanes that it should have, or null for none.
  with valued as materialized (
    select ctid as row_id, id, rank, lease,
      nullif(
        goethe.lanes_of(
          c.orders, (select e from goethe.stored_events e where e.id = d.id), is_replay),
        '{}') as lanes
    from goethe.deliveries d
    where cursor = c.number and (c.orders <> '{}' or lanes is not null)
  ),
  ordered as (
    select *,
      lanes is not null and row_number() over (partition by place order by id) > 1 as is_tied
    from (
      select *, case when lease is null or lanes is null then rank else -rank end as place
      from valued
    ) signed
  ),
  -- One row for each lane of a delivery. A tied delivery, or one without lanes, has a null `lane`.
  entries as (
    select ordered.*, lane,
      row_number() over (partition by lane order by place) > 1 and lane is not null as is_blocked
    from ordered
    left join unnest(lanes) lane on not is_tied
  ),
  entered as (
    insert into goethe.lanes
    select c.number, lane, place, id
    from entries
    where lane is not null
  ),
  changed as (
    update goethe.deliveries d
    set lanes = own.lanes, place = own.place, blockers = own.blockers
    from (
      select row_id, lanes, place, is_tied, count(*) filter (where is_blocked) as blockers
      from entries
      group by row_id, lanes, place, is_tied
    ) own
    where d.ctid = own.row_id
    returning d, is_tied
  )
  select array_agg(d order by (d).id)
  into tied
  from changed
  where is_tied;

  perform goethe.line_up_again(c, d) from unnest(tied) d;
  perform goethe.review_keys(c);
end $$;

-- Gives up all other orders.
create function goethe.keep_orders(inout c goethe.cursors, wanted text[]) language plpgsql as $$
begin
  if wanted @> c.orders then
    return;
  end if;
  c.orders := array(select name from unnest(c.orders) name where name = any (wanted));
  c.wakes := c.wakes + 1;
  perform goethe.renew_lanes(c);
end $$;

-- Whether the event would meet a delivery with a `place` from version 1 of the schema. No replay
-- could pass such a delivery.
create function goethe.meets_old_place(c goethe.cursors, e goethe.stored_events) returns boolean
language plpgsql stable as $$
begin
  return exists (
    select
    from unnest(goethe.lanes_of(c.orders, e, true)) name,
      goethe.first_in_lane(c.number, name) first
    where abs(first.place) < first.rank);
end $$;
