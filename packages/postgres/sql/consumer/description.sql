-- What `describeConsumer` tells about one consumer. Nothing here changes or locks anything.
--
-- deliveries.sql has the states of its jobs. A delivery without a `lease` waits for a retry if it
-- has a `due_at`, which is in the time of the cursor. The event of a replay is a dead letter, whose
-- metadata names the original event as { letter }.
--
-- A cursor has read up to `read_sequence`, and the events up to there without a delivery are
-- finished. `settled_ahead` gives the dead letters that are retried or discarded beyond that, for
-- the cursor that notes those. `with fixed plans` is a macro for planner settings; see log.sql.

-- The first ranges of finished sequences of a cursor of one topic.
create function goethe.handled_ranges(c goethe.cursors, count_max int) returns jsonb
language plpgsql stable as $$
begin
  return (
    select jsonb_agg(jsonb_build_object('from', first, 'to', last) order by first)
    from (
      select *
      from (
        -- The gaps before the open deliveries, and the one up to the last event that was read.
        select
          lag(sequence, 1, 0::bigint) over (order by sequence) + 1 as first,
          sequence - 1 as last
        from (
          select sequence
          from goethe.deliveries
          where cursor = c.number and not is_replay
          union all
          select c.read_sequence + 1) open
        union all
        -- Consecutive sequences have the same `run`.
        select min(sequence), max(sequence)
        from (
          select sequence, sequence - row_number() over (order by id) as run
          from goethe.settled_ahead(c)) settled
        group by run) ranges
      where first <= last
      order by first
      limit count_max) page);
end $$;

-- The first deliveries that wait for a retry, with the replays last. This fetches only the events
-- of those.
create function goethe.first_delayed(of_cursor bigint, count_max int)
returns setof goethe.deliveries language plpgsql stable as $$
begin
  -- Most consumers have none, and the index of delays tells that at once.
  perform
  from goethe.deliveries
  where cursor = of_cursor and lease is null and due_at is not null
  order by due_at
  limit 1;
  if not found then return; end if;
  return query
    (select *
     from goethe.open_deliveries(of_cursor, null)
     where not is_replay and lease is null and due_at is not null
     order by id
     limit count_max)
    union all
    (select *
     from goethe.open_deliveries(of_cursor, null)
     where is_replay and lease is null and due_at is not null
     order by id
     limit count_max)
    limit count_max;
end $$;

-- Answers { instances, isPaused, limit, running, delayed, handled }, with up to { limit } entries
-- in each list. With { backlog }, it adds that.
create function goethe.describe_consumer(request jsonb) returns jsonb
language plpgsql stable with fixed plans as $$
declare
  c goethe.cursors := goethe.cursor_of(request);
  count_max int := request->>'limit';
  now bigint := goethe.now(request);
  cursor_now bigint := goethe.time_at(c, now);
begin
  return jsonb_build_object(
    'instances', goethe.count_workers(c.number),
    'isPaused', c.is_paused,
    'backlog', case
      when jsonb_exists(request, 'backlog') then goethe.describe_backlog(c, now, count_max)
    end,
    'limit', goethe.describe_limit(c, now),
    'running', array(
      select jsonb_build_object(
        'letter', (select e.metadata from goethe.stored_events e where e.id = d.id and d.is_replay),
        'topic', d.topic,
        'id', d.id::text,
        'sequence', d.sequence,
        'attempts', d.attempts,
        'startedAt', d.started_at::text)
      from goethe.running_deliveries(c, now) d
      order by d.started_at, d.rank
      limit count_max),
    'delayed', array(
      select jsonb_build_object(
        'letter', (select e.metadata from goethe.stored_events e where e.id = d.id and d.is_replay),
        'topic', d.topic,
        'id', d.id::text,
        'sequence', d.sequence,
        'attempts', d.attempts,
        'error', d.error,
        'dueAt', (now + greatest(d.due_at - cursor_now, 0))::text)
      from goethe.first_delayed(c.number, count_max) d),
    'handled', case
      when count_max > 0 and not goethe.is_several(c.topics)
        then goethe.handled_ranges(c, count_max)
    end);
end $$;
