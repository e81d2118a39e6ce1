-- The steps of an import that give the log the topics and the events of the export; see import.sql.
--
-- `imported_topics` has the topics of the export, and `theirs` is one of its rows. A topic with
-- another `first_id` was deleted and created again. `trimmed_id` is the last id that a trim has
-- removed from a topic.
--
-- `with fixed plans` stands for planner settings that make the plans independent of statistics.

-- Repeats trims and deletions in the log's topics { after } a name. Answers the name for the next
-- step, or null.
create function goethe.import_removals(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
declare
  after text := request->>'after';
  last_id bigint := goethe.last_id();
  now bigint := goethe.now(request);
  -- Each topic and each removed event counts as one.
  work_left int := 1000;
  t goethe.topics;
  theirs goethe.imported_topics;
  is_deleted boolean;
  step record;
begin
  perform goethe.lock_import(request);
  for t in
    select *
    from goethe.topics
    where topic > request->>'after'
    order by topic
  loop
    if work_left <= 0 then return to_jsonb(after); end if;
    select * into theirs
    from goethe.imported_topics
    where topic = t.topic;
    is_deleted := not found or theirs.first_id > t.first_id;
    if is_deleted or theirs.trimmed_id > t.trimmed_id then
      -- This bounds one step of the removal. The nulls set no limit by sequence or by bytes.
      step := goethe.next_step(
        t, last_id, case when is_deleted then last_id else theirs.trimmed_id end, null, null);
      work_left := work_left - goethe.remove_events(t, step.end_id, now);
      if not step.is_last then return to_jsonb(after); end if;
    end if;
    if is_deleted then
      delete from goethe.topics
      where topic = t.topic;
      perform goethe.note_deletion(t.topic, now);
    end if;
    after := t.topic;
    work_left := work_left - 1;
  end loop;
  return null;
end $$;

-- Adds or updates the export's topics { after } a name. Answers the name for the next step, or
-- null.
create function goethe.apply_topics(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
declare
  last_id bigint := goethe.last_id();
  theirs goethe.imported_topics;
  own goethe.topics;
begin
  perform goethe.lock_import(request);
  for theirs in
    select *
    from goethe.imported_topics
    where topic > request->>'after'
    order by topic
    limit 2000
  loop
    select * into own
    from goethe.topics
    where topic = theirs.topic;
    if not found and theirs.first_id > last_id then
      insert into goethe.topics (topic, first_id)
      values (theirs.topic, theirs.first_id)
      returning * into own;
    end if;
    -- The log has deleted the topic itself, or has nothing to change.
    continue when own.first_id is distinct from theirs.first_id
      or (own.trimmed_id >= theirs.trimmed_id
        and own.retention is not distinct from theirs.retention);
    -- `held_by` and `due_at` make the next run of retention look at the topic.
    update goethe.topics
    set retention = theirs.retention,
      held_by = '',
      due_at = 0,
      trimmed_ms = case
        when theirs.trimmed_id > trimmed_id then theirs.trimmed_ms else trimmed_ms end,
      trimmed_id = greatest(trimmed_id, theirs.trimmed_id),
      trimmed_sequence = greatest(trimmed_sequence, theirs.trimmed_sequence)
    where topic = theirs.topic;
    if theirs.trimmed_id > own.trimmed_id then
      perform goethe.note_trim(theirs.topic, theirs.trimmed_id, goethe.now(request));
      perform goethe.note_trimmed_ids(theirs.topic, theirs.trimmed_id);
    end if;
  end loop;
  return to_jsonb(theirs.topic);
end $$;

-- Notes deleted topics, each as [topic, its last id, the log's last id at that time].
create function goethe.import_deletions(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
declare
  note jsonb;
begin
  perform goethe.lock_import(request);
  for note in select jsonb_array_elements(request->'rows') loop
    insert into goethe.removals as known
      (topic, number, removed_id, is_deleted, deleted_id, deleted_at_id)
    values (
      note->>0,
      goethe.next_removal(goethe.now(request)),
      (note->>1)::bigint,
      not exists (select from goethe.topics where topic = note->>0),
      (note->>1)::bigint,
      (note->>2)::bigint)
    on conflict (topic) do update
    set removed_id = greatest(known.removed_id, excluded.removed_id),
      deleted_id = greatest(known.deleted_id, excluded.deleted_id),
      deleted_at_id = greatest(known.deleted_at_id, excluded.deleted_at_id);
  end loop;
  return null;
end $$;

-- Redacts the events that the exported log has redacted, each as [id, tags, metadata]. It brings no
-- tag back.
create function goethe.import_redactions(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
begin
  perform goethe.lock_import(request);
  perform goethe.note_redaction(
    array(
      select goethe.redact_event(
        e.id,
        goethe.hash_of(e.tags, e.metadata),
        array(select tag from unnest(e.tags) tag where tag = any (theirs.tags)),
        theirs.metadata)
      from jsonb_array_elements(request->'rows') given,
        lateral (select string_to_array(given->>1, E'\t') as tags, given->>2 as metadata) theirs,
        lateral (select * from goethe.stored_events where id = (given->>0)::bigint offset 0) e
      -- An event that an earlier import has redacted needs no new removal.
      where e.metadata is distinct from theirs.metadata
        or not e.tags <@ theirs.tags
        or octet_length(e.payload) > 0),
    goethe.now(request));
  return null;
end $$;

-- Inserts the next events, and answers their { count } and { bytes }. The request has { payloads }
-- in base64, and { topics }, each as [topic, events]. An event is
-- [id, sequence, the event as `store` takes it, consumer, its topics]. The last two are those of a
-- dead letter. `store` takes [type, tags, metadata, offset, length, origin topics, origin ids]. An
-- export may still have events that are trimmed.
create function goethe.import_events(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
declare
  payloads bytea := decode(request->>'payloads', 'base64');
  last_id bigint := goethe.last_id();
  result record;
begin
  perform goethe.lock_import(request);
  with listed as materialized (
    select
      of_topic->>0 as topic,
      e.*,
      before.bytes + e.bytes as topic_bytes,
      t.trimmed_id is null or e.sequence <> before.sequence + e.n as is_out_of_sequence
    from jsonb_array_elements(request->'topics') of_topic
      left join lateral (
        select trimmed_id
        from goethe.topics
        where topic = of_topic->>0
        offset 0) t on true,
      goethe.topic_end(of_topic->>0, last_id) before,
      lateral (
        select
          (given->>0)::bigint as id,
          (given->1)::bigint as sequence,
          given->2 as event,
          given->>3 as consumer,
          given->>4 as consumer_topics,
          row_number() over so_far as n,
          sum((given->2->4)::int) over so_far as bytes
        from jsonb_array_elements(of_topic->1) given
        where (given->>0)::bigint > coalesce(t.trimmed_id, 0)
        window so_far as (rows unbounded preceding)) e),
  stored as (
    insert into goethe.stored_events
      (id, sequence, topic_bytes, topic, type, tags, metadata, payload, origin_topics, origin_ids)
    select
      id,
      sequence,
      topic_bytes,
      topic,
      event->>0,
      string_to_array(event->>1, E'\t'),
      event->>2,
      substr(payloads, (event->3)::int + 1, (event->4)::int),
      string_to_array(event->>5, E'\t'),
      string_to_array(event->>6, E'\t')::bigint[]
    from listed
    order by id
    returning id, goethe.indexed_tags(tags, origin_topics) as tags),
  tagged as (
    insert into goethe.tags
    select *
    from (select unnest(tags) as tag, id from stored) entries
    where goethe.needs_entry(tag)),
  lettered as (
    insert into goethe.letters
    select topic, id, sequence, consumer, consumer_topics, split_part(event->>5, E'\t', 1), false
    from listed
    where consumer is not null)
  select
    count(*),
    coalesce(sum((event->4)::int), 0) as bytes,
    min(topic) filter (where is_out_of_sequence) as out_of_sequence,
    array_agg(topic) filter (where goethe.marks_redaction(event->>2)) as redacted,
    -- The hidden tag with the time of an event that is out of order begins with chr(5).
    bool_or(strpos(event->>1, chr(5)) > 0) as has_times
  into result
  from listed;
  if result.out_of_sequence is not null then
    raise 'The export lacks events of topic ''%'', or the topic itself', result.out_of_sequence
      using errcode = 'GT012';
  end if;
  if result.has_times then perform goethe.list_times(last_id, goethe.last_id()); end if;
  -- A state that `fold` has kept in the exported log may have their content.
  if result.redacted is not null then
    perform goethe.note_redaction(result.redacted, goethe.now(request));
  end if;
  -- Readers see the events up to the last mark.
  insert into goethe.marks (id)
  values ((request->>'lastId')::bigint);
  return jsonb_build_object('count', result.count, 'bytes', result.bytes);
end $$;
