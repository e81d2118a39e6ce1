-- Stores the named positions of readers and consumers, and decides who may move them.
--
-- A cursor is a row in `cursors`. An event is handled if its id is at most the cursor's `read_id`
-- and it has no row in `deliveries`. A reader moves `read_id` with each commit. A consumer moves it
-- when it adds deliveries, so its position is before the first of them.
--
-- A cursor has one owner, which `session` identifies. A read or a seek gives the cursor a new
-- session, and `commit_cursor` refuses a commit with an earlier one. All workers of a consumer
-- share one session, which is also stored as `team`.
--
-- Each change locks the row with `lock_cursor`, passes a copy of it through functions that return
-- the changed copy, and writes it once with `save_cursor`.
--
-- Locks come in this order: the lock of all cursors, the row of one cursor, the row of one limit,
-- the dead letters of one topic, the log. Work on one cursor shares the first lock. The rare work
-- on several cursors, such as a replay or a redaction, takes it alone and needs no row.
--
-- `last_mark` is the last id that readers see. `note_change` moves the point of the log's history,
-- and wakes the processes that wait for a change. Raising `wakes` tells a cursor's waiting workers
-- to call again. `follows_projection` is true for the cursor of a projection's default hold.
--
-- `with fixed plans` stands for settings that give each statement one plan; see sql/README.md.

-- Whether this is the cursor with which a dead-letter topic records the dead letters that were
-- retried or discarded.
create function goethe.is_notes(c goethe.cursors) returns boolean language sql immutable as $$
  select c.consumer = 'dead-letter-replay' and not goethe.is_several(c.topics)
$$;

-- Waits until no other transaction changes a cursor, and blocks such changes until this transaction
-- ends. Call it before `lock_log`.
create function goethe.lock_cursors() returns void language sql as $$
  select pg_advisory_xact_lock('goethe.cursors'::regclass::oid::int, 0)
$$;

-- Waits for a transaction that has called `lock_cursors`, and blocks the next one.
create function goethe.share_cursors() returns void language sql as $$
  select pg_advisory_xact_lock_shared('goethe.cursors'::regclass::oid::int, 0)
$$;

-- The cursor of { topics, consumer }. All its fields are null if there is none.
create function goethe.cursor_of(request jsonb) returns goethe.cursors language plpgsql stable as $$
begin
  return (
    select c
    from goethe.cursor_named((request->>'topics') || ':' || (request->>'consumer')) c);
end $$;

-- As `cursor_of`, but it locks the row. With `creates`, it inserts a missing cursor.
create function goethe.lock_cursor(request jsonb, creates boolean) returns goethe.cursors
language plpgsql as $$
declare
  of_name text := (request->>'topics') || ':' || (request->>'consumer');
  c goethe.cursors;
begin
  perform goethe.share_cursors();
  loop
    -- hot-rows.sql explains why this search is faster than one with `=`.
    select * into c
    from goethe.cursors
    where name between of_name and of_name
    order by name desc
    limit 1
    for no key update;
    if found or not creates then return c; end if;
    insert into goethe.cursors (topics, consumer)
    values (request->>'topics', request->>'consumer')
    on conflict do nothing;
  end loop;
end $$;

-- Writes the changed copy of a locked cursor.
create function goethe.save_cursor(c goethe.cursors) returns void language plpgsql as $$
begin
  update goethe.cursors
  set read_id = c.read_id,
    read_sequence = c.read_sequence,
    updated_at = c.updated_at,
    hold = c.hold,
    bounded_hold = c.bounded_hold,
    query = c.query,
    session = c.session,
    team = c.team,
    orders = c.orders,
    moves = c.moves,
    wakes = c.wakes,
    clock_at = c.clock_at,
    clock_offset = c.clock_offset,
    server_start = c.server_start,
    start_id = c.start_id,
    last_use = c.last_use,
    sources = c.sources,
    is_paused = c.is_paused,
    turn = c.turn,
    given_time = c.given_time,
    limit_by = c.limit_by,
    key_limits = c.key_limits,
    stale_keys_after = c.stale_keys_after
  where ctid = (select * from goethe.row_of_cursor(c.number));
end $$;

-- The position up to which all events are handled.
create function goethe.position_of(c goethe.cursors, out id bigint, out sequence bigint)
language plpgsql stable as $$
declare
  previous record;
begin
  select d.id - 1, d.sequence - 1
  into id, sequence
  from goethe.deliveries d
  where d.cursor = c.number and not d.is_replay
  order by d.id
  limit 1;
  if not found then
    id := coalesce(c.read_id, 0);
    sequence := coalesce(c.read_sequence, 0);
  elsif goethe.is_several(c.topics) then
    sequence := 0;
  else
    -- The position is the topic's event before that delivery, unless a trim has taken more.
    previous := goethe.topic_end(c.topics, id);
    if previous.sequence = sequence then id := previous.id; end if;
  end if;
