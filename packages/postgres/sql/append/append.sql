-- Appends: their conditions, their idempotency keys and their producers.
--
-- A process sends all its queued appends in one call. The procedure `append` commits twice. The
-- first commit stores the events under the lock, and does not wait for the disk. The second one
-- sets a mark, without the lock, and waits. So processes that cannot batch still share their
-- flushes.

-- The first event that prevents an append, as [id, topic, type].
create function goethe.conflict(search jsonb, after bigint, through bigint)
returns jsonb language plpgsql stable as $$
begin
  -- Most conditions have a tag without any newer event. One look into its index is much cheaper
  -- than a search.
  if search->'tags' is not null then
    perform
    from goethe.tags t
    where t.tag = search->'tags'->>0 and t.id > after
    order by t.id
    limit 1;
    if not found then return null; end if;
  end if;
  return (
    select jsonb_build_array(id::text, topic, type)
    from goethe.find(search, after, through, 1));
end $$;

-- If the idempotency key of an append was used, returns the last event of that use for each part,
-- as [id, sequence, tags, whether it has the part's digest]. This answer goes into `calls`, so it
-- has no tag that a redaction removes.
create function goethe.used_keys(parts goethe.part[])
returns jsonb language plpgsql stable as $$
declare
  p goethe.part;
  use jsonb;
  uses jsonb[] := '{}';
  is_used boolean := false;
begin
  foreach p in array parts loop
    use := (
      select jsonb_build_array(
        e.id::text,
        e.sequence,
        -- The hidden tags of a key sort before chr(3), with which the tag of a digest begins.
        array(select tag from unnest(e.tags) tag where tag < chr(3)),
        (select tag = p.digest from unnest(e.tags) tag where starts_with(tag, chr(3))))
      from goethe.stored_events e
      where e.id = (
        select t.id
        from goethe.tags t
        where t.tag = p.key
        order by t.id
        limit 1));
    uses := uses || use;
    is_used := is_used or use is not null;
  end loop;
  return case when is_used then jsonb_build_object('keys', uses) end;
end $$;

-- Checks that each part has its producer's next sequence. If one does not, it returns two things
-- for each part: the producer's last sequence, and the stored result for the part's sequence. The
-- process then tells a repetition from an error.
create function goethe.used_sequences(parts goethe.part[])
returns jsonb language plpgsql stable as $$
declare
  p goethe.part;
  last bigint;
  lasts bigint[] := '{}';
  is_new boolean := true;
begin
  foreach p in array parts loop
    last := (
      select r.sequence
      from goethe.producers r
      where r.topic = p.topic and r.producer = p.producer
      order by r.sequence desc
      limit 1);
    lasts := lasts || last;
    -- `follows` is the sequence of the same producer in an earlier part. A new producer may begin
    -- with any sequence.
    is_new := is_new and coalesce(p.producer_sequence = coalesce(p.follows, last) + 1, true);
  end loop;
  if is_new then return null; end if;
  return (
    select jsonb_build_object('producers', jsonb_agg(
      jsonb_build_array(lasts[n], (
        select jsonb_build_array(r.first_id::text, r.first_sequence, r.count)
        from goethe.producers r
        where r.topic = (parts[n]).topic
          and r.producer = (parts[n]).producer
          and r.sequence = (parts[n]).producer_sequence))
      order by n))
    from generate_subscripts(parts, 1) n);
end $$;

-- The outcome of an append that stores nothing, or null if it may go ahead. `known` has the
-- conflict of each part among the events up to `known_id`. An outcome counts its `part` from 0.
create function goethe.refusal(
  parts goethe.part[], known jsonb[], known_id bigint, last_id bigint, now bigint, time_max bigint)
returns jsonb language plpgsql stable as $$
declare
  p goethe.part;
  head record;
  outcome jsonb;
begin
  for n in 1 .. cardinality(parts) loop
    p := parts[n];
    if p.time > time_max then return jsonb_build_object('part', n - 1, 'now', now::text); end if;
    if p.key is not null and outcome is null then
      -- The JSON value 'null' notes that the keys have been looked up, and are unused.
      outcome := coalesce(goethe.used_keys(parts), 'null');
    end if;
  end loop;
  if p.producer is not null then outcome := goethe.used_sequences(parts); end if;
  if outcome <> 'null' then return outcome; end if;

  -- These are the three forms of `expect`.
  for n in 1 .. cardinality(parts) loop
    p := parts[n];
    continue when p.last_sequence is null and p.last_id is null and p.must_exist is null;
    head := goethe.topic_end(p.topic, last_id);
    if p.last_sequence <> head.sequence
      or p.last_id <> head.id
      or (head.sequence = 0 and (p.must_exist or p.last_id is not null))
    then
      return jsonb_build_object(
        'part', n - 1, 'end', jsonb_build_array(head.id::text, head.sequence));
    end if;
  end loop;

  for n in 1 .. cardinality(parts) loop
    p := parts[n];
    continue when p.unless is null;
    -- With `must_outlast`, a deletion of the topic since `after` is a conflict too.
    if p.must_outlast then
      perform
      from goethe.removals r
      where r.topic = p.topic
        and r.deleted_at_id >= p.after
        and (select t.first_id from goethe.topics t where t.topic = p.topic) > p.after;
      if found then return jsonb_build_object('part', n - 1, 'deleted', true); end if;
    end if;
    outcome := known[n];
    if outcome is null and last_id > known_id then
      outcome := goethe.conflict(p.unless, greatest(p.after, known_id), last_id);
    end if;
    if outcome is not null then
      return jsonb_build_object('part', n - 1, 'conflict', outcome);
    end if;
  end loop;
  return null;
end $$;

-- Checks and stores the appends of a call in their order, and returns an outcome for each. A
-- refused append does not fail the others. The caller sets a mark afterwards.
--
-- The request is { parts, counts, aheadMsMax }: the parts of all appends, and how many of them each
-- append has. A stored append has the outcome { stored }, with a range for each of its parts:
-- [first id, first sequence, count].
create function goethe.write(this_call text, request jsonb, payloads bytea)
returns jsonb language plpgsql with fixed plans as $$
declare
  parts goethe.part[] := array(
    select x
    from jsonb_populate_recordset(null::goethe.part, request->'parts') x);
  counts jsonb := request->'counts';
  p goethe.part;
  known jsonb[] := array_fill(null::jsonb, array[cardinality(parts)]);
  known_id bigint;
  now bigint;
  last_id bigint;
  first_part int;
  last_part int := 0;
  event_count int;
  first_id bigint;
  first_sequence bigint;
  last_topic text;
  head record;
  ranges jsonb[];
  outcome jsonb;
  outcomes jsonb[] := '{}';
  has_changes boolean := false;
begin
  -- A condition may have to scan many events. That happens here, so only newer events are checked
  -- under the lock.
  for n in 1 .. cardinality(parts) loop
    p := parts[n];
    continue when p.unless is null;
    known_id := coalesce(known_id, goethe.last_id());
    known[n] := goethe.conflict(p.unless, p.after, known_id);
  end loop;

  perform goethe.lock_log();
  -- A process repeats a call whose answer it has lost.
  select c.answer into outcome
  from goethe.calls c
  where c.call = this_call;
  if found then return outcome; end if;
  now := goethe.now(request);
  last_id := goethe.last_id();

  for append in 0 .. jsonb_array_length(counts) - 1 loop
    first_part := last_part + 1;
    last_part := last_part + (counts->append)::int;
    outcome := goethe.refusal(
      parts[first_part:last_part], known[first_part:last_part], known_id, last_id,
      now, now + (request->>'aheadMsMax')::bigint * 1000000); -- Times are in nanoseconds.
    if outcome is not null then
      outcomes := outcomes || outcome;
      continue;
    end if;
    ranges := '{}';
    for n in first_part .. last_part loop
      p := parts[n];
      event_count := jsonb_array_length(p.events);
      if event_count = 0 then
        first_id := 0;
        first_sequence := 0;
      else
        first_id := greatest(last_id + 1, coalesce(p.time, now));
        -- The appends of a call often go to one topic, and under the lock only this loop moves
        -- its end.
        if p.topic is distinct from last_topic then
          head := goethe.topic_end(p.topic, first_id);
        end if;
        first_sequence := head.sequence + 1;
        head.bytes := goethe.store_after(
          head.sequence, head.bytes, p.topic, first_id, p.events, payloads, p.shift);
        head.sequence := head.sequence + event_count;
        last_topic := p.topic;
        last_id := first_id + event_count - 1;
      end if;
      if p.producer is not null then
        -- No repetition can ask for the producer's results in this range any more.
        delete from goethe.producers r
        where r.topic = p.topic
          and r.producer = p.producer
          and r.sequence between p.forget_from and p.forget_through;
        insert into goethe.producers
        values (
          p.topic, p.producer, p.producer_sequence, first_id, first_sequence, event_count, now);
      end if;
      -- `changes` has what the part schedules and unschedules.
      if p.changes is not null then
        perform goethe.change_waiting(p.changes, payloads, p.shift, now);
        has_changes := true;
      end if;
      ranges := ranges || jsonb_build_array(first_id::text, first_sequence, event_count);
    end loop;
    outcomes := outcomes || jsonb_build_object('stored', ranges);
  end loop;

  if has_changes then perform goethe.note_change(); end if;
  outcome := to_jsonb(outcomes);
  insert into goethe.calls
  values (this_call, outcome);
  return outcome;
end $$;

-- The log's own append, in one round trip. Answers { outcomes, isUntidy }, and `dueInMs` if the
-- request { schedules }.
create procedure goethe.append(
  this_call text, request jsonb, payloads bytea, inout answer text default null)
language plpgsql as $$
declare
  l record;
  outcomes jsonb;
begin
  commit;
  set transaction isolation level read committed;
  set local synchronous_commit = off;
  -- One query usually does the work of both `admit` and `is_untidy`.
  select id, oldest_version, tidied_at into l
  from goethe.log;
  if goethe.knows_enough(request, l.oldest_version) is not true
    or l.id::text <> request->>'openedLog'
  then
    perform goethe.admit(request);
  end if;
  outcomes := goethe.write(this_call, request, payloads);
  commit;

  set transaction isolation level read committed;
  begin
    perform goethe.commit_durably();
    perform goethe.mark();
    answer := jsonb_build_object(
      'outcomes', outcomes,
      'isUntidy', goethe.is_long_ago(l.tidied_at) is true,
      'dueInMs', case when jsonb_exists(request, 'schedules') then goethe.due_in_ms(request) end);
  exception when others then
    -- The events are stored, so the process must not take this error for a refusal.
    raise 'The events were stored, but not marked: %', sqlerrm using errcode = 'GT003';
  end;
  commit;
end $$;
