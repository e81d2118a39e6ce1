-- Cursors: the named positions of readers and consumers.
--
-- An event is handled if its id is at most the cursor's `read_id` and it has no row in `deliveries`. A reader moves
-- `read_id` with each commit. A consumer moves it when it adds deliveries, so its position is before the first of them.
--
-- Locks come in this order: the lock of all cursors, the row of one cursor, the row of one limit, the dead letters of one
-- topic, the log. Work on one cursor shares the first lock. The rare work on several cursors, such as a replay or a
-- redaction, takes it alone and needs no row.

create function goethe.is_several(topics text) returns boolean language sql immutable as $$
  select topics = '*' or starts_with(topics, '*:')
$$;

-- The topics that a name lists; null for a prefix.
create function goethe.list_in(topics text) returns text[] language sql immutable as $$
  select case
    when starts_with(topics, '*::') then string_to_array(substr(topics, 4), ':')
    when not goethe.is_several(topics) then array[topics] end
$$;

create function goethe.reads(topics text, topic text) returns boolean language sql immutable as $$
  select coalesce(topic = any (goethe.list_in(topics)), starts_with(topic, substr(topics, 3)))
$$;

-- The search for the events that a consumer of these topics gets with this query.
create function goethe.search_in(topics text, query jsonb) returns jsonb language sql stable as $$
  select jsonb_build_object(
    'topics', goethe.list_in(topics),
    'prefix', case when goethe.list_in(topics) is null then substr(topics, 3) end,
    'items', query,
    'skips_copies', goethe.is_several(topics))
$$;

create function goethe.matches(query jsonb, e goethe.stored_events) returns boolean language plpgsql immutable as $$
begin
  if query is null then return true; end if;
  return exists (select from jsonb_to_recordset(query) as item (types text[], tags text[])
    where (item.types is null or e.type = any (item.types)) and (item.tags is null or e.tags @> item.tags));
end $$;

-- The cursor of a dead-letter topic that tells which of its dead letters are settled.
create function goethe.is_notes(c goethe.cursors) returns boolean language sql immutable as $$
  select c.consumer = 'dead-letter-replay' and not goethe.is_several(c.topics)
$$;

-- Waits until no other transaction changes a cursor, and keeps it so. Call it before `lock_log`.
create function goethe.lock_cursors() returns void language sql as $$
  select pg_advisory_xact_lock('goethe.cursors'::regclass::oid::int, 0)
$$;

-- Waits for the work on several cursors, and keeps it out.
create function goethe.share_cursors() returns void language sql as $$
  select pg_advisory_xact_lock_shared('goethe.cursors'::regclass::oid::int, 0)
$$;

-- The cursor of { topics, consumer }. All its fields are null if there is none.
create function goethe.cursor_of(request jsonb) returns goethe.cursors language plpgsql stable as $$
begin
  return (select c from goethe.cursor_named((request->>'topics') || ':' || (request->>'consumer')) c);
end $$;

create function goethe.lock_cursor(request jsonb, creates boolean) returns goethe.cursors language plpgsql as $$
declare
  of_name text := (request->>'topics') || ':' || (request->>'consumer');
  c goethe.cursors;
begin
  perform goethe.share_cursors();
  loop
    -- See hot-rows.sql.
    select * into c from goethe.cursors where name between of_name and of_name order by name desc limit 1 for no key update;
    if found or not creates then return c; end if;
    insert into goethe.cursors (topics, consumer) values (request->>'topics', request->>'consumer')
      on conflict do nothing;
  end loop;
end $$;

create function goethe.save_cursor(c goethe.cursors) returns void language plpgsql as $$
begin
  update goethe.cursors set read_id = c.read_id, read_sequence = c.read_sequence, updated_at = c.updated_at,
    hold = c.hold, query = c.query, session = c.session, team = c.team, orders = c.orders, moves = c.moves,
    wakes = c.wakes, clock_at = c.clock_at, clock_offset = c.clock_offset, server_start = c.server_start,
    start_id = c.start_id, last_use = c.last_use, sources = c.sources, is_paused = c.is_paused, turn = c.turn,
    given_time = c.given_time, limit_by = c.limit_by, key_limits = c.key_limits, stale_keys_after = c.stale_keys_after
  where ctid = (select * from goethe.row_of_cursor(c.number));