end $$;

-- The position right before a target, which is { id } or { sequence }. A cursor over several topics
-- has no sequences, so it gets 0.
create function goethe.place_before(topics text, wanted jsonb, out id bigint, out sequence bigint)
language plpgsql stable as $$
declare
  mark bigint := goethe.last_mark();
begin
  id := (wanted->>'id')::bigint;
  if jsonb_exists(wanted, 'sequence') then
    id := (goethe.event_at(topics, (wanted->>'sequence')::bigint, mark)).id;
  end if;
  -- `least` ignores null, so a sequence beyond the last one means the end.
  id := greatest(least(id - 1, mark), 0);
  sequence := 0;
  if goethe.is_several(topics) then return; end if;
  select e.id, e.sequence
  into id, sequence
  from goethe.topic_end(topics, id) e;
end $$;

-- Gives the cursor a new owner with { hold, boundedHold, query }. With `ends_workers`, the workers
-- of its consumer lose their leases and their session too.
create function goethe.take_over(inout c goethe.cursors, request jsonb, ends_workers boolean)
language plpgsql as $$
begin
  if ends_workers and c.team is not null then
    delete from goethe.instances
    where cursor = c.number;
    c := goethe.end_leases(c);
    c.team := null;
  end if;
  if c.team is null then c.query := request->'query'; end if;
  c.session := nextval('goethe.numbers');
  c.last_use := c.session;
  c := goethe.with_requested_hold(c, request);
  -- A trim that has asked for the holds must end before this cursor can rely on its own.
  if c.hold or c.bounded_hold then perform goethe.lock_log(); end if;
end $$;

-- Puts a cursor at a position, forwards or backwards. Its open jobs go, except for replayed dead
-- letters.
create function goethe.move_cursor(
  inout c goethe.cursors, to_id bigint, to_sequence bigint, now bigint
) language plpgsql as $$
begin
  c := goethe.end_leases(c);
  perform goethe.drop_deliveries(
    c, array(select id from goethe.deliveries where cursor = c.number and not is_replay));
  delete from goethe.inherited
  where cursor = c.number;
  c.read_id := to_id;
  c.read_sequence := to_sequence;
  c.updated_at := now;
  if goethe.is_notes(c) then c := goethe.pass_letters(c); end if;
end $$;

