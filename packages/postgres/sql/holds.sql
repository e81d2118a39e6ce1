-- What trims, deletions and redactions ask of cursors, and what they do to them.
--
-- A trim needs only the lock of the log. Each change that makes a cursor hold more takes that lock too. The deliveries
-- of trimmed events stay until an instance meets them. A deletion and a redaction call `lock_cursors` first, so that no
-- consumer copies an event into a dead letter, or stores an error about it, while they run.

-- The first replayed dead letter of a topic that its consumer has not handled. To delete the topic's cursor
-- 'dead-letter-replay' ends that hold.
create function goethe.first_replay(of_topic text, out id bigint, out consumer text) language plpgsql stable as $$
begin
  select d.id, (select c.consumer from goethe.cursors c where c.number = d.cursor) into id, consumer
    from goethe.deliveries d
    where d.topic = of_topic and d.is_replay
      and d.id > (select greatest(t.trimmed_id, t.first_id - 1) from goethe.topics t where t.topic = of_topic)
      and exists (select from goethe.cursors c where c.name = of_topic || ':dead-letter-replay')
    order by d.topic, d.id limit 1;
end $$;

-- The highest id that a trim may remove from a topic, and the consumer that holds the next event. Both are null if
-- nothing holds. Call it in a statement after `lock_log`.
create function goethe.hold_on(of_topic text, out through_id bigint, out consumer text) language plpgsql stable as $$
declare
  gone_id bigint := (select greatest(t.trimmed_id, t.first_id - 1) from goethe.topics t where t.topic = of_topic);
  c goethe.cursors;
  held_id bigint;
begin
  select r.id - 1, r.consumer into through_id, consumer from goethe.first_replay(of_topic) r;
  for c in
    select * from goethe.cursors where hold and topics = of_topic
    union all
    select * from goethe.cursors
      where hold and topics >= '*' and topics < '*;' and goethe.is_several(topics) and goethe.reads(topics, of_topic)
  loop
    held_id := coalesce(
      -- The log is locked, so the search ends after some deliveries. The cursor then holds all events from there on.
      (select id from (select d.id, d.topic, row_number() over (order by d.id) as n from goethe.deliveries d
          where d.cursor = c.number and d.id > gone_id and not d.is_replay order by d.id) open
        where topic = of_topic or n = 10000 limit 1),
      (select e.id from goethe.find(goethe.search_in(of_topic, c.query), c.read_id, goethe.last_id(), 1) e));
    continue when held_id is null or held_id > through_id;
    through_id := held_id - 1;
    consumer := c.consumer;
  end loop;
end $$;

-- The consumer whose replayed dead letters keep a topic from being deleted; null if there is none.
create function goethe.replay_holder(of_topic text) returns text language plpgsql stable as $$
begin
  return (goethe.first_replay(of_topic)).consumer;
end $$;

-- Call this after a trim.
create function goethe.forget_letters(of_topic text, through_id bigint) returns void language plpgsql as $$
begin
  delete from goethe.letters where topic = of_topic and id <= through_id;
end $$;

-- Deletes the cursors of a topic, which fences their readers and workers. Cursors over several topics stay.
create function goethe.delete_cursors(of_topic text) returns void language plpgsql as $$
declare
  c goethe.cursors;
begin
  for c in select * from goethe.cursors where name > of_topic || ':' and name < of_topic || ';' loop
    -- The events of its replayed dead letters go too, so these must not count as failed again.
    delete from goethe.deliveries where cursor = c.number;
    perform goethe.drop_cursor(c);
  end loop;
  delete from goethe.letters where topic = of_topic;
end $$;

-- Takes deliveries out of the lanes whose values their events have lost, so that they keep no other event back. A leased
-- one stays, because its handler still works with the whole event. The caller has the lock of all cursors.
create function goethe.forget_lanes() returns void language plpgsql as $$
declare
  d record;
  own text;
  changed bigint[] := '{}';
begin
  for d in select x.cursor, x.id, x.place, x.lanes, goethe.lanes_of(c.orders, stored.e, x.is_replay) as kept
    from goethe.cursors c,
      lateral (select * from goethe.deliveries where cursor = c.number and lease is null offset 0) x,
      lateral (select (select e from goethe.stored_events e where e.id = x.id) offset 0) stored (e)
    where c.orders <> '{}' and ((stored.e).id is null or goethe.is_redacted(stored.e))
  loop
    foreach own in array coalesce(d.lanes, '{}') loop
      continue when own = any (d.kept);
      delete from goethe.lanes l where l.cursor = d.cursor and l.lane = own and l.place = d.place;
      -- If it was not the first, it has one blocker less. Otherwise the next one has.
      update goethe.deliveries set blockers = blockers - 1 where cursor = d.cursor and id = (
        select case when l.place < d.place then d.id else l.id end from goethe.lanes l
        where l.cursor = d.cursor and l.lane = own order by l.place limit 1);
      update goethe.deliveries set lanes = nullif(array_remove(lanes, own), '{}') where cursor = d.cursor and id = d.id;
      if d.cursor <> all (changed) then changed := changed || d.cursor; end if;
    end loop;
  end loop;
  update goethe.cursors set wakes = wakes + 1 where number = any (changed);
  if found then perform goethe.note_change(); end if;
end $$;

-- An error may quote any event, so an erasure clears all of them.
create function goethe.forget_errors() returns void language plpgsql as $$
begin
  update goethe.deliveries set error = null where error is not null;
end $$;
