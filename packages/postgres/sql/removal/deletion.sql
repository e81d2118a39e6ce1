-- Deletes a topic, in steps of bounded size. Each step removes the oldest events, as a trim does.
-- The last step also removes the topic with its cursors, its producers and its retention. Until
-- then, the topic only looks trimmed, and it takes appends.
--
-- A plain deletion is an erasure from its start (erasure.sql), so another process finishes it if
-- its caller dies.
--
-- A deletion with conditions checks them in each step, under the locks that keep appends and new
-- holds out. It becomes an erasure only in its last step, when just the dead letters are left to
-- redact. So no other process removes an event or a scheduled event on its behalf.
--
-- `next_step` in trim.sql bounds a step. A pending event has committed, but has no id yet; see
-- pending.sql. Each row of `producers` has `at >= 0`, and that condition only chooses the index by
-- time.
--
-- An event prevents a scheduled event whose `unless` it matches. That condition could not find the
-- event later, so each step drops such scheduled events: `search_prevented` finds them before the
-- log's lock, and `drop_prevented` removes them under it. The table `waiting` has the scheduled
-- events. `with fixed plans` is a macro for planner settings; see log.sql.

-- Whether the log has anything of a topic: events, a retention, or scheduled events.
create function goethe.can_delete(of_topic text) returns boolean language plpgsql stable as $$
begin
  return exists (select from goethe.topics where topic = of_topic)
    or goethe.is_topic_pending(of_topic)
    or exists (select from goethe.early_retentions where topic = of_topic)
    or exists (select from goethe.waiting where topic = of_topic);
end $$;

create function goethe.has_events_after(of_topic text, after bigint) returns boolean
language sql stable as $$
  select (goethe.topic_end(of_topic, goethe.last_id())).id > after
    or goethe.is_topic_pending(of_topic)
$$;

-- Whether a topic has more results of producers up to a time than the last step of its deletion may
-- remove.
create function goethe.has_many_producers(of_topic text, through bigint) returns boolean
language plpgsql stable as $$
begin
  return exists (
    select
    from goethe.producers
    where topic = of_topic and at >= 0 and at <= through
    order by at
    offset 1000);
end $$;

-- Removes what is left of a topic after its events and its cursors. The caller holds the log's
-- lock.
create function goethe.drop_topic(of_topic text, now bigint) returns void language plpgsql as $$
begin
  -- Dead letters that follow the topic's retention get a mark, because that retention goes now.
  perform goethe.mark_following_letters(of_topic, of_topic || '/dead-letters');
  delete from goethe.topics
  where topic = of_topic;
  if found then perform goethe.note_deletion(of_topic, now); end if;
  delete from goethe.early_retentions
  where topic = of_topic;
  -- The primary key would lead to each row that the earlier steps have deleted.
  delete from goethe.producers
  where ctid = any (array(
    select ctid
    from goethe.producers
    where topic = of_topic and at >= 0
    order by at));
end $$;

