-- The events that trims take from plain cursors. missed-events.ts in core explains how that stops
-- their readers.
--
-- A trim must not lock a cursor, and a move must not wait for a trim. So the trim writes into
-- `losses`, together with the cursor's `moves`. The next move raises that number, and thus accepts
-- the loss.
--
-- The `team` of a cursor is the session that its workers share. It is null for a plain cursor.
--
-- `with fixed plans` is a macro for settings that give each statement one plan; see sql/README.md.

-- Notes which events in a range of a topic the plain cursors have not handled. The caller holds
-- the log's lock, and removes the events next.
create function goethe.note_missed(of_topic text, after bigint, through bigint, now bigint)
returns void language plpgsql as $$
declare
  -- A day, in nanoseconds. A reader that has not committed a lost event for so long is gone.
  idle constant bigint := 86400000000000;
begin
  if (after < through) is not true then
    return;
  end if;
  with behind as materialized (
    select c.number, c.topics, c.query, c.moves, greatest(c.read_id, after) as read_id,
      l.missed_to, l.missed_since
    from (
      select *
      from goethe.cursors
      -- A name is 'topics:consumer', and ';' follows ':'. For several topics, it begins with '*:'.
      where name > of_topic || ':' and name < of_topic || ';' and topics = of_topic
      union all
      select *
      from goethe.cursors
      where name > '*:' and name < '*;' and goethe.reads(topics, of_topic)) c
    left join goethe.losses l
      on l.cursor = c.number and l.missed_moves = c.moves and l.missed_to > c.read_id
      and l.missed_by_query = (c.query is not null)
    where c.read_id < through and c.team is null and not c.hold
      and (c.session is not null or c.updated_at > 0)
      -- This cursor only notes which dead letters were retried or discarded.
      and c.consumer <> 'dead-letter-replay'
      -- Otherwise, each trim would write a row for each abandoned cursor.
      and coalesce(l.missed_since, now) >= now - idle
  ),
  -- A topic may have a cursor for each user, with a query for that user's tag. Most of them need
  -- no search.
  last_tagged as materialized (
    select own.tag, max(e.id) as id
    from goethe.stored_events e, unnest(e.tags) own (tag)
    where e.topic = any (array[of_topic]) and e.id > after and e.id <= through
      and exists (select from behind where query is not null)
    group by own.tag
  ),
  concerned as (
    select b.number
    from behind b
    left join lateral jsonb_array_elements(b.query) item on true
    left join last_tagged t on t.tag = item->'tags'->>0
    where item->'tags'->>0 is null or t.id > b.read_id
  )
  insert into goethe.losses
    (cursor, count, at, missed_to, missed_since, missed_moves, missed_by_query)
  select b.number, 0, now, greatest(last.id, b.missed_to), coalesce(b.missed_since, now), b.moves,
    b.query is not null
  from behind b, goethe.find(
    goethe.search_in(of_topic, b.query)
      || jsonb_build_object('skips_copies', goethe.is_several(b.topics)),
    b.read_id, through, 1, true) last
  where b.number in (select number from concerned)
  on conflict (cursor) do update
  set missed_to = excluded.missed_to,
    missed_since = excluded.missed_since,
    missed_moves = excluded.missed_moves,
    missed_by_query = excluded.missed_by_query;
end $$;

-- The id of the last event that a trim has taken from a reader with this query. It is null if the
-- position has reached that event. A call without a query stores none, so a trim that has met none
-- tells nothing about a reader that has one.
create function goethe.missed_by(c goethe.cursors, query jsonb) returns bigint
language plpgsql stable as $$
begin
  return (
    select l.missed_to
    from goethe.losses l
    where l.cursor = c.number and l.missed_moves = c.moves and l.missed_to > c.read_id
      and c.team is null
      and (query is null or l.missed_by_query));
end $$;

-- Answers `missed_by` for { topics, consumer, query }, as text.
create function goethe.missed_to(request jsonb) returns jsonb
language plpgsql stable with fixed plans as $$
begin
  return to_jsonb(goethe.missed_by(goethe.cursor_of(request), request->'query')::text);
end $$;
