-- Keeps track of redactions and deletions of topics. Both are called erasures, because they must
-- leave the content of their events in no table.
--
-- An erasure takes many transactions, so it is a row in `erasures` until it ends. Any process can
-- take the next step, and one does if the caller has died. Each step names the stage and the
-- position that it expects, and does nothing if another process was faster. The stages are:
--
-- 1. 'waiting': the process removes the scheduled events (scheduled.sql). One that is appended
--    meanwhile is then a stored event.
-- 2. 'events', only for a deletion: the steps remove the events, and then the topic (deletion.sql).
-- 3. 'content': the steps replace the content of matching events and of dead letters
--    (redaction.sql).
--
-- `end_erasure` then removes what consumers and projections have stored about these events
-- (erased-work.sql).
--
-- An erasure covers the events up to its `through_id`. Only the steps of its caller raise that id,
-- because a process that continues an erasure much later must not remove the events that were
-- appended in the meantime. If that has spared some events, the result is not `isWhole`, and a
-- caller that is still alive begins a second erasure.
--
-- `with fixed plans` is a macro for settings that make query plans independent of statistics; see
-- sql/README.md.

-- What each step answers: { stage, beganAt, throughId, afterId }, or else
-- { stage: 'done', count, isWhole, heldBy }.
create function goethe.erasure_state(of_name text) returns jsonb language plpgsql stable as $$
begin
  return coalesce(
    (select jsonb_build_object(
       'stage', stage,
       'beganAt', began_at::text,
       'throughId', through_id::text,
       'afterId', after_id::text)
     from goethe.erasures
     where name = of_name),
    -- `end_erasure` has left the result here.
    (select answer from goethe.calls where call = of_name),
    -- The log has forgotten the result.
    '{"stage": "done", "count": 0, "isWhole": false, "heldBy": null}');
end $$;

-- Locks the erasure { name }, if it is still at { stage } and { afterId }. Otherwise all fields are
-- null.
create function goethe.lock_erasure(request jsonb) returns goethe.erasures language plpgsql as $$
declare
  erasure goethe.erasures;
begin
  update goethe.erasures
  set stepped_at = clock_timestamp()
  where name = request->>'name'
    and stage = request->>'stage'
    and after_id = (request->>'afterId')::bigint
  returning * into erasure;
  return erasure;
end $$;

-- Begins the erasure { name, topics, options }; a deletion has no options. Answers null for the
-- deletion of a topic that does not exist, and a result with { heldBy } if a consumer has yet to
-- handle the topic's replayed dead letters.
create function goethe.begin_erasure(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
declare
  of_topic text := request->'topics'->>'topic';
  is_deletion boolean := not jsonb_exists(request, 'options');
  first_stage text := 'waiting';
  held_by text;
begin
  if is_deletion then
    if not goethe.can_delete(of_topic) then
      -- A projection may have reported an error after an earlier deletion.
      perform goethe.clear_projection_messages(request->'topics');
      return null;
    end if;
    held_by := goethe.replay_holder(of_topic);
    if held_by is not null then
      return jsonb_build_object('stage', 'done', 'count', 0, 'isWhole', false, 'heldBy', held_by);
    end if;
  end if;
  -- This fails during an import. A stored erasure would go on after that, although its call has
  -- failed.
  perform goethe.lock_log();
  if is_deletion and not exists (select from goethe.waiting where topic = of_topic) then
    first_stage := 'events';
  end if;
  insert into goethe.erasures (name, topics, options, began_at, stage, through_id)
  values (
    request->>'name', request->'topics', request->>'options', goethe.now(request), first_stage,
    goethe.last_id());
  return goethe.erasure_state(request->>'name');
end $$;

-- Ends the stage 'waiting'. { isCaller } tells whether the step is the caller's own.
create function goethe.pass_waiting(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
declare
  erasure goethe.erasures := goethe.lock_erasure(request);
  is_caller boolean := request->>'isCaller';
begin
  -- The lock waits for a transaction that has taken a scheduled event, and is about to append it.
  perform goethe.lock_log();
  update goethe.erasures
  set
    -- A deletion has no `options`.
    stage = case when options is null then 'events' else 'content' end,
    through_id = case when is_caller then goethe.last_id() else through_id end,
    is_whole = is_caller and options is not null
  where name = erasure.name;
  return goethe.erasure_state(request->>'name');
end $$;

-- The last step. It removes the copies that are no events: the hashes of tags by which consumers
-- order and limit their jobs, and the stored errors, which may quote an event. It comes last,
-- because no new error is stored about a redacted event. If there are many copies, it removes only
-- some, and the process repeats it.
create function goethe.end_erasure(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
declare
  count_max constant int := 1000;
  erasure goethe.erasures := goethe.lock_erasure(request);
begin
  if erasure.name is null then return goethe.erasure_state(request->>'name'); end if;
  -- Each of the three bounded steps returns early if it has more to do.
  if goethe.forget_many_errors(count_max) then return goethe.erasure_state(erasure.name); end if;
  perform goethe.lock_cursors();
  if not goethe.sweep_removals(count_max) then return goethe.erasure_state(erasure.name); end if;
  if not goethe.forget_gone_starts(erasure.topics, count_max) then
    return goethe.erasure_state(erasure.name);
  end if;
  perform goethe.forget_errors();
  perform goethe.clear_projection_messages(erasure.topics);
  -- The row must go, because its query may name a person.
  delete from goethe.erasures
  where name = erasure.name;
  insert into goethe.calls (call, answer)
  values (erasure.name, jsonb_build_object(
    'stage', 'done',
    'count', erasure.count,
    'isWhole', erasure.is_whole,
    'heldBy', erasure.held_by));
  return goethe.erasure_state(erasure.name);
end $$;

-- The erasures that have not ended, each as { name, topics, options, state }. With { idleMs }, only
-- those that have had no step for so long.
create function goethe.pending_erasures(request jsonb) returns jsonb language sql stable as $$
  select coalesce(
    jsonb_agg(
      jsonb_build_object(
        'name', name,
        'topics', topics,
        'options', options,
        'state', goethe.erasure_state(name)) order by began_at),
    '[]')
  from goethe.erasures
  where not jsonb_exists(request, 'idleMs')
    or abs(extract(epoch from now() - stepped_at)) * 1000 >= (request->>'idleMs')::int
$$;
