-- What an export reads. The process turns these rows into the frames of core's format.
--
-- An export shows one moment, so it is the only call that keeps a connection: it reads everything
-- in one transaction with one snapshot, and takes no lock. A part is one kind of record, such as
-- topics or events. The export opens an SQL cursor for each, and fetches it in pages.
--
-- It has the events up to the last id, not the last mark, because their producers and scheduled
-- events are in the snapshot too. The process makes sure that they have a mark before it ends the
-- export.
--
-- export-cursors.sql has the rows of the part 'cursors'.
--
-- A mark is the id up to which events are durable. `with fixed plans` is a macro for settings that
-- make query plans independent of statistics; see sql/README.md.

-- The facts for the header of an export of the events { after } an id.
create function goethe.begin_export(request jsonb) returns jsonb
language plpgsql stable with fixed plans as $$
declare
  -- The span in which the export begins; see history.sql.
  first_span int := (
    select number
    from goethe.spans
    where after_id < (request->>'after')::bigint
    order by number desc
    limit 1);
  has_times boolean := goethe.has_times('{}');
begin
  perform goethe.refuse_during_import();
  -- The export of a process that is too old for the schema could lack events, and nobody would
  -- notice until a restore.
  perform goethe.check_caller(request - 'checksLog');
  -- A process that does not know version 8 of the schema cannot export times before 1970.
  if not goethe.knows_enough(request, 8) then perform goethe.refuse_early_times('{}'); end if;
  return jsonb_build_object(
    'lastId', goethe.last_id()::text,
    'mark', goethe.last_mark()::text,
    'spans', array(
      select goethe.describe_span(s)
      from goethe.spans s
      where number >= coalesce(first_span, 0)
      order by number),
    -- The number of the log's last redaction; see removals.sql.
    'redaction', (
      select redaction::text
      from goethe.removals
      order by removals.redaction desc
      limit 1),
    'hasRetentions', exists (select from goethe.early_retentions),
    -- The features of core's format that a log needs to import the export. Each subquery is null if
    -- no row uses its feature.
    'features', array_remove(
      array[
        -- Types, tags and metadata. Each export names this feature.
        'attributes',
        case when has_times then 'times' end,
        case when goethe.has_early_times('{}') then 'early' end,
        -- The hidden tag of an idempotency key begins with chr(1).
        (select 'idempotency'
         from goethe.tags
         where tag > chr(1) and tag < chr(2)
         limit 1),
        (select 'schedules' from goethe.waiting limit 1),
        (select 'recurrences' from goethe.waiting where recurrence is not null limit 1),
        -- A cursor over a list of topics has the name '*::a:b'.
        (select 'lists' from goethe.cursors where starts_with(topics, '*::') limit 1),
        -- The optional fields of a cursor: what it has inherited, a pause, and its losses.
        (select 'fields'
         from goethe.cursors
         where sources <> '{}'
           or kept_end is not null
           or is_paused
           or number in (select cursor from goethe.losses)
         limit 1)],
      null));
end $$;

-- Opens the SQL cursor 'exported' for a { part } of an export of the events { after } an id. Each
-- row is JSON, or else an event as its `line_of`, a newline, and its payload in base64.
--
-- Named records come in the order of core's keys, which join a topic and a name by a colon.
create function goethe.open_export(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
declare
  exported refcursor := 'exported';
  after_id bigint := request->>'after';
begin
  case request->>'part'
  when 'topics' then
    -- With { heldId }, an import can tell whether its own retention has removed events that this
    -- log holds.
    open exported for
      select json_build_object(
        'topic', topic,
        'firstId', first_id::text,
        'trimmedId', trimmed_id::text,
        'trimmedSequence', trimmed_sequence,
        'trimmedBytes', trimmed_bytes,
        'trimmedMs', trimmed_ms,
        'retention', retention,
        'heldId', case when retention is not null then (goethe.hold_on(topic)).through_id::text end)
      from goethe.topics
      order by topic;
  when 'redactions' then
    -- The redacted events that an earlier export may have had with their content. They have no
    -- payload.
    open exported for
      select goethe.line_of(e) || E'\n'
      from goethe.stored_events e
      where goethe.marks_redaction(metadata) and id <= after_id and octet_length(payload) = 0
      order by id;
  when 'deletions' then
    -- A row is [topic, its last id, the log's last id at that time]. `deleted_id` is null if a
    -- topic was only trimmed.
    open exported for
      select json_build_array(topic, deleted_id::text, deleted_at_id::text)
      from goethe.removals
      where deleted_id > 0 and deleted_at_id >= after_id
      order by topic;
  when 'events' then
    open exported for
      select goethe.line_of(e) || E'\n' || encode(payload, 'base64')
      from goethe.stored_events e
      where id > after_id
      order by id;
  when 'retentions' then
    -- A row is [topic, retention], for a topic that has had no event yet.
    open exported for
      select json_build_array(topic, retention)
      from goethe.early_retentions early
      where not exists (select from goethe.topics t where t.topic = early.topic)
      order by topic;
  when 'reports' then
    -- What projections have reported about themselves.
    open exported for
      select json_build_object(
        'names', names,
        'search', search,
        'version', version,
        'state', state,
        'lastId', last_id::text,
        'updatedAt', updated_at::text,
        'hasHeartbeats', has_heartbeats,
        'error', error,
        'message', message)
      from goethe.projections;
  when 'cursors' then
    open exported for
      select cursor
      from (
        select name, goethe.export_cursor(c) as cursor
        from goethe.cursors c
        union all
        -- Settled letters outlive their cursor. Core keeps them in a cursor without a time.
        select
          name,
          json_build_object(
            'topics', topic,
            'consumer', 'dead-letter-replay',
            'settled', goethe.export_settled(topic, 0))
        from (
          select distinct topic, topic || ':dead-letter-replay' as name
          from goethe.letters
          where is_settled) notes
        where not exists (select from goethe.cursors c where c.name = notes.name)) cursors
      order by name;
  when 'producers' then
    -- A row is [topic, producer, results]. A result is
    -- [the producer's sequence, first id, first sequence in the topic, count].
    open exported for
      select json_build_array(topic, producer, json_agg(
        json_build_array(sequence, first_id::text, first_sequence, count) order by sequence))
      from goethe.producers
      group by topic, producer
      order by topic || ':' || producer;
  when 'waiting' then
    -- The scheduled events.
    open exported for
      select goethe.describe_waiting(w)
      from goethe.waiting w
      order by topic || ':' || key;
  end case;
  return null;
end $$;

-- The next rows of that cursor, up to the one that reaches { bytesMax }. A page without rows closes
-- the cursor.
create function goethe.fetch_export(request jsonb) returns setof text
language plpgsql with fixed plans as $$
declare
  exported refcursor := 'exported';
  bytes_max int := request->>'bytesMax';
  bytes int := 0;
  line text;
begin
  while bytes < bytes_max loop
    fetch exported into line;
    exit when not found;
    return next line;
    bytes := bytes + octet_length(line);
  end loop;
  if bytes = 0 then close exported; end if;
end $$;
