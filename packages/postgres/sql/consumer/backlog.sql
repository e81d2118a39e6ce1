-- The events that wait for a consumer, for `describeConsumer` with `backlog`. Nothing here changes
-- or locks anything.
--
-- An event waits if its delivery is neither delayed nor running, or if it lies after the cursor's
-- `read_id` and matches its query. `limit_by` is the `by` of `limitEach`, and null without that
-- option.

-- The event of a job as { topic, id, sequence, letter, value }. For a replay, `letter` names the
-- original event. `value` is what `limitEach` goes by.
create function goethe.backlog_job(limit_by text, e goethe.stored_events, is_replay boolean)
returns jsonb language plpgsql stable as $$
begin
  return jsonb_build_object(
    'topic', e.topic,
    'id', e.id::text,
    'sequence', e.sequence,
    'letter', case when is_replay then e.metadata end,
    'value', coalesce(
      case
        when limit_by = 'topic' then case when is_replay then e.origin_topics[1] else e.topic end
        else (
          select tag
          from unnest(e.tags) tag
          where starts_with(tag, limit_by || ':')
          limit 1)
      end,
      ''));
end $$;

-- The oldest waiting events of a consumer, and its values of `limitEach`. Answers
-- { waiting, isPartial, running, definitions }. It looks at the first 10,000 deliveries, and the
-- search for unread events has the bounds of `count_unread`. With `limitEach`, it finds 1,000
-- events whatever the caller lists.
create function goethe.describe_backlog(c goethe.cursors, now bigint, listed_max int) returns jsonb
language plpgsql stable as $$
declare
  definitions jsonb[] := array(
    select limit_each
    from goethe.instances i
    where cursor = c.number and goethe.is_running(i) and limit_each->>'by' = c.limit_by);
  limit_by text := definitions[1]->>'by';
  count_max int := case when limit_by is null then listed_max else 1000 end;
  -- Each cursor has a time of its own, which never goes back.
  cursor_now bigint := goethe.time_at(c, now);
  search jsonb := goethe.search_in(c.topics, goethe.query_of_cursor(c));
  -- The id up to which readers may see events.
  mark bigint := goethe.last_mark();
  through bigint := mark;
  waiting jsonb[];
  after bigint := c.read_id;
  -- The redacted events that the search has passed.
  skipped int := 0;
  page record;
begin
  if c.number is null then
    return '{"waiting": [], "isPartial": false, "running": [], "definitions": []}';
  end if;
  waiting := array(
    select goethe.backlog_job(limit_by, event.e, d.is_replay)
    from (select * from goethe.deliveries where cursor = c.number order by id limit 10000) d,
      lateral (
        select e
        from goethe.stored_events e
        where e.id = d.id and not goethe.is_redacted(e)
        offset 0) event
    -- A delivery waits unless it is delayed or running.
    where case
      when d.lease is null then d.due_at is null
      else not (d.due_at > cursor_now and d.started_at is not null)
    end
    order by d.id
    limit count_max + 1);
  if cardinality(waiting) <= count_max and c.read_id < mark then
    if goethe.query_of_cursor(c) is not null or goethe.is_several(c.topics) then
      -- Matching events may be rare, so the search ends at the id up to which it stays cheap.
      through := goethe.reach_of(search, c.read_id, mark);
    end if;
    -- Redacted events do not wait, so the search goes on behind a page that has some.
    loop
      select
        array_agg(goethe.backlog_job(limit_by, e, false)) filter (
          where not goethe.is_redacted(e)
            -- A cursor that this one has inherited from may have finished the event.
            and not goethe.was_finished(c.number, e.topic, e.id)) as jobs,
        count(*) filter (where goethe.is_redacted(e)) as redacted,
        max(e.id) as last_id
      into page
      from goethe.find(search, after, through, count_max + 1 - cardinality(waiting) + skipped) e;
      waiting := waiting || page.jobs;
      skipped := skipped + page.redacted;
      after := page.last_id;
      exit when page.redacted = 0 or cardinality(waiting) > count_max;
      if skipped >= 10000 then
        through := after;
        exit;
      end if;
    end loop;
  end if;
  return jsonb_build_object(
    'waiting', waiting[1:count_max],
    'definitions', definitions,
    'isPartial', cardinality(waiting) > count_max
      or through < mark
      or exists (select from goethe.deliveries where cursor = c.number order by id offset 10000),
    'running', array(
      select goethe.backlog_job(
        limit_by, (select e from goethe.stored_events e where e.id = d.id), d.is_replay)->'value'
      from goethe.running_deliveries(c, now) d
      where limit_by is not null));
end $$;
