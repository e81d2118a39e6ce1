-- In a topic with events out of order, seeks, periods and histograms leave out what exceeds the
-- age of its retention; see age-floors.ts in core. Their requests ask for that with { floors },
-- which release 0.14 never sends.
--
-- A topic's floor is the first millisecond that does not exceed that age. `low` and `high` are sort
-- keys: a millisecond times 2^64, plus an id. `mark` is the last id that readers see. `with fixed
-- plans` is a macro for settings that make query plans independent of statistics; see
-- sql/README.md.

-- The millisecond from which floors count an age, or null if there are none. It leaves out a jump
-- of the clock that retention doubts. `floorOfAge` in core has the same two days.
create function goethe.floor_time(request jsonb) returns bigint language plpgsql stable as $$
declare
  day constant bigint := 86400 * 1000000000::bigint;
  step constant bigint := 60 * 1000000000::bigint;
  wall bigint := goethe.now(request);
  c goethe.retention_clock;
  now bigint;
  restored_at bigint;
  idle bigint;
begin
  select * into c from goethe.retention_clock;
  now := wall - coalesce((c.state->>'aheadNs')::bigint, 0);
  -- There are no floors while release 0.14 runs retention (null), nor for a day after the upgrade.
  -- A new log has 0. A time more than `step` ahead of the clock does not begin such a day.
  if c.upgraded_at is null
    or (c.upgraded_at > 0 and now - c.upgraded_at < day and c.upgraded_at - wall <= step)
  then
    return null;
  end if;
  -- For a day after a restore, the time between the last restored event and the restore does not
  -- count.
  restored_at := c.state->'restore'->>'at';
  idle := restored_at - (c.state->'restore'->>'lastId')::bigint;
  if idle > step and now - restored_at < day and restored_at - wall <= step then
    now := now - idle;
  end if;
  return now / 1000000;
end $$;

-- The first millisecond that a request finds in a topic; null if the topic has no floor.
create function goethe.floor_of(of_topic text, request jsonb) returns bigint
language plpgsql stable with fixed plans as $$
declare
  -- The start of the year 1.
  earliest_ms constant bigint := -62135596800000;
  age_ms bigint;
  ms bigint;
begin
  if not jsonb_exists(request, 'floors') then return null; end if;
  age_ms := (select retention->>'ageMs' from goethe.topics where topic = of_topic);
  if age_ms is null then return null; end if;
  if not goethe.topic_has_times(of_topic) then return null; end if;
  ms := goethe.floor_time(request) - age_ms + 1;
  return case when ms > earliest_ms then ms end;
end $$;

-- As `find_by_time`, without the events below the floors of their topics.
create function goethe.find_above_floors(
  search jsonb, low numeric, high numeric, mark bigint, count_max int, backwards boolean,
  request jsonb)
returns setof goethe.stored_events language plpgsql stable with fixed plans as $$
declare
  topics_max constant int := 16;
  step_max constant int := 4096;
  step int := count_max;
  topics text[];
  -- By their topics. A topic without a floor has the null of JSON.
  floors jsonb := '{}';
  has_none boolean := not jsonb_exists(request, 'floors');
  lowest bigint;
  e goethe.stored_events;
  passed int;
begin
  if not has_none then
    topics := case
      when search->>'topics' is null
        then goethe.topics_with(coalesce(search->>'prefix', ''), topics_max + 1)
      else array(select jsonb_array_elements_text(search->'topics')) end;
  end if;
  -- With a few topics, the search begins at their lowest floor.
  if cardinality(topics) between 1 and topics_max then
    select jsonb_object_agg(topic, ms), count(ms) = 0,
      case when count(ms) = count(*) then min(ms) end
    into floors, has_none, lowest
    from unnest(topics) topic, goethe.floor_of(topic, request) ms;
    -- The factor is 2^64, which turns a millisecond into a sort key.
    low := greatest(low, lowest * 18446744073709551616);
  end if;
  if has_none or cardinality(topics) = 1 then
    return query select * from goethe.find_by_time(search, low, high, mark, count_max, backwards);
    return;
  end if;
  loop
    passed := 0;
    for e in select * from goethe.find_by_time(search, low, high, mark, step, backwards) loop
      passed := passed + 1;
      if not jsonb_exists(floors, e.topic) then
        floors := floors || jsonb_build_object(e.topic, goethe.floor_of(e.topic, request));
      end if;
      continue when goethe.ms_of(e.id, e.tags) < (floors->>e.topic)::bigint;
      return next e;
      count_max := count_max - 1;
      if count_max = 0 then return; end if;
    end loop;
    exit when passed < step or passed = 0;
    if backwards then
      high := goethe.place_of(e.id, e.tags);
    else
      low := goethe.place_of(e.id, e.tags) + 1;
    end if;
    step := least(4 * step, step_max);
    -- Each new topic copies this object, so it must stay small.
    floors := '{}';
  end loop;
end $$;

-- Negative results of histograms.sql for the events that the { prefix } of a request has below
-- their floors; null if there are none.
create function goethe.count_below_floors(request jsonb) returns jsonb
language plpgsql stable as $$
declare
  prefix text := request->>'prefix';
  after bigint := request->>'after';
  through bigint := request->>'through';
begin
  if not jsonb_exists(request, 'floors') then return null; end if;
  if not goethe.has_times(jsonb_build_object('prefix', prefix)) then return null; end if;
  return (
    select jsonb_agg(jsonb_build_array(part->0, -(part->>1)::bigint, -(part->>2)::bigint))
    from (
        select topic, goethe.time_of_ms(ms) as at
        from goethe.topics, goethe.floor_of(topic, request) ms
        where retention is not null and topic >= prefix and topic < goethe.prefix_end(prefix)
          and goethe.prefix_selects(prefix, topic, false)
          and goethe.time_of_ms(ms) > after
        offset 0) floors,
      jsonb_array_elements(goethe.count_all_by_interval((request - 'prefix')
        || jsonb_build_object('topic', topic, 'through', least(at - 1, through)))) part);
end $$;