end $$;

-- The position up to which all events are handled.
create function goethe.position_of(c goethe.cursors, out id bigint, out sequence bigint)
language plpgsql stable as $$
declare
  before record;
begin
  select d.id - 1, d.sequence - 1 into id, sequence from goethe.deliveries d
    where d.cursor = c.number and not d.is_replay order by d.id limit 1;
  if not found then
    id := coalesce(c.read_id, 0);
    sequence := coalesce(c.read_sequence, 0);
  elsif goethe.is_several(c.topics) then
    sequence := 0;
  else
    before := goethe.topic_end(c.topics, id);
    if before.sequence = sequence then id := before.id; end if;
  end if;
end $$;

-- The position right before a target, which is { id } or { sequence }.
create function goethe.place_before(topics text, wanted jsonb, out id bigint, out sequence bigint)
language plpgsql stable as $$
declare
  mark bigint := goethe.last_mark();
begin
  id := (wanted->>'id')::bigint;
  if jsonb_exists(wanted, 'sequence') then
    id := (goethe.event_at(topics, (wanted->>'sequence')::bigint, mark)).id;
  end if;
  id := greatest(least(id - 1, mark), 0);
  sequence := 0;
  if goethe.is_several(topics) then return; end if;
  select e.id, e.sequence into id, sequence from goethe.topic_end(topics, id) e;
end $$;

-- Gives the cursor a new owner with { hold, query }. With `ends_workers`, the workers of its consumer are fenced too.
create function goethe.take_over(inout c goethe.cursors, request jsonb, ends_workers boolean) language plpgsql as $$
begin
  if ends_workers and c.team is not null then
    delete from goethe.instances where cursor = c.number;
    c := goethe.end_leases(c);
    c.team := null;
  end if;
  if c.team is null then c.query := request->'query'; end if;
  c.session := nextval('goethe.numbers');
  c.last_use := c.session;
  c.hold := coalesce((request->'hold')::boolean, c.hold);
  -- A trim that has asked for the holds must end before this cursor can rely on its own.
  if c.hold then perform goethe.lock_log(); end if;
end $$;

-- Takes the cursor over, and moves it to the position { to } if there is one. Its workers go on from there.
-- Answers { id, sequence, session }, or { movesNotesBack } if the position { isStart }.
create function goethe.begin_cursor(request jsonb) returns jsonb language plpgsql with fixed plans as $$
declare
  c goethe.cursors := goethe.lock_cursor(request, true);
  pos record;
begin
  if jsonb_exists(request, 'to') then
    pos := goethe.place_before(c.topics, request->'to');
    if goethe.is_notes(c) and pos.sequence < c.read_sequence then
      if jsonb_exists(request, 'isStart') then return '{"movesNotesBack": true}'; end if;
      -- A program that moves the cursor past old dead letters cannot know that a replay has moved it further.
      pos.id := c.read_id;
      pos.sequence := c.read_sequence;
    end if;
    c := goethe.end_leases(c);
    perform goethe.drop_deliveries(c, array(select id from goethe.deliveries where cursor = c.number and not is_replay));
    delete from goethe.inherited where cursor = c.number;
    c.read_id := pos.id;
    c.read_sequence := pos.sequence;
    c.updated_at := goethe.now(request);
    if goethe.is_notes(c) then c := goethe.pass_letters(c); end if;
  end if;
  -- This passes over the dropped deliveries, so it comes before `take_over` may lock the log.
  pos := goethe.position_of(c);
  c := goethe.take_over(c, request, not jsonb_exists(request, 'to'));
  perform goethe.save_cursor(c), goethe.note_change();
  return jsonb_build_object('id', pos.id::text, 'sequence', pos.sequence, 'session', c.session);
end $$;

-- Null if a cursor of these topics can stand at the event. Otherwise the last position at which it can.
create function goethe.end_if_missing(topics text, event_id bigint, event_sequence numeric) returns jsonb
language plpgsql stable as $$
declare
  mark bigint := goethe.last_mark();
