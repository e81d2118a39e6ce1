-- Finds where a trim would end, and changes nothing. It takes the steps of trim.sql on a copy of
-- the topic's row.
--
-- A row's `trimmed_…` columns describe the last removed event. `topic_bytes` is the sum of the
-- payloads of a topic up to an event. `topic_has_times` is true if a topic has events whose id does
-- not tell their time. `with fixed plans` is a macro for planner settings; see log.sql.

-- The row of a topic after a trim through an id. Only a limit of bytes needs `trimmed_bytes`.
create function goethe.as_trimmed(inout t goethe.topics, through bigint, counts_bytes boolean)
language plpgsql stable as $$
declare
  reached record;
begin
  if (through > t.trimmed_id) is not true then return; end if;
  reached := goethe.topic_end(t.topic, through);
  if counts_bytes and goethe.has_running_sizes(t) then
    t.trimmed_bytes := reached.bytes;
  elsif counts_bytes then
    select t.trimmed_bytes + coalesce(sum(octet_length(payload)), 0)
    into t.trimmed_bytes
    from goethe.stored_events
    where topic = any (array[t.topic]) and id > t.trimmed_id and id <= through;
  end if;
  t.trimmed_id := reached.id;
  t.trimmed_sequence := reached.sequence;
end $$;

-- Whether the `topic_bytes` of a topic's events tell their sizes. A redaction leaves them as they
-- are, and adds to `trimmed_bytes` instead.
create function goethe.has_running_sizes(t goethe.topics) returns boolean
language plpgsql stable as $$
begin
  return (
    select topic_bytes - octet_length(payload) = t.trimmed_bytes
    from goethe.stored_events
    where topic = any (array[t.topic]) and id > t.trimmed_id
    order by topic, id
    limit 1);
end $$;

-- An id up to which a request of `trim` surely reaches, so that a preview can skip those steps.
create function goethe.surely_reached(t goethe.topics, request jsonb) returns bigint
language plpgsql stable as $$
declare
  head record := goethe.topic_end(t.topic, goethe.last_id());
  kept_count bigint := request->'retention'->>'count';
  bytes_to_go bigint := head.bytes - (request->'retention'->>'bytes')::bigint;
  low bigint := greatest(t.trimmed_id, (request->>'throughId')::bigint);
  high bigint := head.id;
  middle bigint;
begin
  -- Core's limits.ts lets the time of an event be a minute ahead of its id.
  if (jsonb_exists(request, 'byTime') or jsonb_exists(request, 'retention'))
    and goethe.topic_has_times(t.topic)
  then
    low := greatest(t.trimmed_id, low - 61 * 1000000000::bigint);
  end if;
  if head.sequence - kept_count > t.trimmed_sequence then
    low := greatest(low, (goethe.event_at(t.topic, head.sequence - kept_count, head.id)).id);
  end if;
  if bytes_to_go > 0 and goethe.has_running_sizes(t) then
    while high - low > 1 loop
      middle := low + (high - low) / 2;
      if (goethe.topic_end(t.topic, middle)).bytes < bytes_to_go then
        low := middle;
      else
        high := middle;
      end if;
    end loop;
  end if;
  return least(low, head.id);
end $$;

-- The row of a topic after all steps of a request of `trim`, without regard to holds.
create function goethe.after_steps(inout t goethe.topics, request jsonb)
language plpgsql stable as $$
declare
  counts_bytes boolean := request->'retention'->>'bytes' is not null;
  end_id bigint := goethe.surely_reached(t, request);
begin
  while end_id is not null loop
    t := goethe.as_trimmed(t, end_id, counts_bytes);
    end_id := (goethe.requested_step(t, request)).end_id;
  end loop;
end $$;

-- Takes a request of `trim`. Answers the { throughId } at which that would end, who { heldBy } the
-- next event, and the { dueId } at which it would end if nothing delayed it. The events through
-- { dueTime } are due too. For dead letters, the originals up to { plannedId } count as gone.
-- Answers null if there is no such topic.
create function goethe.preview_trim(request jsonb) returns jsonb
language plpgsql stable with fixed plans as $$
declare
  t goethe.topics;
  wanted goethe.topics;
  bytes_id bigint;
  allowed record;
begin
  select * into t
  from goethe.topics
  where topic = request->>'topic';
  if not found then return null; end if;
  -- Dead letters that get the limits of their source follow it, and expire with their originals.
  -- `orphan_mark` is the retention that says so.
  if goethe.would_follow(t.topic, request->'retention') then
    t.retention := goethe.orphan_mark();
    request := request - '{retention, dueTime, keyBoundId}'::text[] || jsonb_build_object(
      'lettersOf', goethe.source_of_name(t.topic), 'letterBytes', request->'retention'->'bytes');
  end if;
  if jsonb_exists(request, 'lettersOf') then
    -- 2147483647 is the largest int, so the number of letters has no bound.
    wanted := goethe.as_trimmed(
      t, goethe.last_expired_letter(t, request, 2147483647, (request->>'plannedId')::bigint),
      false);
  else
    wanted := goethe.after_steps(t, request);
  end if;
  if request->'retention'->>'bytes' is not null then
    bytes_id := (goethe.after_steps(t, jsonb_build_object(
      'throughId', '0',
      'retention', jsonb_build_object('bytes', request->'retention'->'bytes')))).trimmed_id;
  end if;
  -- Holds and young idempotency keys may end the trim earlier.
  allowed := goethe.allowed_end(t, request, wanted.trimmed_id, bytes_id, '{}', goethe.now(request));
  if jsonb_exists(request, 'dueTime') then
    wanted := goethe.after_steps(
      wanted,
      request - 'retention' || jsonb_build_object('byTime', true, 'throughId', request->'dueTime'));
  end if;
  return jsonb_build_object(
    'throughId', allowed.end_id::text,
    'heldBy', allowed.held_by,
    'dueId', wanted.trimmed_id::text,
    'hasTimes', goethe.topic_has_times(t.topic));
end $$;
