-- The counts in a list of cursors. Consoles and metrics ask for that list every few seconds, so
-- each count has a bound, and says when it has reached it.
--
-- A range has the ids above `after`, up to and including `through`. `of_topics` is the name that a
-- cursor has for its topics; see cursor-topics.sql.
--
-- The `team` of a cursor is the session that its workers share. It is null for a plain cursor.
-- A `mark` is the id up to which readers may see events.
--
-- `with fixed plans` is a macro for settings that give each statement one plan; see sql/README.md.

-- How many events these topics have between two ids. Sequences have no gaps, so this need not read
-- the events.
create function goethe.count_in_topics(topics text[], after bigint, through bigint) returns bigint
language plpgsql stable as $$
begin
  return (
    select coalesce(
      sum((goethe.topic_end(topic, through)).sequence - (goethe.topic_end(topic, after)).sequence),
      0)
    from unnest(topics) topic);
end $$;

-- How many events the topics have between two ids. A prefix may have far more topics than the range
-- has events, or far fewer. The count is partial if it has more than 1,000 topics, and the range
-- more than 100,000 events.
create function goethe.count_within_bounds(
  of_topics text, after bigint, through bigint,
  out count bigint, out is_partial boolean
) language plpgsql stable as $$
declare
  topics text[] := goethe.list_in(of_topics);
  -- A prefix follows '*:'.
  prefix text := substr(of_topics, 3);
  bound int;
  topics_max int;
begin
  count := 0;
  is_partial := false;
  if after >= through then return; end if;
  -- For a prefix, the scans grow. After each, this looks into each topic if there are few enough.
  foreach bound in array array[1000, 10000, 100000] loop
    exit when topics is not null;
    select
      count(*) filter (where goethe.prefix_selects(prefix, topic, false) and number <= bound),
      count(*) > bound
    into count, is_partial
    from (
      select topic, row_number() over (order by id) as number
      from goethe.stored_events
      where id > after and id <= through
      order by id
      limit bound + 1) events;
    if not is_partial or bound = 100000 then return; end if;
    topics_max := case bound when 1000 then 20 else 1000 end;
    topics := goethe.topics_with(prefix, topics_max + 1);
    if cardinality(topics) > topics_max then topics := null; end if;
    topics := goethe.selected_by(prefix, topics);
  end loop;
  count := goethe.count_in_topics(topics, after, through);
  is_partial := false;
end $$;

-- The exact count, which may visit each topic of a prefix.
create function goethe.count_between(of_topics text, after bigint, through bigint) returns bigint
language plpgsql stable as $$
declare
  counted record := goethe.count_within_bounds(of_topics, after, through);
  prefix text := substr(of_topics, 3);
begin
  if not counted.is_partial then return counted.count; end if;
  return goethe.count_in_topics(
    goethe.selected_by(prefix, goethe.topics_with(prefix, null)), after, through);
end $$;

-- Counts up to 100,000 deliveries of a cursor by their states, and fetches none of their events.
-- Trims and deletions remove the start of a topic, so its row tells which events are gone. That is
-- looked up for the 1,000 topics with the oldest deliveries. A redacted event is a removed job, and
-- does not wait; the index `redacted_events` has those.
--
--   own         those that are no replays
--   begun       those that have an attempt or a delay
--   delayed     those that wait for a retry; the `postponed` ones among them have no attempt
--   waiting     those that are neither delayed nor running; `oldest_id` is the first of them
--
-- A bitmap scan visits each page once, however retries have scattered the rows. Call no function
-- with a query here, because the session would keep its plan without index scans.
create function goethe.count_deliveries(
  of_cursor bigint, now bigint,
  out total bigint, out own bigint, out begun bigint, out delayed bigint, out postponed bigint,
  out waiting bigint, out oldest_id bigint, out is_partial boolean
) language plpgsql stable set enable_indexscan = off with fixed plans as $$
begin
  with listed as materialized (
    select
      id,
      topic,
      is_replay,
      -- A postponed event may have no attempt.
      attempts > 0 as has_attempt,
      lease is null and due_at is not null as is_delayed,
      lease is not null and due_at > now and started_at is not null as is_running
    from goethe.deliveries
    where cursor = of_cursor
    limit 100001),
  -- An object whose keys are the ids of up to 10,000 redacted events.
  redacted as materialized (
    select coalesce(jsonb_object_agg(id, true), '{}') as ids
    from (
      select id
      from goethe.stored_events
      where goethe.marks_redaction(metadata)
        and id between (select min(id) from listed) and (select max(id) from listed)
      limit 10000) events),
  -- An object with the last id that each topic has lost. A deleted topic has lost them all.
  removed as materialized (
    select jsonb_object_agg(topic, coalesce(
      (select greatest(t.trimmed_id, t.first_id - 1)
       from goethe.topics t
       where t.topic = oldest.topic),
      last_id)) as ids
    from (
      select topic, max(id) as last_id
      from listed
      group by topic
      order by min(id)
      limit 1000) oldest)
  select
    count(*),
    count(*) filter (where not is_replay),
    count(*) filter (where has_attempt or is_delayed),
    count(*) filter (where is_delayed),
    count(*) filter (where is_delayed and not has_attempt),
    count(*) filter (where waits),
    min(id) filter (where waits),
    (select count(*) > 100000 from listed)
  into total, own, begun, delayed, postponed, waiting, oldest_id, is_partial
  from listed,
    lateral (
      select not (
        is_delayed
          or is_running
          or jsonb_exists((select ids from redacted), id::text)) as waits) state
  where id > coalesce(((select ids from removed)->>topic)::bigint, 0);
end $$;

-- As in a directory, a plain cursor has a query only if it holds events. A consumer's cursor has a
-- `team`.
create function goethe.query_of_cursor(c goethe.cursors) returns jsonb language sql immutable as $$
  select case when c.team is not null or c.hold or c.bounded_hold then c.query end
$$;

-- Counts the events that a cursor has not read and will get. `unread` is their number without
-- regard to a query. If it must search, it stops at 1,000.
create function goethe.count_unread(
  c goethe.cursors, unread bigint, mark bigint,
  out count bigint, out oldest_id bigint, out is_partial boolean
) language plpgsql stable as $$
declare
  query jsonb := goethe.query_of_cursor(c);
  search jsonb := goethe.search_in(c.topics, query);
  has_inherited boolean := exists (select from goethe.inherited where cursor = c.number);
  through bigint;
  redacted int;
begin
  if c.read_id >= mark or (query is null and not has_inherited and not goethe.is_several(c.topics))
  then
    -- A single topic without a query needs no search, because only its redacted events do not wait.
    redacted := (
      select count(*)
      from (
        select topic
        from goethe.redacted_between(c.read_id, mark)
        order by id
        limit 10000) e
      where e.topic = c.topics);
    count := greatest(unread - redacted, 0);
    oldest_id := (
      select min(id)
      from goethe.find(search, c.read_id, mark, redacted + 1) e
      where not goethe.is_redacted(e));
    is_partial := false;
    return;
  end if;
  -- This stops where an index has about 10,000 entries for an item of the query, to bound the work.
  through := goethe.reach_of(search, c.read_id, mark);
  select
    count(*) filter (where waits and number <= 1000),
    min(id) filter (where waits),
    count(*) > 1000 or through < mark
  into count, oldest_id, is_partial
  from (
    select
      id,
      row_number() over () as number,
      not goethe.is_redacted(e)
        and not (has_inherited and goethe.was_finished(c.number, topic, id)) as waits
    from goethe.find(search, c.read_id, through, 1001) e) events;
end $$;