begin
  if goethe.is_several(topics) then
    -- Every id up to the last one is a position in the log, also if its event was trimmed meanwhile.
    return case when event_id not between 1 and mark then jsonb_build_object('id', mark::text, 'sequence', 0) end;
  end if;
  if event_id <= mark and exists (select from goethe.stored_events e
    where e.id = event_id and e.topic = topics and e.sequence = event_sequence) then return null; end if;
  if exists (select from goethe.topics t where t.topic = topics
    and event_id between t.first_id and t.trimmed_id and event_sequence between 1 and t.trimmed_sequence)
  then return null; end if;
  return (select jsonb_build_object('id', id::text, 'sequence', sequence) from goethe.topic_end(topics, mark));
end $$;

-- Commits the event { id, sequence } in the { session }. Without a session, it takes the cursor over.
-- Answers { session }, or why not: { notFound: the last position }, { isFenced } or { passed: the position }.
create function goethe.commit_cursor(request jsonb) returns jsonb language plpgsql with fixed plans as $$
declare
  c goethe.cursors := goethe.lock_cursor(request, false);
  event_id bigint := request->>'id';
  session bigint := request->>'session';
  last jsonb := goethe.end_if_missing(request->>'topics', event_id, (request->>'sequence')::numeric);
  pos record;
  passed bigint[];
begin
  if last is not null then return jsonb_build_object('notFound', last); end if;
  if session is not null and session is distinct from c.session then return '{"isFenced": true}'; end if;
  if c.number is null then c := goethe.lock_cursor(request, true); end if;
  pos := goethe.position_of(c);
  if event_id < pos.id then
    return jsonb_build_object('passed', jsonb_build_object('id', pos.id::text, 'sequence', pos.sequence));
  end if;
  if event_id > pos.id then
    passed := array(select id from goethe.deliveries where cursor = c.number and not is_replay and id <= event_id);
    if passed <> '{}' then
      -- The next worker brings its order back.
      c := goethe.keep_orders(c, '{}');
      perform goethe.drop_deliveries(c, passed);
    end if;
    c.updated_at := goethe.now(request);
  end if;
  if event_id > c.read_id then
    c.read_id := event_id;
    if not goethe.is_several(c.topics) then c.read_sequence := (request->>'sequence')::numeric; end if;
    if goethe.is_notes(c) then c := goethe.pass_letters(c); end if;
  end if;
  -- This may lock the log, so it comes after the work on the backlog.
  if session is null or c.team is not null or c.hold <> (request->'hold')::boolean then
    c := goethe.take_over(c, request, true);
    c.session := coalesce(session, c.session);
  end if;
  perform goethe.save_cursor(c), goethe.note_change();
  return jsonb_build_object('session', c.session);
end $$;

-- Pauses or resumes a consumer, by { isPaused }. Answers whether it exists.
create function goethe.pause_consumer(request jsonb) returns jsonb language plpgsql with fixed plans as $$
declare
  c goethe.cursors := goethe.lock_cursor(request, false);
begin
  if c.number is null then return 'false'; end if;
  c.is_paused := request->>'isPaused';
  c.wakes := c.wakes + 1;
  perform goethe.save_cursor(c), goethe.note_change();
  return 'true';
end $$;

-- The caller has the lock of all cursors.
create function goethe.drop_cursor(c goethe.cursors) returns void language plpgsql as $$
begin
  perform goethe.withdraw_letters(c);
  perform goethe.drop_all_deliveries(c.number);
  delete from goethe.key_starts where cursor = c.number;
  delete from goethe.instances where cursor = c.number;
  delete from goethe.inherited where cursor = c.number;
  delete from goethe.ids_ahead where cursor = c.number;
  delete from goethe.cursors where number = c.number;
  perform goethe.note_change();
end $$;

create function goethe.delete_cursor(request jsonb) returns jsonb language plpgsql with fixed plans as $$
declare
  c goethe.cursors;
begin
  perform goethe.lock_cursors();
  c := goethe.cursor_of(request);
  if c.number is not null then perform goethe.drop_cursor(c); end if;
  return null;
end $$;
