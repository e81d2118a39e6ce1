-- What deletions and redactions do to cursors and to their deliveries.
--
-- Both call `lock_cursors` first, so that no consumer copies an event into a dead letter, or stores
-- an error about it, while they run. All consumers wait meanwhile, so each step is bounded, and
-- finds its rows by an index.
--
-- A lane is the queue of the deliveries with one value of `orderBy`.
--
-- Lanes and the keys of `limitEach` are hashes of an event's values. A delivery loses them in the
-- step that redacts its event. A trim cannot lock the cursors, so the last step of each erasure
-- sweeps the topics that have lost events since the last sweep. A leased delivery keeps its values
-- until `wait_again`, because its handler works with the whole event.

-- Deletes the cursors of a topic, which fences their readers and workers. Cursors over several
-- topics stay.
create function goethe.delete_cursors(of_topic text) returns void
language plpgsql as $$
declare
  c goethe.cursors;
begin
  -- The name of a cursor is 'TOPIC:CONSUMER', and ';' is the character after ':'.
  for c in
    select *
    from goethe.cursors
    where name > of_topic || ':' and name < of_topic || ';'
  loop
    -- The events of its replayed dead letters go too, so these must not count as failed again.
    perform goethe.drop_all_deliveries(c.number);
    perform goethe.drop_cursor(c);
  end loop;
  delete from goethe.letters
  where topic = of_topic;
end $$;

-- The deliveries that store the hash of a value. Sort these by `topic` and `id`, so that the
-- planner takes their index.
create function goethe.valued_deliveries() returns setof goethe.deliveries
language sql stable as $$
  select *
  from goethe.deliveries
  -- The second key is the hash of the empty text.
  where lanes <> '{}' or limit_key not in ('', '47DEQpj8HBSa+/TImW+5JC')
$$;

-- The id up to which the events of a topic are gone.
create function goethe.gone_through(of_topic text) returns bigint
language plpgsql stable as $$
begin
  -- Events before `first_id` belong to an earlier topic of this name. For a deleted topic, the
  -- result is the largest bigint.
  return coalesce(
    (select greatest(t.trimmed_id, t.first_id - 1)
      from goethe.topics t
      where t.topic = of_topic),
    9223372036854775807);
end $$;

-- Takes a delivery without a lease out of the lanes whose values its event has lost, so that it
-- keeps no other event back. `place` orders the deliveries of a lane, and `blockers` counts the
-- lanes in which a delivery is not the first.
create function goethe.leave_lost_lanes(c goethe.cursors, d goethe.deliveries) returns void
language plpgsql as $$
declare
  e goethe.stored_events;
  kept text[];
  own text;
begin
  select *
  into e
  from goethe.stored_events
  where id = d.id;
  if found and not goethe.is_redacted(e) then return; end if;
  kept := goethe.lanes_of(c.orders, e, d.is_replay);
  -- An earlier call may have changed its `blockers`.
  select *
  into d
  from goethe.deliveries
  where cursor = c.number and id = d.id;
  foreach own in array coalesce(d.lanes, '{}') loop
    continue when own = any (kept);
    delete from goethe.lanes l
    where l.cursor = c.number and l.lane = own and l.place = d.place;
    -- If it was not the first, it has one blocker less. Otherwise the next one has. A search from
    -- the start of the lane passes all rows that have left it, so `blockers` decides where it can.
    perform goethe.unblock(
      c.number,
      case
        when d.blockers = cardinality(d.lanes) then d.id
        else (
          select case when l.place < d.place then d.id else l.id end
          from goethe.lanes l
          where l.cursor = c.number
            and l.lane = own
            -- The literal lies before each `place`.
            and l.place > case when d.blockers = 0 then d.place else -9223372036854775807 end
          order by l.place
          limit 1)
      end);
    update goethe.deliveries
    set lanes = nullif(array_remove(lanes, own), '{}')
    where cursor = c.number and id = d.id
    returning * into d;
  end loop;
end $$;

-- Does that for all deliveries. An upgrade calls it, and so may an erasure of version 1 that was
-- waiting for the upgrade.
create function goethe.forget_lanes() returns void
language plpgsql as $$
begin
  perform goethe.leave_lost_lanes(c, d)
  from goethe.cursors c, goethe.deliveries d
  where d.cursor = c.number and d.lanes <> '{}' and d.lease is null;
end $$;

-- Gives deliveries without a lease the lanes and the keys that they should have today.
create function goethe.forget_values(deliveries goethe.deliveries[]) returns void
language plpgsql as $$
declare
  own record;
  c goethe.cursors;
