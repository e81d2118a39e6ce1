-- Appends the scheduled events that are due. Any process does that, in steps under the log's lock.
-- A step stores events and deletes their rows in one transaction, so each event comes exactly once.
--
-- Only JavaScript knows cron patterns. So a step stops at a recurring event, and answers with the
-- recurring events that are due. The process sends a plan for each with its next step: the
-- `occurrence` for the metadata, and the next time as `nextMs`. A plan counts only while its event
-- is at the same position.
--
-- `w` is a row of `waiting`. Its position is its time `at_ms`, and then its `number`. Its condition
-- is the `search` of `unless` among the events `after` an id. `passed` lists the recurrences that
-- the process cannot compute, whose events it leaves to others.
--
-- An event is prevented if its condition finds an event, and the log then skips it. `due_floor` is
-- a time before which no event is due, so that searches pass no dead rows. `mark` shows the stored
-- events to readers, and `note_change` moves the point of the log's history.
--
-- `with fixed plans` stands for settings that give each statement one plan; see sql/README.md.

-- When the log may append the first event. One that was overdue in an import waits a moment,
-- because the next export may have it as appended, and could then not follow. A call of `appendDue`
-- has { isAsked }, and does not wait.
create function goethe.due_time(request jsonb, at_ms bigint, now_ms bigint) returns bigint
language plpgsql stable strict as $$
begin
  if at_ms > now_ms or jsonb_exists(request, 'isAsked') then return at_ms; end if;
  -- `pause` is the range of that moment, from the end of the last import on.
  return coalesce(
    (select upper(pause)
     from goethe.imports
     where pause @> now_ms and at_ms < lower(pause)),
    at_ms);
end $$;

-- How long it takes until the first event is due; zero or less if it is due, and null if none
-- waits.
create function goethe.due_in_ms(request jsonb) returns bigint
language plpgsql stable with fixed plans as $$
declare
  now_ms bigint := goethe.time_ms(request);
  floor_ms bigint := goethe.due_floor();
begin
  return goethe.due_time(
    request,
    (select w.at_ms
     from goethe.waiting w
     where w.at_ms >= floor_ms
     order by w.at_ms, w.number
     limit 1),
    now_ms) - now_ms;
end $$;

-- The name of an event's next occurrence, under which a request has its plan.
create function goethe.place_of(w goethe.waiting) returns text language sql immutable as $$
  select w.at_ms::text || ' ' || w.number::text
$$;

-- Appends scheduled events of one topic, without any check. The caller holds the lock, and sets a
-- mark afterwards. `keeps_time` changes nothing; see `keeps_times`.
create function goethe.store_waiting(
  events goethe.waiting[], now bigint, keeps_time boolean default false
) returns void language plpgsql as $$
begin
  if cardinality(events) = 0 then return; end if;
  -- An event is [type, tags, metadata, offset, length], as `store` takes it.
  perform goethe.store_now(
    (events[1]).topic,
    jsonb_agg(jsonb_build_array(
      e.type, array_to_string(e.tags, E'\t'), e.metadata, e.ends_at - e.length, e.length)),
    string_agg(e.payload, ''),
    now)
  from (
    select
      w.type,
      w.tags,
      w.metadata,
      w.payload,
      octet_length(w.payload) as length,
      sum(octet_length(w.payload)) over (rows unbounded preceding) as ends_at
    from unnest(events) w) e;
end $$;

-- Deletes the row of an event, or moves it to the next time of its plan. Returns the event as the
-- log appends it.
create function goethe.take_waiting(w goethe.waiting, plan jsonb) returns goethe.waiting
language plpgsql as $$
begin
  if plan->>'nextMs' is null then
    delete from goethe.waiting own
    where own.topic = w.topic and own.key = w.key;
  else
    update goethe.waiting own
    set at_ms = (plan->>'nextMs')::bigint
    where own.topic = w.topic and own.key = w.key;
    perform goethe.lower_due_floor((plan->>'nextMs')::bigint);
  end if;
  if plan is not null then
    -- This joins texts, because jsonb would reorder the members of the metadata.
    w.metadata := coalesce(left(nullif(w.metadata, '{}'), -1) || ',', '{')
      || '"occurrence":' || (plan->>'occurrence') || '}';
  end if;
  return w;