-- Takes the cursor over, and moves it to the position { to } if there is one. Its workers go on
-- from there. Answers { id, sequence, session }. The cursor of `is_notes` never moves back. If that
-- was asked for with { isStart }, the response is { movesNotesBack }. With { refusesMissed }, a
-- cursor that a trim has overtaken gets { hasMissed }.
create function goethe.begin_cursor(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
declare
  -- A page with the same `removal` needs no further check for missed events.
  removal bigint := coalesce((select number from goethe.removals order by number desc limit 1), 0);
  c goethe.cursors := goethe.lock_cursor(request, true);
  new_position record;
begin
  if jsonb_exists(request, 'to') then
    new_position := goethe.place_before(c.topics, request->'to');
    if goethe.is_notes(c) and new_position.sequence < c.read_sequence then
      if jsonb_exists(request, 'isStart') then return '{"movesNotesBack": true}'; end if;
      -- A program that moves the cursor past old dead letters cannot know that a replay has moved
      -- it further.
      new_position.id := c.read_id;
      new_position.sequence := c.read_sequence;
    end if;
    c := goethe.move_cursor(c, new_position.id, new_position.sequence, goethe.now(request));
  elsif jsonb_exists(request, 'refusesMissed') and goethe.missed_by(c, request->'query') is not null
  then
    return '{"hasMissed": true}';
  end if;
  -- This search reads the dead rows of the dropped deliveries, so it comes before `take_over` may
  -- lock the log.
  new_position := goethe.position_of(c);
  c := goethe.take_over(c, request, not jsonb_exists(request, 'to'));
  perform goethe.save_cursor(c);
  if not goethe.follows_projection(c) then perform goethe.note_change(); end if;
  return jsonb_build_object(
    'id', new_position.id::text,
    'sequence', new_position.sequence,
    'session', c.session,
    'removal', removal::text);
end $$;

-- Checks the event of a commit. Returns null if the topics have that event or have had it, and
-- otherwise their last position.
create function goethe.end_if_missing(topics text, event_id bigint, event_sequence numeric)
returns jsonb language plpgsql stable as $$
declare
  mark bigint := goethe.last_mark();
begin
  if goethe.is_several(topics) then
    -- Every id up to the last one is a position in the log, also if its event was trimmed
    -- meanwhile.
    return case
      when event_id not between 1 and mark then jsonb_build_object('id', mark::text, 'sequence', 0)
    end;
  end if;
  if event_id <= mark
    and exists (
      select
      from goethe.stored_events e
      where e.id = event_id and e.topic = topics and e.sequence = event_sequence)
  then
    return null;
  end if;
  if exists (
    select
    from goethe.topics t
    where t.topic = topics
      and event_id between t.first_id and t.trimmed_id
      and event_sequence between 1 and t.trimmed_sequence)
  then
    return null;
  end if;
  return (
    select jsonb_build_object('id', id::text, 'sequence', sequence)
    from goethe.topic_end(topics, mark));
end $$;

-- Counts all events up to { id, sequence } as handled. `position_id` is the cursor's position, and
-- not after that event.
create function goethe.advance_cursor(inout c goethe.cursors, position_id bigint, request jsonb)
language plpgsql as $$
declare
  event_id bigint := request->>'id';
  passed bigint[];
begin
  if event_id > position_id then
    passed := array(
      select id
      from goethe.deliveries
      where cursor = c.number and not is_replay and id <= event_id);
    if passed <> '{}' then
      -- This drops the lanes of `orderBy`, and the next worker builds them again.
      c := goethe.keep_orders(c, '{}');
      perform goethe.drop_deliveries(c, passed);
    end if;
    c.updated_at := goethe.now(request);
  end if;
  if event_id > c.read_id then
    c.read_id := event_id;
    if not goethe.is_several(c.topics) then
      c.read_sequence := (request->>'sequence')::numeric;
    end if;
    if goethe.is_notes(c) then c := goethe.pass_letters(c); end if;
  end if;
end $$;

-- Commits the event { id, sequence } in the { session }. Without a session, it takes the cursor
-- over. Answers { session }, or why not: { notFound: the last position }, { isFenced } or
-- { passed: the position }.
create function goethe.commit_cursor(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
declare
  c goethe.cursors := goethe.lock_cursor(request, false);
  event_id bigint := request->>'id';
  session bigint := request->>'session';
  last_position jsonb := goethe.end_if_missing(
    request->>'topics', event_id, (request->>'sequence')::numeric);
  old_position record;
begin
  if last_position is not null then return jsonb_build_object('notFound', last_position); end if;
  if session is not null and session is distinct from c.session then
    return '{"isFenced": true}';
  end if;
  if c.number is null then c := goethe.lock_cursor(request, true); end if;
  old_position := goethe.position_of(c);
  if event_id < old_position.id then
    return jsonb_build_object(
      'passed', jsonb_build_object('id', old_position.id::text, 'sequence', old_position.sequence));
  end if;
  c := goethe.advance_cursor(c, old_position.id, request);
  -- The commit takes the cursor over if it has no session, ends a consumer, or changes the hold.
  -- This may lock the log, so it comes after the work on the backlog.
  if session is null
    or c.team is not null
    or c.hold <> (request->'hold')::boolean
    or (c.bounded_hold and request->'hold' = 'false')
    or (jsonb_exists(request, 'boundedHold') and not c.hold and not c.bounded_hold)
  then
    c := goethe.take_over(c, request, true);
    c.session := coalesce(session, c.session);
  end if;
  perform goethe.save_cursor(c), goethe.note_change();
  return jsonb_build_object('session', c.session);
end $$;

-- Pauses or resumes a consumer, by { isPaused }. Answers whether it exists.
create function goethe.pause_consumer(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
declare
  c goethe.cursors := goethe.lock_cursor(request, false);
begin
  if c.number is null then return 'false'; end if;
  c.is_paused := request->>'isPaused';
  c.wakes := c.wakes + 1;
  perform goethe.save_cursor(c), goethe.note_change();
  return 'true';
end $$;

-- Deletes a cursor with all rows that belong to it. The caller has the lock of all cursors.
create function goethe.drop_cursor(c goethe.cursors) returns void language plpgsql as $$
begin
  perform goethe.withdraw_letters(c);
  perform goethe.drop_all_deliveries(c.number);
  delete from goethe.key_starts
  where cursor = c.number;
  delete from goethe.instances
  where cursor = c.number;
  delete from goethe.inherited
  where cursor = c.number;
  delete from goethe.ids_ahead
  where cursor = c.number;
  delete from goethe.cursors
  where number = c.number;
  -- The cursor with which a projection holds its events does not move the log's point.
  if not goethe.follows_projection(c) then perform goethe.note_change(); end if;
end $$;

-- Deletes the cursor { topics, consumer }, if there is one.
create function goethe.delete_cursor(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
declare
  c goethe.cursors;
begin
  perform goethe.lock_cursors();
  c := goethe.cursor_of(request);
  if c.number is not null then perform goethe.drop_cursor(c); end if;
  return null;
end $$;
