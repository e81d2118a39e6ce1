-- Counts events and bytes by time, exactly.
--
-- Each event has its sequence and the bytes of its topic so far. So the first and the last event of
-- a bucket give its numbers, however many lie between them. If buckets have only a few events, a
-- count of their rows is cheaper.
--
-- A result is [number of an interval of the index, events, bytes]. It may stand for the rest of its
-- bucket too, and the process adds up the results of each bucket.
--
-- A range has the ids above `after`, up to and including `through`. An id is a time in UNIX
-- nanoseconds. `topic = any (array[…])` keeps the planner on the index of topics.
--
-- `with fixed plans` is a macro for settings that give each statement one plan; see sql/README.md.

-- The last nanosecond of the bucket that has this one, for the { bucketNs, originNs } or the
-- { calendarUnit } of a request.
create function goethe.end_of_bucket(ns numeric, request jsonb) returns numeric
language plpgsql stable as $$
declare
  unit text := request->>'calendarUnit';
  width numeric := request->>'bucketNs';
  origin numeric := request->>'originNs';
begin
  if unit is null then
    -- The second `mod` keeps the remainder positive for a time before the origin.
    return ns + width - mod(mod(ns - origin, width) + width, width) - 1;
  end if;
  return 1e9 * extract(
    epoch from date_trunc(unit, to_timestamp(floor(ns * 1e-9)) at time zone 'UTC')
      + ('1 ' || unit)::interval) - 1;
end $$;

-- The last id of the bucket with this id.
create function goethe.bucket_end(id bigint, request jsonb) returns numeric
language sql stable as $$
  select goethe.end_of_bucket(id, request)
$$;

-- How many `events` a topic has in a range. `ends` is how many rows cost as much as a look at the
-- ends of each of its buckets.
create function goethe.costs_of_buckets(
  of_topic text, after bigint, through bigint, request jsonb,
  out events bigint, out ends bigint
) language plpgsql stable as $$
declare
  first_event record;
  last_event record;
  width bigint := request->>'bucketNs';
begin
  events := 0;
  ends := 0;
  select id, sequence
  into first_event
  from goethe.stored_events
  where topic = any (array[of_topic]) and id > after and id <= through
  order by topic, id
  limit 1;
  if not found then return; end if;
  last_event := goethe.topic_end(of_topic, through);
  events := last_event.sequence - first_event.sequence + 1;
  -- The two ends of one bucket cost about as much as 16 rows.
  ends := 16 * ((last_event.id - first_event.id) / width + 1);
end $$;

-- Whether a redaction has taken bytes from an event of the topic behind its first one.
-- `topic_bytes` still counts those.
create function goethe.has_redacted_bytes(of_topic text) returns boolean
language plpgsql stable as $$
begin
  -- `trimmed_bytes` has all that trims and redactions have removed. Without such a redaction, that
  -- is exactly what came before the first event.
  return (select trimmed_bytes from goethe.topics where topic = of_topic) <> (
    select topic_bytes - octet_length(payload)
    from goethe.stored_events
    where topic = any (array[of_topic])
    order by topic, id
    limit 1);
end $$;

-- The redacted events of all topics in a range. The condition is that of the index
-- `redacted_events`.
create function goethe.redacted_between(after bigint, through bigint)
returns setof goethe.stored_events language sql stable as $$
  select *
  from goethe.stored_events
  where goethe.marks_redaction(metadata) and id > after and id <= through
$$;

-- The results for one topic. It counts the rows or looks at the ends of the buckets, whichever is
-- cheaper. Both ways must give the same sums; src/read/search.int.test.ts compares them with a
-- plain count.
create function goethe.count_topic_by_interval(
  of_topic text, after bigint, through bigint, request jsonb
) returns table (number bigint, count bigint, bytes bigint)
language plpgsql stable with fixed plans as $$
declare
  interval_ns bigint := request->>'intervalNs';
  costs record := goethe.costs_of_buckets(of_topic, after, through, request);
  has_redactions boolean;
  first_event record;
  last_event record;
begin
  if costs.events = 0 then return; end if;
  has_redactions := costs.events > costs.ends and goethe.has_redacted_bytes(of_topic);
  if has_redactions then
    -- A look at the ends must also visit each redacted event.
    costs.ends := costs.ends + (
      select count(*)
      from (
        select
        from goethe.redacted_between(after, through)
        order by id
        limit costs.events) redacted);
  end if;
  if costs.events <= costs.ends then
    return query
      select id / interval_ns, count(*), sum(size)
      from (
        select id, octet_length(payload) as size
        from goethe.stored_events
        where topic = any (array[of_topic]) and id > after and id <= through
        order by topic, id
        offset 0) events
      group by 1;
    return;
  end if;
  -- Each pass covers the next bucket that has an event.
  loop
    select id, sequence, topic_bytes - octet_length(payload) as bytes
    into first_event
    from goethe.stored_events
    where topic = any (array[of_topic]) and id > after and id <= through
    order by topic, id
    limit 1;
    exit when not found;
    after := least(goethe.bucket_end(first_event.id, request), through);
    last_event := goethe.topic_end(of_topic, after);
    number := first_event.id / interval_ns;
    count := last_event.sequence - first_event.sequence + 1;
    bytes := last_event.bytes - first_event.bytes;
    if has_redactions then
      -- A redacted event has lost the difference between its share of `topic_bytes` and its
      -- payload. `|| ''` keeps the planner on the index of redacted events.
      bytes := bytes - (
        select coalesce(
          sum(
            e.topic_bytes - (goethe.topic_end(of_topic, e.id - 1)).bytes - octet_length(e.payload)),
          0)
        from goethe.redacted_between(first_event.id, last_event.id) e
        where e.topic || '' = of_topic);
    end if;
    return next;
  end loop;