end $$;

-- The name of an event's condition in the result of `check_due`.
create function goethe.condition_of(w goethe.waiting) returns text language sql immutable as $$
  select w.after::text || w.search::text
$$;

-- Tells for the first conditions of due events whether an event up to `through` breaks them. A
-- condition may have to scan many events. That happens here, so only newer events are left for the
-- lock. It checks at most 100 conditions, for about 100 ms.
create function goethe.check_due(until_ms bigint, passed text[], count_max int, through bigint)
returns jsonb language plpgsql as $$
declare
  deadline timestamptz := clock_timestamp() + interval '100 milliseconds';
  w goethe.waiting;
  known jsonb := '{}';
  count int := 0;
begin
  for w in
    select *
    from (
      select *
      from goethe.waiting candidate
      where candidate.at_ms between goethe.due_floor() and until_ms
        and coalesce(candidate.recurrence <> all (passed), true)
      order by candidate.at_ms, candidate.number
      limit count_max) due
    where due.search is not null
  loop
    known := known || jsonb_build_object(
      goethe.condition_of(w), goethe.conflict(w.search, w.after, through) is not null);
    count := count + 1;
    exit when count = 100 or clock_timestamp() > deadline;
  end loop;
  return known;
end $$;

-- Takes due events in their order, up to the first one for which the request lacks something.
-- Returns their number.
create function goethe.take_due(request jsonb, until_ms bigint, passed text[]) returns int
language plpgsql as $$
declare
  count_max int := request->>'limit';
  bytes_left int := request->>'bytesMax';
  plans jsonb := request->'plans';
  known_id bigint := goethe.last_id();
  known jsonb := goethe.check_due(until_ms, passed, count_max, known_id);
  now bigint;
  w goethe.waiting;
  plan jsonb;
  is_prevented boolean;
  -- The events that were taken but not stored yet. They have one topic, and share an insert.
  run goethe.waiting[] := '{}';
  count int := 0;
begin
  perform goethe.lock_log();
  -- The clock may have gone back meanwhile, and no event may get an id before its time.
  now := goethe.now(request);
  until_ms := least(until_ms, now / 1000000);
  -- A locked row belongs to a transaction that replaces or removes it. All appends would wait with
  -- this step.
  for w in
    select *
    from goethe.waiting candidate
    where candidate.at_ms between goethe.due_floor() and until_ms
      and coalesce(candidate.recurrence <> all (passed), true)
    order by candidate.at_ms, candidate.number
    limit count_max
    for update skip locked
  loop
    plan := plans->goethe.place_of(w);
    exit when w.recurrence is not null and plan is null;
    -- This is null if `check_due` has not reached the condition.
    is_prevented := case
      when w.search is null then false
      else (known->goethe.condition_of(w))::boolean
    end;
    -- The next step checks this condition before the lock. The first event goes on, so that each
    -- step gets ahead.
    exit when is_prevented is null and count > 0;
    if w.search is not null or w.topic <> (run[1]).topic then
      -- A condition must see the events that this step has taken before.
      perform goethe.store_waiting(run, now);
      run := '{}';
    end if;
    if w.search is not null and is_prevented is not true then
      -- After a check before the lock, only the newer events are left to search.
      is_prevented := goethe.conflict(
        w.search,
        greatest(w.after, case when not is_prevented then known_id end),
        goethe.last_id()) is not null;
    end if;
    w := goethe.take_waiting(w, plan);
    if not is_prevented then run := array_append(run, w); end if;
    count := count + 1;
    bytes_left := bytes_left - goethe.size_of_waiting(w);
    exit when bytes_left <= 0;
  end loop;
  perform goethe.store_waiting(run, now);
  return count;
end $$;