begin
  for own in
    select cursor,
      array_agg(d) as deliveries,
      array_agg(d) filter (where lanes <> '{}' and e.is_stored is null) as gone,
      array_agg(d) filter (where lanes <> '{}' and e.is_stored) as redacted
    from unnest(deliveries) d
    left join lateral (
      select true as is_stored
      from goethe.stored_events
      where id = d.id
      offset 0) e on true
    group by cursor
  loop
    select *
    into c
    from goethe.cursors
    where number = own.cursor;
    perform goethe.replace_keys(c, own.deliveries);
    -- A trim may take a whole backlog, so its deliveries share their statements.
    if own.gone is not null then perform goethe.give_up_lanes(c.number, own.gone); end if;
    perform goethe.leave_lost_lanes(c, d)
    from unnest(own.redacted) d;
    -- A change of `wakes` tells resting workers to look for work.
    update goethe.cursors
    set wakes = wakes + 1
    where number = c.number;
  end loop;
  if found then perform goethe.note_change(); end if;
end $$;

-- Call this for events that a step has just redacted.
create function goethe.forget_redacted(ids bigint[]) returns void
language plpgsql as $$
begin
  -- `offset 0` makes the planner look up each id by itself.
  perform goethe.forget_values(array(
    select d::goethe.deliveries
    from unnest(ids) own (id),
      lateral (select topic from goethe.stored_events where id = own.id offset 0) e,
      lateral (
        select *
        from goethe.valued_deliveries() x
        where x.topic = any (array[e.topic]) and x.id = own.id
        order by x.topic, x.id
        offset 0) d
    where d.lease is null));
  perform goethe.forget_redacted_starts(ids);
end $$;

-- The first topics that have deliveries with values. It reads one row of each.
create function goethe.valued_topics(count_max int) returns text[]
language plpgsql stable as $$
declare
  own text := '';
  topics text[] := '{}';
begin
  for n in 1 .. count_max loop
    select topic
    into own
    from goethe.valued_deliveries()
    where topic > own
    order by topic, id
    limit 1;
    exit when not found;
    topics := topics || own;
  end loop;
  return topics;
end $$;

-- One step of a sweep. It goes by the removals since the last sweep, or by the topics that have
-- deliveries with values if those are fewer. Returns whether it has reached the end.
--
-- `removals` numbers the topics in the order in which they have last lost events.
-- `swept_removals` has the number that the last sweep has reached.
create function goethe.sweep_removals(count_max int) returns boolean
language plpgsql as $$
declare
  swept bigint := coalesce(
    (select number from goethe.swept_removals order by number desc limit 1),
    0);
  last bigint := (select number from goethe.removals order by number desc limit 1);
  through bigint := coalesce(
    (select number
      from goethe.removals
      where number > swept
      order by number
      offset count_max
      limit 1),
    last);
  topics text[] := array(
    select topic
    from goethe.removals
    where number > swept and number <= through
    order by number);
  valued text[] := goethe.valued_topics(cardinality(topics));
  gone goethe.deliveries[];
begin
  if topics = '{}' then return true; end if;
  if cardinality(valued) < cardinality(topics) then
    topics := valued;
    through := last;
  end if;
  gone := array(
    select d::goethe.deliveries
    from unnest(topics) own (topic),
      lateral (
        select *
        from goethe.valued_deliveries() x
        where x.topic = any (array[own.topic])
          and x.id <= goethe.gone_through(own.topic)
          and x.lease is null
        order by x.topic, x.id
        limit count_max) d
    limit count_max);
  perform goethe.forget_values(gone);
  if cardinality(gone) = count_max then return false; end if;
  delete from goethe.swept_removals
  where number = swept;
  insert into goethe.swept_removals
  values (through);
  return through = last;
end $$;

-- An error may quote any event, so an erasure clears all of them. This clears `count_max` errors if
-- there are so many, and returns whether it did. It locks only their own cursors, so the caller
-- must not have any lock of cursors yet.
create function goethe.forget_many_errors(count_max int) returns boolean
language plpgsql as $$
declare
  failed goethe.deliveries[] := array(
    select d
    from goethe.deliveries d
    where error is not null
    order by topic
    limit count_max);
  row_ids tid[];
begin
  if cardinality(failed) < count_max then return false; end if;
  for row_ids in select goethe.lock_deliveries(failed) loop
    update goethe.deliveries
    set error = null
    where ctid = any (row_ids);
  end loop;
  return true;
end $$;

-- Clears the errors that `forget_many_errors` has left.
create function goethe.forget_errors() returns void
language plpgsql as $$
begin
  update goethe.deliveries
  set error = null
  where error is not null;
end $$;