end $$;

-- The topics of a prefix, if it is cheaper to count each of them than the rows of the whole range.
-- Otherwise null.
create function goethe.topics_to_count(prefix text, after bigint, through bigint, request jsonb)
returns text[] language plpgsql stable with fixed plans as $$
declare
  -- Both are in rows of a scan of the range, which reads its pages in order.
  topic_cost constant int := 64;
  row_cost constant int := 4;
  bound int := 1024;
  topics text[];
  cost bigint;
begin
  -- Neither cost is known beforehand, so both ways get a growing budget of `bound` rows.
  while bound < 2 ^ 30 loop
    -- A scan is cheap enough if the range has fewer rows than that.
    perform
    from goethe.entries('log', '', after, through, bound, false)
    offset bound - 1;
    if not found then return null; end if;
    if cost is null then
      topics := goethe.topics_with(prefix, bound / topic_cost + 1);
      if cardinality(topics) <= bound / topic_cost then
        topics := goethe.selected_by(prefix, topics);
        cost := row_cost * (
          select coalesce(sum(least(events, ends)), 0)
          from unnest(topics) topic, goethe.costs_of_buckets(topic, after, through, request));
      end if;
    end if;
    if cost <= bound then return topics; end if;
    bound := 4 * bound;
  end loop;
  return null;
end $$;

-- The results for { topic or prefix, after, through, intervalNs }, in the order of time. With
-- { byTime }, an event that is out of order counts at its own time. Before 1970, { earlyAfter } and
-- { earlyThrough } replace the bounds, because version 7 of the schema would fail on those times.
-- With { floors }, a topic with events out of order counts none below its floor: the time before
-- which they exceed the age of its retention; see age-floors.sql.
create function goethe.count_by_interval(request jsonb) returns jsonb
language plpgsql stable set jit = off set plan_cache_mode = force_custom_plan as $$
declare
  interval_ns bigint := request->>'intervalNs';
  parts jsonb;
  expired jsonb;
begin
  -- A process that knows only an earlier schema takes each time before 1970 for the start of 1970.
  if not goethe.knows_enough(request, 8) and (request->>'after')::bigint < 0 then
    perform goethe.refuse_early_times(case
      when jsonb_exists(request, 'topic') then jsonb_build_object('topics', array[request->'topic'])
      else '{}' end);
  end if;
  request := request || jsonb_strip_nulls(
    jsonb_build_object('after', request->'earlyAfter', 'through', request->'earlyThrough'));
  if jsonb_exists(request, 'topic') then
    request := request || jsonb_build_object('after', greatest((request->>'after')::bigint,
      goethe.time_of_ms(goethe.floor_of(request->>'topic', request)) - 1));
  else
    expired := goethe.count_below_floors(request);
  end if;
  parts := goethe.count_all_by_interval(request);
  if expired is null then return parts; end if;
  -- A result may stand for its whole bucket, so the expired events are subtracted from that.
  return (
    select coalesce(jsonb_agg(jsonb_build_array(number, count, bytes) order by number), '[]')
    from (
      select
        min((part->>0)::bigint) as number,
        sum((part->>1)::bigint) as count,
        sum((part->>2)::bigint) as bytes
      from jsonb_array_elements(parts || expired) part
      group by goethe.end_of_bucket((part->>0)::numeric * interval_ns, request)) buckets
    where count > 0);
end $$;

-- The results for that request, with the expired events.
create function goethe.count_all_by_interval(request jsonb) returns jsonb
language plpgsql stable set jit = off set plan_cache_mode = force_custom_plan as $$
declare
  prefix text := request->>'prefix';
  after bigint := request->>'after';
  through bigint := least((request->>'through')::bigint, goethe.last_mark());
  interval_ns bigint := request->>'intervalNs';
  topics text[] := array[request->>'topic'];
  search jsonb := jsonb_build_object(
    'prefix', prefix, 'topics', case when prefix is null then topics end, 'skips_letters', true);
begin
  if jsonb_exists(request, 'byTime') and goethe.has_times(search) then
    -- time-totals.sql corrects the counts by id.
    return goethe.count_by_time(request, search);
  end if;
  if prefix is not null then
    topics := goethe.topics_to_count(prefix, after, through, request);
  end if;
  if topics is not null then
    return (
      select coalesce(jsonb_agg(jsonb_build_array(number, count, bytes) order by number), '[]')
      from (
        select number, sum(count) as count, sum(bytes) as bytes
        from unnest(topics) topic, goethe.count_topic_by_interval(topic, after, through, request)
        group by 1) intervals);
  end if;
  -- The prefix has too many topics, so this scans the range.
  return (
    select coalesce(jsonb_agg(jsonb_build_array(number, count, bytes) order by number), '[]')
    from (
      select e.id / interval_ns as number, count(*), sum(octet_length(e.payload)) as bytes
      from goethe.stored_events e
      where e.id > after
        and e.id <= through
        and (prefix = '' or (e.topic >= prefix and e.topic < goethe.prefix_end(prefix)))
        and goethe.prefix_selects(prefix, e.topic, false)
      group by 1) intervals);
end $$;
