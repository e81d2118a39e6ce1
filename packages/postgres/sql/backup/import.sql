-- Imports an export. The process decodes its frames, and sends them in steps, each of which is one
-- transaction.
--
-- 1. `begin_import` blocks all other writes. It ends the current span of the history, so each
--    writer comes to `refuse_during_import` when it tries to begin the next one. Appends pay
--    nothing for that check at other times.
-- 2. The topics of the export go into `imported_topics`. `check_import` compares them with those of
--    the log. It is the last step that can refuse the export, and the first that changes the log.
-- 3. An export has all records, so the next steps delete the cursors, producers, scheduled events
--    and reports of the log. Then they repeat the trims and deletions of the exported log, and add
--    its topics (import-topics.sql).
-- 4. Events follow in their order, and then the records (import-records.sql). `end_import` lets the
--    writers in again.
--
-- After an interruption, the next import begins again at the first step, and leaves out the events
-- that the log has. Nothing tells a dead importer from a slow one, so a new import takes the log
-- over, and the earlier one fails.
--
-- The one row of `imports` has the `stage`: 'checking' while a refusal would still leave a complete
-- log, then 'copying', and 'complete'. Its `owner` names the call that may take the next step.
--
-- A span is a stretch of the log's history. It is open while its `incarnation` names the running
-- database, and only then may changes go into it. A point names one state in that history. Readers
-- see the events up to the highest row of `marks`, and no id up to it is given out again. A pending
-- event has committed, but has no id yet.

create function goethe.is_importing() returns boolean language plpgsql stable as $$
begin
  return exists (select from goethe.imports where stage <> 'complete');
end $$;

create function goethe.refuse_during_import() returns void language plpgsql stable as $$
begin
  if goethe.is_importing() then
    raise 'An import into this log is incomplete' using errcode = 'GT010';
  end if;
end $$;

create function goethe.hash_of_waiting(w goethe.waiting) returns bigint language sql stable as $$
  select hashtextextended(
    concat_ws(' ', w.topic, w.key, w.at_ms, w.number, md5(w.payload), w.metadata), 0)
$$;

-- Changes when a cursor moves or a scheduled event changes, but not when a reader only takes its
-- cursor over. So the next import notices whether it would undo changes of this log.
create function goethe.records_hash() returns numeric language sql stable as $$
  select coalesce(sum(hash), 0)
  from (
    select hashtextextended(concat_ws(' ', name, read_id, updated_at, hold, is_paused), 0)
    from goethe.cursors c
    where (updated_at > 0 or hold) and not goethe.follows_projection(c)
    union all
    select goethe.hash_of_waiting(w)
    from goethe.waiting w) records (hash)
$$;

-- Answers the log's { lastId }, and its last import as { imported }.
create function goethe.describe_import(request jsonb) returns jsonb language plpgsql stable as $$
declare
  last_id bigint := goethe.last_id();
begin
  return jsonb_build_object(
    'lastId', last_id::text,
    'imported', (
      select jsonb_build_object(
        'logId', log_id,
        'owner', owner,
        'isComplete', stage <> 'copying',
        'point', point,
        'throughId', case when stage = 'copying' then last_id else through_id end::text)
      from goethe.imports));
end $$;

-- Begins the import { owner, logId }, if `describe_import` still has this { lastId } and
-- { formerOwner }. Answers null, or why it refuses: 'changed', 'erasing' or 'ownChanges'.
create function goethe.begin_import(request jsonb) returns jsonb
language plpgsql set jit = off as $$
declare
  former goethe.imports;
  last_id bigint;
begin
  perform goethe.lock_cursors();
  -- This is the lock of `lock_log`, without the rest of its work.
  perform pg_advisory_xact_lock('goethe.log'::regclass::oid::int, 0);
  -- Only pending events need `lock_log`, which would fail after an interrupted import.
  if goethe.has_pending() then perform goethe.lock_log(); end if;
  -- A transaction that only schedules takes neither of these locks.
  lock table goethe.waiting in share mode;
  select * into former
  from goethe.imports
  for update;
  last_id := goethe.last_id();
  if last_id <> (request->>'lastId')::bigint
    or former.owner is distinct from request->>'formerOwner'
  then
    return '"changed"';
  end if;
  if exists (select from goethe.erasures) then return '"erasing"'; end if;
  if former.stage is distinct from 'copying'
    and goethe.records_hash() <> coalesce(former.records_hash, 0)
  then
    return '"ownChanges"';
  end if;
  delete from goethe.imports
  where true;
  insert into goethe.imports
  values (
    request->>'logId',
    request->>'owner',
    case when last_id = 0 or former.stage = 'copying' then 'copying' else 'checking' end,
    former.point,
    former.through_id,
    former.records_hash);
  -- No span is open from here on.
  update goethe.spans
  set incarnation = ''
  where incarnation <> '';
  delete from goethe.imported_topics
  where true;
  -- An interrupted import of another export may have left topics without events.
  if last_id = 0 then
    delete from goethe.topics
    where true;
    delete from goethe.removals
    where true;
  end if;
  return null;
end $$;

