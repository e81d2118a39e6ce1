-- The daily redaction of the expired events that no trim can reach. expired-events.ts in core has
-- its rules, and the process applies them.
--
-- It has no row in `erasures`. Each topic stores its progress in `expiry`, and each run of
-- retention continues until one has come through all topics on that day. Two processes may do the
-- same work: a step skips an event that has changed, and each stored progress stays true.
--
-- An event is out of order if its id does not tell its time, and `has_times` looks for such events.
-- `last_mark` is the last id that readers see.
--
-- `with fixed plans` stands for settings that give each statement one plan; see sql/README.md.

-- Notes that a process has come through all topics at the time { expiredAt }.
create function goethe.end_expiry(request jsonb) returns jsonb language plpgsql as $$
begin
  update goethe.retention_clock
  set expired_at = (request->>'expiredAt')::bigint
  where true;
  return 'true';
end $$;

-- The topics that have events out of order, and any that exceeds its age at the time { expiredAt }.
-- Each is { topic, ageMs, progress }. If there are none, this ends the day's work.
create function goethe.expiring_topics(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
declare
  now_ms bigint := (request->>'expiredAt')::bigint / 1000000;
  -- The start of the year 1.
  earliest_ms constant bigint := -62135596800000;
  mark bigint := goethe.last_mark();
  t goethe.topics;
  before_ms bigint;
  topics jsonb[] := '{}';
begin
  -- A standby gets the redactions of its source, and its own would keep the next backup out.
  if exists (select from goethe.imports where stage <> 'complete' or through_id = goethe.last_id())
  then
    return '[]';
  end if;
  if goethe.has_times('{}') then
    for t in select * from goethe.topics where retention is not null loop
      before_ms := now_ms - (t.retention->>'ageMs')::bigint + 1;
      continue when (before_ms > earliest_ms) is not true;
      -- A topic `is_following` if it has dead letters that expire only with their original events.
      continue when not goethe.topic_has_times(t.topic) or goethe.is_following(t);
      -- A sort key by time is the millisecond times 2^64, plus the id. This looks backwards for one
      -- event.
      perform
      from goethe.find_by_time(jsonb_build_object('topics', array[t.topic]),
        earliest_ms * 18446744073709551616, before_ms * 18446744073709551616, mark, 1, true);
      continue when not found;
      topics := topics || jsonb_build_object(
        'topic', t.topic, 'ageMs', t.retention->'ageMs', 'progress', t.expiry);
    end loop;
  end if;
  if topics = '{}' then perform goethe.end_expiry(request); end if;
  return to_jsonb(topics);
end $$;

-- The highest id up to { throughId } that every cursor and consumer of a { topic } has passed. It
-- is 0 if the topic has another age than { ageMs }.
create function goethe.passed_id(request jsonb) returns jsonb
language plpgsql stable with fixed plans as $$
declare
  of_topic text := request->>'topic';
  through bigint := least((request->>'throughId')::bigint, goethe.last_mark());
  c goethe.cursors;
begin
  if goethe.retention_of(of_topic)->'ageMs' is distinct from request->'ageMs' then
    return '"0"';
  end if;
  through := least(through, (goethe.first_replay(of_topic)).id - 1);
  for c in select * from goethe.readers_of(of_topic) loop
    through := least(through, goethe.first_held(c, of_topic, 0, through, '{}') - 1);
  end loop;
  return to_jsonb(through::text);
end $$;

-- Stores the redacted { events } of a { topic }, which are those of `redact_events`. Like a trim,
-- it drops the scheduled events that they prevent, which are those whose `unless` finds one of
-- them.
create function goethe.expire_events(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
declare
  of_topic text := request->>'topic';
  ids bigint[] := array(select (e->>0)::bigint from jsonb_array_elements(request->'events') e);
  prevented jsonb;
  redacted text[];
begin
  if goethe.has_conditions() then
    select jsonb_agg(one)
    into prevented
    from unnest(ids) id, jsonb_array_elements(goethe.find_prevented(of_topic, id - 1, id)) one;
  end if;
  perform goethe.lock_cursors();
  perform goethe.lock_log();
  if prevented is not null then
    perform goethe.drop_prevented(t, 0, jsonb_build_object('events', prevented))
    from goethe.topics t
    where t.topic = of_topic;
  end if;
  redacted := goethe.redact_listed(request->'events', goethe.now(request));
  return to_jsonb(cardinality(redacted));
end $$;

-- Stores the { progress } of a { topic }. Each change of a topic's row takes the log's lock first.
create function goethe.store_expiry(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
declare
  progress jsonb := request->'progress';
begin
  perform goethe.lock_log();
  update goethe.topics
  set expiry = jsonb_build_object(
    'ageMs', progress->'ageMs',
    'beforeMs', progress->'beforeMs',
    'throughId', progress->'throughId',
    'doneAt', progress->'doneAt')
  where topic = request->>'topic';
  return 'true';
end $$;
