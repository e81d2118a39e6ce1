-- The steps of an import that replace the log's records: its cursors with their deliveries, and its
-- producers, scheduled events, reports of projections and early retentions; see import.sql.
--
-- An early retention is that of a topic without events. A dead letter is settled once it was
-- replayed or discarded, and the cursor for which `is_notes` is true records that. `lock_import`
-- checks that the caller owns the import.
--
-- `with fixed plans` stands for settings that give each statement one plan; see sql/README.md.

-- Deletes some of the log's records. Answers whether none is left.
create function goethe.clear_records(request jsonb) returns jsonb
language plpgsql set jit = off as $$
declare
  count_max constant int := 10000;
  name text;
  count int;
begin
  perform goethe.lock_import(request);
  foreach name in array
    '{deliveries, lanes, limited_keys, key_starts, instances, inherited, cursors, producers,
      waiting, projections, floors, early_retentions, losses, swept_removals}'::text[]
  loop
    execute format(
      'delete from goethe.%I where ctid = any (array(select ctid from goethe.%I limit $1))',
      name,
      name)
      using count_max;
    get diagnostics count = row_count;
    if count = count_max then return 'false'; end if;
  end loop;
  update goethe.letters
  set is_settled = false
  where is_settled;
  return 'true';
end $$;

-- Inserts rows of { producers }, { waiting }, { projections } and early { retentions }. A payload
-- is in base64.
create function goethe.import_records(request jsonb) returns jsonb language plpgsql as $$
declare
  now bigint := goethe.now(request);
begin
  perform goethe.lock_import(request);
  -- The last column is the time of the result. An id is a time, and an append without events has
  -- none.
  insert into goethe.producers
  select
    topic, producer, sequence, first_id, first_sequence, count, coalesce(nullif(first_id, 0), now)
  from jsonb_populate_recordset(null::goethe.producers, request->'producers');
  -- In a directory, the number of a scheduled event is the time in microseconds at which it was
  -- scheduled.
  insert into goethe.waiting (
    topic, key, at_ms, number, scheduled_ms, type, tags, metadata, payload, unless, search, after,
    recurrence)
  select
    topic,
    key,
    at_ms,
    number,
    least(number / 1000, now / 1000000),
    type,
    tags,
    metadata,
    -- The record has taken the text of base64 for the bytes.
    decode(encode(payload, 'escape'), 'base64'),
    unless,
    search,
    after,
    recurrence
  from jsonb_populate_recordset(null::goethe.waiting, request->'waiting');
  -- The search for due events begins at a floor, which the new rows may be below.
  if found then perform goethe.lower_due_floor(0); end if;
  insert into goethe.projections
  select *
  from jsonb_populate_recordset(null::goethe.projections, request->'projections');
  insert into goethe.early_retentions
  select *
  from jsonb_populate_recordset(null::goethe.early_retentions, request->'retentions')
  where retention is not null;
  return null;
end $$;

-- Inserts cursors, which `rowOfCursor` in import-cursors.ts encodes. A position is an id or a
-- sequence, and `place_before` turns it into the id and the sequence right before it.
create function goethe.import_cursors(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
declare
  given jsonb;
  c goethe.cursors;
  read_position record;
  range jsonb;
begin
  perform goethe.lock_import(request);
  for given in select jsonb_array_elements(request->'rows') loop
    c := jsonb_populate_record(null::goethe.cursors, given);
    -- The ranges of dead letters that are settled.
    for range in select jsonb_array_elements(given->'settled') loop
      update goethe.letters
      set is_settled = true
      where topic = c.topics
        and id > (select id from goethe.place_before(c.topics, range->0))
        and id <= (select id from goethe.place_before(c.topics, range->1));
    end loop;
    -- Such a record only carries settled letters whose cursor is gone.
    continue when goethe.is_notes(c) and c.updated_at = 0;
    if jsonb_exists(given, 'unread') then
      read_position := goethe.place_before(c.topics, given->'unread');
      c.read_id := read_position.id;
      c.read_sequence := read_position.sequence;
    end if;
    -- With `clock_at`, a retry waits no longer than its delay, even if the server's clock is behind
    -- that of the export.
    insert into goethe.cursors (
      topics, consumer, read_id, read_sequence, updated_at, hold, start_id, last_use, sources,
      kept_end, is_paused, reported_losses, clock_at, bounded_hold)
    values (
      c.topics, c.consumer, c.read_id, c.read_sequence, c.updated_at, c.hold, c.start_id,
      c.last_use, c.sources, c.kept_end, c.is_paused, coalesce(c.reported_losses, 0), c.updated_at,
      coalesce(c.bounded_hold, false))
    returning number into c.number;
    insert into goethe.losses
      (cursor, count, at, missed_to, missed_since, missed_moves, missed_by_query)
    select
      c.number,
      coalesce((given->'loss'->>'count')::bigint, 0),
      coalesce((given->'loss'->>'at')::bigint, 0),
      (given->'missed'->>'id')::bigint,
      0,
      0,
      (given->'missed'->'byQuery')::boolean
    where jsonb_exists(given, 'loss') or jsonb_exists(given, 'missed');
    -- The cursor skips the events ahead that it has finished; see inheritance.sql.
    insert into goethe.inherited (cursor, within, outside, after_id, through_id)
    select
      c.number,
      array[finished.topics],
      finished.outside,
      (goethe.place_before(finished.topics, finished.first)).id,
      finished.through_id
    from jsonb_to_recordset(given->'finished') as finished (
      topics text, outside text[], first jsonb, through_id bigint);
  end loop;
  return null;
end $$;

-- The first { limit } events of some { topics } in { ranges }, each of which is
-- [first position, position behind it]. An event is
-- [index of its range, id, sequence, topic, type, tags, metadata].
create function goethe.events_in_ranges(request jsonb) returns jsonb
language plpgsql stable with fixed plans as $$
declare
  topics text := request->>'topics';
  count_max int := request->>'limit';
begin
  return to_jsonb(array(
    select jsonb_build_array(n - 1, e.id::text, e.sequence, e.topic, e.type, e.tags, e.metadata)
    from jsonb_array_elements(request->'ranges') with ordinality as list (range, n),
      goethe.find(
        goethe.search_in(topics, null),
        (goethe.place_before(topics, range->0)).id,
        (goethe.place_before(topics, range->1)).id,
        count_max) e
    limit count_max));
end $$;

-- Adds deliveries to the cursor { topics, consumer }, each as
-- [id, attempts, a time, the delay of its retry since, is interrupted].
create function goethe.import_deliveries(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
declare
  c goethe.cursors := goethe.cursor_of(request);
  is_replay boolean := request->'isReplay';
begin
  perform goethe.lock_import(request);
  insert into goethe.deliveries
    (cursor, id, topic, sequence, is_replay, rank, attempts, due_at, went_back)
  select
    c.number,
    e.id,
    e.topic,
    e.sequence,
    is_replay,
    case when is_replay then e.origin_ids[1] else e.id end,
    (given->1)::int,
    goethe.later((given->>2)::bigint, (given->>3)::numeric),
    given->>3 is not null or (given->4)::boolean
  from jsonb_array_elements(request->'rows') given,
    lateral (select * from goethe.stored_events where id = (given->>0)::bigint offset 0) e
  where c.number is not null
  on conflict do nothing;
  return null;
end $$;