-- Each later step calls this first. No other writer runs then, so a step needs no other lock.
create function goethe.lock_import(request jsonb) returns void language plpgsql as $$
begin
  perform
  from goethe.imports
  where owner = request->>'owner'
  for update;
  if not found then raise 'Another import has taken the log over' using errcode = 'GT011'; end if;
end $$;

-- Notes the next { rows } of the export's topics.
create function goethe.import_topics(request jsonb) returns jsonb language plpgsql as $$
begin
  perform goethe.lock_import(request);
  insert into goethe.imported_topics
  select *
  from jsonb_populate_recordset(null::goethe.imported_topics, request->'rows');
  return null;
end $$;

-- Whether the export lifts a limit of the log's own retention, or holds events that the log has
-- trimmed.
create function goethe.keeps_longer(theirs goethe.imported_topics, own goethe.topics)
returns boolean language sql immutable as $$
  select own.retention is not null
    and ((theirs.held_id < own.trimmed_id) is true
      or exists (
        select
        from jsonb_each(own.retention) bound
        where (theirs.retention->bound.key <= bound.value) is not true))
$$;

-- Refuses an export that ends at { lastId } if the log cannot get its events, and answers
-- { refused: the topic, isDeleted }. Otherwise it stores the { point } and the { spans } of the
-- export, keeps the log's spans before { firstSpan }, and answers the topics whose events the log
-- has removed as { lacking }.
create function goethe.check_import(request jsonb) returns jsonb
language plpgsql set jit = off as $$
declare
  last_id bigint := goethe.last_id();
  topic record;
  lacking text[] := '{}';
begin
  perform goethe.lock_import(request);
  for topic in
    select i.topic as name, t.topic is null as is_deleted, goethe.keeps_longer(i, t) as is_kept
    -- A topic with another `first_id` was deleted and created again.
    from goethe.imported_topics i
      left join goethe.topics t on t.topic = i.topic and t.first_id = i.first_id
    where i.first_id <= last_id and (t.topic is null or t.trimmed_sequence > i.trimmed_sequence)
    order by i.topic
  loop
    if topic.is_kept or (topic.is_deleted and (request->>'lastId')::bigint > last_id) then
      update goethe.imports
      set stage = 'complete'
      where stage = 'checking';
      return jsonb_build_object('refused', topic.name, 'isDeleted', topic.is_deleted);
    end if;
    if cardinality(lacking) < (request->>'lackingMax')::int then
      lacking := lacking || topic.name;
    end if;
  end loop;
  update goethe.imports
  set stage = 'copying', point = request->>'point'
  where true;
  delete from goethe.spans
  where number >= (request->>'firstSpan')::int;
  insert into goethe.spans (number, name, after_id, after_change, incarnation, imported)
  select (span->'number')::int, span->>'name', (span->>'afterId')::bigint, 0, '', span
  from jsonb_array_elements(request->'spans') span;
  return jsonb_build_object('lacking', lacking);
end $$;

-- The last step. The export ends at { lastId }. Overdue scheduled events wait for another
-- { pauseMs }.
create function goethe.end_import(request jsonb) returns jsonb language plpgsql set jit = off as $$
declare
  last_number bigint := (select max(number) from goethe.waiting);
  now_ms bigint := goethe.time_ms(request);
  deleted text;
begin
  perform goethe.lock_import(request);
  -- The exported log may have removed its last events, and no later one may get their ids.
  insert into goethe.marks (id)
  values ((request->>'lastId')::bigint);
  -- Events that are scheduled from now on come after the imported ones with the same time.
  if last_number is not null then
    perform setval(name, greatest(last_number, nextval(name)))
    from pg_get_serial_sequence('goethe.waiting', 'number') name;
  end if;
  -- This log has deleted these topics of the export itself, so their cursors and producers must not
  -- come back.
  for deleted in
    select topic
    from goethe.imported_topics i
    where not exists (
      select from goethe.topics t where t.topic = i.topic and t.first_id = i.first_id)
  loop
    delete from goethe.producers
    where topic = deleted;
    delete from goethe.deliveries
    where cursor in (select number from goethe.cursors where topics = deleted);
    delete from goethe.cursors
    where topics = deleted;
  end loop;
  delete from goethe.imported_topics
  where true;
  -- The first tick of the retention's clock needs an earlier time to compare with.
  update goethe.retention_clock
  set version = version + 1, ticked_at = goethe.now(request)
  where ticked_at is null;
  -- Core's retention-time.ts keeps restored events for a day. Repeated imports of one export do not
  -- prolong that.
  update goethe.retention_clock
  set version = version + 1,
    state = coalesce(state, '{"aheadNs": "0", "since": "0", "arrivals": []}')
      || jsonb_build_object(
        'restore', jsonb_build_object(
          'lastId', goethe.last_id()::text, 'at', goethe.now(request)::text))
  where goethe.last_id() > coalesce((select through_id from goethe.imports), 0);
  -- This wakes the processes that wait. `note_change` would also begin a span.
  insert into goethe.changes default values;
  update goethe.imports
  set stage = 'complete',
    through_id = goethe.last_id(),
    records_hash = goethe.records_hash(),
    pause = int8range(now_ms, now_ms + (request->>'pauseMs')::int)
  where true;
  return null;
end $$;