-- One step of a plain deletion, in the stage 'events' of its erasure. { isCaller } tells whether
-- the step is the caller's own.
create function goethe.delete_events(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
declare
  erasure goethe.erasures := goethe.lock_erasure(request);
  is_caller boolean := request->>'isCaller';
  of_topic text := erasure.topics->>'topic';
  t goethe.topics;
  step record;
  prevented jsonb;
  end_id bigint;
  now bigint := goethe.now(request);
begin
  if erasure.name is null then return goethe.erasure_state(request->>'name'); end if;
  perform goethe.lock_cursors();
  perform goethe.lock_letters(of_topic);
  select * into t
  from goethe.topics
  where topic = of_topic;
  if is_caller then erasure.through_id := goethe.last_id(); end if;
  erasure.held_by := goethe.replay_holder(of_topic);
  if erasure.held_by is not null then
    -- While a consumer has replayed dead letters of the topic, no further event goes.
    erasure.through_id := least(erasure.through_id, t.trimmed_id);
  end if;
  step := goethe.next_step(t, erasure.through_id, erasure.through_id, null, null);
  -- Only such a step removes the topic itself.
  erasure.is_whole := step.is_last
    and erasure.held_by is null
    and (is_caller or not goethe.has_events_after(of_topic, erasure.through_id));
  if erasure.is_whole and goethe.has_many_producers(of_topic, erasure.began_at) then
    perform goethe.lock_log();
    perform goethe.forget_producers(of_topic, erasure.began_at + 1);
    return goethe.erasure_state(erasure.name);
  end if;
  if step.is_last then erasure.stage := 'content'; end if;
  prevented := goethe.search_prevented(t, step.end_id);
  -- Their backlogs may be long, so the cursors go before the log is locked.
  if erasure.is_whole then perform goethe.delete_cursors(of_topic); end if;
  perform goethe.lock_log();
  if is_caller and erasure.held_by is null then erasure.through_id := goethe.last_id(); end if;
  if erasure.is_whole and goethe.has_events_after(of_topic, erasure.through_id) then
    -- This brings the cursors back. The process repeats the step, which then keeps the topic.
    raise 'The topic has got an event during the last step of its deletion'
      using errcode = 'serialization_failure';
  end if;
  -- The topic's first event may have come only now.
  select * into t
  from goethe.topics
  where topic = of_topic;
  end_id := case when erasure.is_whole then erasure.through_id else step.end_id end;
  perform goethe.drop_prevented(t, end_id, coalesce(prevented, '{}') || '{"keepsRecurring":true}');
  perform goethe.remove_events(t, end_id, now);
  perform goethe.forget_trimmed_ids(of_topic);
  if erasure.is_whole then
    perform goethe.drop_topic(of_topic, now);
    if is_caller then perform goethe.delete_waiting(of_topic); end if;
  end if;
  update goethe.erasures
  set stage = erasure.stage,
    through_id = erasure.through_id,
    is_whole = erasure.is_whole,
    held_by = erasure.held_by
  where name = erasure.name;
  return goethe.erasure_state(erasure.name);
end $$;

-- The condition that an append or a schedule has broken, as { lastId } or { isScheduled }; null if
-- there is none.
create function goethe.conflict_of_events(request jsonb) returns jsonb language plpgsql stable as $$
declare
  of_topic text := request->>'topic';
  last_id bigint := (goethe.topic_end(of_topic, goethe.last_id())).id;
begin
  if last_id <> (request->>'lastId')::numeric then
    return jsonb_build_object('lastId', last_id::text);
  end if;
  if (request->'ifUnused')::boolean and exists (select from goethe.waiting where topic = of_topic)
  then
    return '{"isScheduled": true}';
  end if;
  return null;
end $$;

-- The consumer that keeps a topic, as { replayedTo } or { heldBy }; null if there is none. This may
-- scan the topic.
create function goethe.conflict_of_cursors(request jsonb) returns jsonb
language plpgsql stable as $$
declare
  of_topic text := request->>'topic';
  holder text := goethe.replay_holder(of_topic);
  last_id bigint;
begin
  if holder is not null then return jsonb_build_object('replayedTo', holder); end if;
  if not (request->'ifUnused')::boolean then return null; end if;
  last_id := (goethe.topic_end(of_topic, goethe.last_id())).id;
  -- A hold without bounds on the topic itself counts also if it keeps no event, because the
  -- deletion would remove it.
  holder := coalesce(
    (select c.consumer
     from goethe.holders_of(of_topic) c
     where c.topics = of_topic
     limit 1),
    (goethe.hold_up_to(of_topic, last_id, '{}')).consumer,
    (goethe.bounded_hold_up_to(
      of_topic, goethe.hold_bound_at(goethe.now(request)), last_id, '{}')).consumer,
    goethe.letter_holder(
      coalesce(request->>'letters', of_topic || '/dead-letters'),
      goethe.hold_bound_at(goethe.now(request))));
  return case when holder is not null then jsonb_build_object('heldBy', holder) end;
end $$;

-- The scheduled events that one step should remove; null if the last step can remove all of them.
create function goethe.excess_scheduled(of_topic text) returns tid[] language plpgsql stable as $$
declare
  count_max constant int := 1000;
  row_ids tid[] := array(
    select ctid
    from goethe.waiting
    where topic = of_topic
    order by topic, key
    limit count_max);
begin
  return case when cardinality(row_ids) = count_max then row_ids end;
end $$;

-- Takes the log's lock for a step of `delete_topic_if`, and checks what may have changed since the
-- log ended at `checked_id`. The last step deletes the cursors before that, because their backlogs
-- may be long. Returns the conflict if there is one, and has then changed nothing.
create function goethe.lock_for_deletion(request jsonb, checked_id bigint, is_last boolean)
returns jsonb language plpgsql as $$
declare
  conflict jsonb;
begin
  if is_last then perform goethe.delete_cursors(request->>'topic'); end if;
  perform goethe.lock_log();
  conflict := goethe.conflict_of_events(request);
  -- No cursor has changed, but a cursor over several topics may hold an event that has just
  -- arrived.
  if conflict is null and is_last and goethe.has_events_after(request->>'topic', checked_id) then
    conflict := goethe.conflict_of_cursors(request);
  end if;
  -- Only a rollback brings the cursors back.
  if conflict is not null then raise case_not_found; end if;
  return null;
exception when case_not_found then
  return conflict;
end $$;

-- A step of `delete_topic_if` before the last one. It removes the events up to `end_id`, but never
-- the topic's last event, so that a caller that dies leaves no empty topic. Producers and scheduled
-- events go only once the other events are gone.
create function goethe.shrink_topic(
  request jsonb, t goethe.topics, end_id bigint, ends_events boolean
) returns void language plpgsql as $$
declare
  of_topic text := request->>'topic';
  now bigint := goethe.now(request);
  row_ids tid[];
begin
  perform goethe.remove_events(
    t, least(end_id, (goethe.topic_end(of_topic, goethe.last_id())).id - 1), now);
  perform goethe.forget_trimmed_ids(of_topic);
  if not ends_events then return; end if;
  if goethe.has_many_producers(of_topic, now) then
    perform goethe.forget_producers(of_topic, now + 1);
  end if;
  if (request->'ifUnused')::boolean then return; end if;
  row_ids := goethe.excess_scheduled(of_topic);
  delete from goethe.waiting
  where ctid = any (row_ids);
  if found then perform goethe.note_change(); end if;
end $$;

-- One step of the deletion of { topic } with the conditions { lastId, ifUnused }. Answers null if
-- there is no such topic, { conflict } if a condition does not hold, and {} if more steps must
-- follow. The last step begins the erasure { name }, and answers { erasure } with its state.
create function goethe.delete_topic_if(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
declare
  of_topic text := request->>'topic';
  erased jsonb := jsonb_build_object('topic', of_topic);
  now bigint := goethe.now(request);
  t goethe.topics;
  checked_id bigint;
  conflict jsonb;
  step record;
  is_last boolean;
  prevented jsonb;
begin
  perform goethe.lock_cursors();
  perform goethe.lock_letters(of_topic);
  if not goethe.can_delete(of_topic) then
    perform goethe.clear_projection_messages(erased);
    return null;
  end if;
  checked_id := goethe.last_id();
  select * into t
  from goethe.topics
  where topic = of_topic;
  step := goethe.next_step(t, checked_id, checked_id, null, null);
  is_last := step.is_last
    and not goethe.has_many_producers(of_topic, now)
    and goethe.excess_scheduled(of_topic) is null;
  -- A pending event gets its id only under the log's lock.
  if not goethe.is_topic_pending(of_topic) then
    conflict := goethe.conflict_of_events(request);
  end if;
  conflict := coalesce(conflict, goethe.conflict_of_cursors(request));
  if conflict is null then
    prevented := goethe.search_prevented(t, step.end_id);
    conflict := goethe.lock_for_deletion(request, checked_id, is_last);
  end if;
  if conflict is not null then return jsonb_build_object('conflict', conflict); end if;

  -- The topic's first event may have come only now.
  select * into t
  from goethe.topics
  where topic = of_topic;
  perform goethe.drop_prevented(
    t, case when is_last then goethe.last_id() else step.end_id end, prevented);
  if not is_last then
    perform goethe.shrink_topic(request, t, coalesce(step.end_id, 0), step.is_last);
    return '{}';
  end if;
  perform goethe.remove_events(t, goethe.last_id(), now);
  perform goethe.drop_topic(of_topic, now);
  -- A transaction can schedule without the log's lock, and `ifUnused` must spare an event that it
  -- has just committed.
  if not (request->'ifUnused')::boolean then perform goethe.delete_waiting(of_topic); end if;
  -- The dead letters of the topic are left to redact.
  insert into goethe.erasures (name, topics, began_at, stage, through_id, is_whole)
  values (request->>'name', erased, now, 'content', goethe.last_id(), true);
  return jsonb_build_object('erasure', goethe.erasure_state(request->>'name'));
end $$;
