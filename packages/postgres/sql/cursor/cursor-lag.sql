-- The position of one cursor, and its exact lag. Nothing here changes or locks anything.
--
-- An event is handled if its id is at most the cursor's `read_id` and it has no delivery; see
-- cursors.sql. `updated_at` is 0 until a cursor has a position, and only the cursor of a consumer
-- has a `team`.
--
-- The `team` of a cursor is the session that its workers share. It is null for a plain cursor.
-- `last_mark` is the id up to which readers may see events. `with fixed plans` stands for settings
-- that give each statement one plan; see sql/README.md.

-- A dead-letter topic records its retried or discarded (settled) letters with a cursor of notes.
-- These are the dead letters that are settled, although that cursor has not reached them. Other
-- cursors have none.
create function goethe.settled_ahead(c goethe.cursors) returns setof goethe.letters
language sql stable as $$
  select *
  from goethe.letters
  where goethe.is_notes(c) and topic = c.topics and id > c.read_id and is_settled
$$;

-- The id up to which { topics, consumer } has handled all events, as text; null if there is no such
-- cursor.
create function goethe.cursor_position(request jsonb) returns jsonb
language plpgsql stable with fixed plans as $$
begin
  return goethe.describe_position(request)->'id';
end $$;

-- Answers { id, sequence, updatedAt }, or null if the cursor has no position.
create function goethe.describe_position(request jsonb) returns jsonb
language plpgsql stable with fixed plans as $$
declare
  c goethe.cursors := goethe.cursor_of(request);
begin
  return (
    select jsonb_build_object(
      'id', p.id::text,
      'sequence', p.sequence,
      'updatedAt', c.updated_at::text)
    from goethe.position_of(c) p
    where c.updated_at > 0);
end $$;

-- How many rows `open_deliveries` has without a query. Like `count_deliveries`, this fetches none
-- of their events, and must call no other function. It has no bound.
-- src/consumer/short-ways.int.test.ts compares the two.
create function goethe.count_open_deliveries(of_cursor bigint) returns bigint
language plpgsql stable set enable_indexscan = off with fixed plans as $$
begin
  return (
    select count(*)
    from (
        select
          array_agg(d.id) as ids,
          (select greatest(t.trimmed_id, t.first_id - 1)
           from goethe.topics t
           where t.topic = d.topic) as removed_id
        from goethe.deliveries d
        where d.cursor = of_cursor
        group by d.topic) of_topic,
      unnest(ids) id
    -- Trims and deletions remove the start of a topic. `removed_id` is null if the topic is gone.
    where id > removed_id);
end $$;

-- The number of events that are not handled. With a { query }, this reads those that match.
create function goethe.cursor_lag(request jsonb) returns jsonb
language plpgsql stable with fixed plans as $$
declare
  c goethe.cursors := goethe.cursor_of(request);
  query jsonb := request->'query';
  mark bigint := goethe.last_mark();
  after bigint := coalesce(c.read_id, 0);
  -- The topics that a newer cursor of this consumer has inherited are ceded, and do not count.
  own_topics text := coalesce(goethe.topics_left(c), request->>'topics');
  lag bigint;
  page record;
begin
  if query is null then
    lag := goethe.count_open_deliveries(c.number)
      - (goethe.count_ceded(c, own_topics)).total
      + goethe.count_between(own_topics, after, mark)
      - (select count(*) from goethe.settled_ahead(c));
    return to_jsonb(lag);
  end if;
  lag := (select count(*) from goethe.open_deliveries(c.number, query));
  -- Pages keep the events of a long backlog from being in memory together.
  loop
    select count(*) as count, max(id) as last_id
    into page
    from goethe.find(goethe.search_in(own_topics, query), after, mark, 10000);
    lag := lag + page.count;
    if page.count < 10000 then return to_jsonb(lag); end if;
    after := page.last_id;
  end loop;
end $$;