-- One step. The request is { limit, bytesMax, plans, plannedMs, passed, notify, isAsked }. The
-- plans cover the time up to `plannedMs`, and `passed` lists the recurrences that this process
-- cannot compute.
--
-- Answers { count, nowMs, lastIdMs, nextMs, recurring }: the events that the step has taken, the
-- time in the log's last id, the time of the first event that the step has left, and the due events
-- that need a plan.
create function goethe.append_due(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
declare
  now_ms bigint := goethe.time_ms(request);
  passed text[] := array(select jsonb_array_elements_text(request->'passed'));
  count int := 0;
begin
  if goethe.due_in_ms(request) <= 0 then
    now_ms := goethe.time_ms(request);
    count := goethe.take_due(request, least(now_ms, (request->>'plannedMs')::bigint), passed);
  end if;
  if count > 0 then
    -- Each rise leaves a dead row too, so the floor rises only after 20 events or 200 ms.
    if count >= 20 or now_ms - goethe.due_floor() >= 200 then
      perform goethe.raise_due_floor(now_ms);
    end if;
    perform goethe.note_change();
    perform goethe.mark();
    if jsonb_exists(request, 'notify') then perform pg_notify(request->>'notify', ''); end if;
  end if;
  return jsonb_build_object(
    'count', count,
    'nowMs', now_ms,
    'lastIdMs', goethe.last_id() / 1000000,
    'nextMs', goethe.due_time(
      request,
      (select w.at_ms
       from goethe.waiting w
       where w.at_ms >= goethe.due_floor() and coalesce(w.recurrence <> all (passed), true)
       order by w.at_ms, w.number
       limit 1),
      now_ms),
    'recurring', array(
      select jsonb_build_object(
        'topic', topic,
        'key', key,
        'atMs', at_ms,
        'order', number,
        'recurrence', recurrence)
      from (
        select w.topic, w.key, w.at_ms, w.number, w.recurrence
        from goethe.waiting w
        where w.at_ms between goethe.due_floor() and now_ms
          and coalesce(w.recurrence <> all (passed), true)
        order by w.at_ms, w.number
        limit (request->>'limit')::int) due
      where recurrence is not null));
end $$;

-- Takes the event { topic, key } now, if { place } names its occurrence. A recurring one needs a
-- { plan }. Answers 'appended', 'skipped' or 'gone'.
create function goethe.run_waiting(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
declare
  known_id bigint := goethe.last_id();
  checked goethe.waiting;
  w goethe.waiting;
  is_prevented boolean := false;
begin
  -- As in `check_due`, the condition scans the stored events before the lock.
  select * into checked
  from goethe.waiting named
  where named.topic = request->>'topic' and named.key = request->>'key';
  if checked.search is not null then
    is_prevented := goethe.conflict(checked.search, checked.after, known_id) is not null;
  end if;

  perform goethe.lock_log();
  select * into w
  from goethe.waiting named
  where named.topic = request->>'topic' and named.key = request->>'key'
  for update;
  if not found or goethe.place_of(w) <> request->>'place' then return '"gone"'; end if;
  if goethe.condition_of(w) is distinct from goethe.condition_of(checked) then
    -- The event has got another condition meanwhile, so that scan does not count.
    is_prevented := false;
    known_id := 0;
  end if;
  if w.search is not null and not is_prevented then
    is_prevented := goethe.conflict(
      w.search, greatest(w.after, known_id), goethe.last_id()) is not null;
  end if;
  w := goethe.take_waiting(w, request->'plan');
  perform goethe.note_change();
  if is_prevented then return '"skipped"'; end if;
  perform goethe.store_waiting(array[w], goethe.now(request));
  perform goethe.mark();
  return '"appended"';
end $$;

-- Gives recurring events the earlier times that core's wrong-clock.ts has computed. Each of the
-- { moves } is [topic, key, place, time], and counts only while `place` still names its event's
-- occurrence.
create function goethe.move_recurring(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
declare
  given jsonb;
begin
  perform goethe.lock_log();
  perform goethe.note_change();
  for given in select jsonb_array_elements(request->'moves') loop
    -- A locked row belongs to a transaction that replaces or removes it.
    update goethe.waiting
    set at_ms = (given->>3)::bigint
    where ctid = (
      select ctid
      from goethe.waiting w
      where w.topic = given->>0 and w.key = given->>1 and goethe.place_of(w) = given->>2
      for update skip locked);
    if found then perform goethe.lower_due_floor((given->>3)::bigint); end if;
  end loop;
  return null;
end $$;
