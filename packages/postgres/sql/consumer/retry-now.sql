-- `retryNow`: ends the delays of a consumer's jobs.
--
-- A process first collects the jobs with `find_delayed`, which locks nothing. Then it ends their
-- delays with `end_delays`, a bounded number at a time. So the workers go on in between, and a job
-- that fails again during the call keeps its new delay.
--
-- A delivery is the row of an unfinished event. `f.delayed_from` is a floor: no delay ends before
-- it. `with fixed plans` is a macro for settings that make query plans independent of statistics;
-- see sql/README.md.

-- The ids of the deliveries of one event, if it matches the query: its own, and those of its
-- replayed dead letters, whose `rank` is the id of the original event.
create function goethe.deliveries_of_event(c goethe.cursors, event_id bigint, query jsonb)
returns text[] language plpgsql stable as $$
begin
  return array(
    select d.id::text
    from (
        select id
        from goethe.deliveries
        where cursor = c.number and id = event_id and not is_replay
        union all
        -- The order and `offset 0` make the planner take the index of replays.
        select id
        from (
          select cursor, id, rank
          from goethe.deliveries
          where is_replay
          order by topic, id
          offset 0) replays
        where cursor = c.number and rank = event_id) d
    where query is null or (
      select goethe.matches(query, e)
      from goethe.stored_events e
      where e.id = d.id));
end $$;

-- Looks at the next { limit } delayed deliveries of { topics, consumer }, { after } a position.
-- Answers the { ids } of those that match the { query }, and the position { after } which the
-- search goes on, if it does. With { id }, it looks only at the deliveries of that event.
-- Answers null if there is no such consumer.
create function goethe.find_delayed(request jsonb) returns jsonb
language plpgsql stable with fixed plans as $$
declare
  c goethe.cursors := goethe.cursor_of(request);
  f goethe.floors := goethe.floors_of(c.number);
  query jsonb := request->'query';
  wanted_id bigint := request->>'id';
  count_max int := request->>'limit';
  -- The first page begins at the floor, but after all deliveries that are due already.
  after_due bigint := coalesce(
    (request->'after'->>'dueAt')::bigint,
    greatest(goethe.time_of(c, request) + 1, f.delayed_from));
  after_id bigint := coalesce((request->'after'->>'id')::bigint, 0);
  page record;
begin
  if c.number is null then return null; end if;
  if wanted_id is not null then
    return jsonb_build_object(
      'ids', goethe.deliveries_of_event(c, wanted_id, query),
      'after', null);
  end if;
  select
    count(*) as count,
    max(array[d.due_at, d.id]) as last,
    array_agg(d.id::text) filter (where query is null or (
      select goethe.matches(query, e)
      from goethe.stored_events e
      where e.id = d.id)) as ids
  into page
  from (
    -- `due_at` is when the delay ends, in the time of the cursor.
    select id, due_at
    from goethe.deliveries
    where cursor = c.number
      and lease is null
      and due_at is not null
      and (due_at, id) > (after_due, after_id)
    order by due_at, id
    limit count_max) d;
  return jsonb_build_object(
    'ids', coalesce(page.ids, '{}'),
    'after', case when page.count = count_max then
      jsonb_build_object('dueAt', page.last[1]::text, 'id', page.last[2]::text) end);
end $$;

-- Makes the deliveries with these { ids } due, if they are still delayed and their events exist.
-- Answers their number. The next call of a worker makes them ready, as after any other delay.
create function goethe.end_delays(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
declare
  -- `false` means that a missing cursor is not created.
  c goethe.cursors := goethe.lock_cursor(request, false);
  ids bigint[] := array(select jsonb_array_elements_text(request->'ids')::bigint);
  count int;
begin
  if c.number is null then return '0'; end if;
  select *
  into c.clock_at, c.clock_offset, c.given_time
  from goethe.advance_clock(request, c.clock_at, c.clock_offset, c.given_time);
  count := goethe.make_due(c, ids);
  if count = 0 then return '0'; end if;
  -- The workers that wait have set their timers by the old delays.
  c.wakes := c.wakes + 1;
  perform goethe.save_cursor(c), goethe.note_change();
  return to_jsonb(count);
end $$;
