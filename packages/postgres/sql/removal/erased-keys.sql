-- What deletions and redactions do to the keys of `limitEach`, which are hashes of tags; see
-- key-limits.sql.
--
-- A hash lets somebody confirm a guess of the tag, so it must not outlast its event. Deliveries,
-- `limited_keys` and `key_starts` have such keys. In `key_starts`, the topic '' stands for a
-- replayed dead letter. That table has a row, a start, for each job that has begun under the rate
-- of a key. A key that waits for its rate is delayed, and opens when it may start a job again.

-- Gives these deliveries without a lease the keys that they should have today, and removes the keys
-- that nothing needs any more. The caller has the lock of all cursors.
create function goethe.replace_keys(c goethe.cursors, deliveries goethe.deliveries[]) returns void
language plpgsql as $$
declare
  row_ids tid[] := goethe.rows_of(
    c.number, array(select id from unnest(deliveries) where limit_key <> ''));
  keys text[];
begin
  with replaced as (
    update goethe.deliveries d
    set limit_key = goethe.present_key(c.limit_by, d)
    where ctid = any (row_ids) and d.limit_key <> goethe.present_key(c.limit_by, d)
    returning limit_key)
  select array_agg(distinct limit_key)
  into keys
  from replaced
  where limit_key <> '';
  perform goethe.add_keys(c.number, keys);
  perform goethe.forget_idle_keys(
    c.number, array(select distinct limit_key from unnest(deliveries) where limit_key <> ''));
end $$;

-- Deletes those of these keys that have no ready delivery left.
create function goethe.forget_idle_keys(of_cursor bigint, keys text[]) returns void
language plpgsql as $$
declare
  old_key text;
begin
  foreach old_key in array keys loop
    continue when goethe.has_ready_key(goethe.floors_of(of_cursor), old_key);
    delete from goethe.limited_keys
    where cursor = of_cursor and key = old_key;
  end loop;
end $$;

-- Deletes these rows of `key_starts`, and opens the keys that have waited for them.
create function goethe.forget_starts(places tid[]) returns void language plpgsql as $$
declare
  row_ids alias for places;
  of_cursor record;
begin
  for of_cursor in
    with forgotten as (
      delete from goethe.key_starts
      where ctid = any (row_ids)
      returning cursor, key)
    select cursor, array_agg(distinct key) as keys
    from forgotten
    group by cursor
  loop
    perform goethe.end_key_delays(of_cursor.cursor, array(
      select (
        select ctid
        from goethe.limited_keys k
        where k.cursor = of_cursor.cursor and k.key = name)
      from unnest(of_cursor.keys) name));
    update goethe.cursors
    set wakes = wakes + 1
    where number = of_cursor.cursor;
  end loop;
  if found then perform goethe.note_change(); end if;
end $$;

-- Forgets the starts of these events under the values that they have lost.
create function goethe.forget_redacted_starts(ids bigint[]) returns void language plpgsql as $$
begin
  perform goethe.forget_starts(array(
    select s.row_id
    from unnest(ids) redacted (id),
      lateral (select e from goethe.stored_events e where e.id = redacted.id offset 0) stored,
      lateral (
        select ctid as row_id, cursor, key
        from goethe.key_starts
        where topic = any (array[(e).topic, '']) and id = redacted.id
        order by topic, id
        offset 0) s,
      lateral (select limit_by from goethe.cursors where number = s.cursor offset 0) c
    -- A start does not tell whether it was a replay, so either key of the event keeps it.
    where s.key not in (goethe.key_of(c.limit_by, e, false), goethe.key_of(c.limit_by, e, true))));
end $$;

-- Forgets the starts of the events that are gone from a { topic } or from those with a { prefix },
-- because nothing tells what their tags were. That includes dead letters. Returns false if it has
-- stopped after `count_max` starts.
create function goethe.forget_gone_starts(erased jsonb, count_max int) returns boolean
language plpgsql as $$
declare
  -- The name that a cursor would have for these topics; see cursor-topics.sql.
  erased_topics text := coalesce(erased->>'topic', '*:' || (erased->>'prefix'));
  next_topic text := coalesce(erased->>'topic', erased->>'prefix');
  -- The starts of replayed dead letters that are gone come first.
  row_ids tid[] := array(
    select s.ctid
    from goethe.key_starts s
    where s.topic = any (array[''])
      and (select e.id from goethe.stored_events e where e.id = s.id) is null
      and goethe.share_topics(
        (select topics from goethe.cursors where number = s.cursor), erased_topics)
    order by s.topic, s.id
    limit count_max);
begin
  -- One look into the index finds each next topic that has starts.
  select topic
  into next_topic
  from goethe.key_starts
  where topic >= next_topic and topic > ''
  order by topic, id
  limit 1;
  while (next_topic = erased->>'topic' or starts_with(next_topic, erased->>'prefix'))
    and cardinality(row_ids) < count_max
  loop
    row_ids := row_ids || array(
      select ctid
      from goethe.key_starts
      where topic = any (array[next_topic]) and id <= goethe.gone_through(next_topic)
      order by topic, id
      limit count_max - cardinality(row_ids));
    select topic
    into next_topic
    from goethe.key_starts
    where topic > next_topic
    order by topic, id
    limit 1;
  end loop;
  perform goethe.forget_starts(row_ids);
  return cardinality(row_ids) < count_max;
end $$;
