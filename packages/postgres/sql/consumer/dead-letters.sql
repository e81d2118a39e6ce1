-- Dead letters. One commit appends a letter and deletes its delivery. A replay adds a delivery of
-- the letter for its consumer alone, and notes in the same commit that the letter is settled, so
-- that none goes back twice.
--
-- The cursor 'dead-letter-replay' of a dead-letter topic stands behind its settled letters. It is
-- called the cursor of notes. The notes themselves are the rows of `letters`, and outlive that
-- cursor.
--
-- A letter is settled once it was replayed or discarded. Its origins are the event that has failed,
-- and then the origins of that one. { originTopics } joins their topics by tabs.
--
-- `with fixed plans` stands for settings that give each statement one plan; see sql/README.md.

-- Keeps the trims of a topic apart from the calls that settle its dead letters. Those may be many,
-- so the log's lock would stop all appends for too long. Call it before `lock_log`.
create function goethe.lock_letters(of_topic text) returns void language sql as $$
  select pg_advisory_xact_lock('goethe.letters'::regclass::oid::int, hashtext(of_topic))
$$;

-- Trims share that lock, because the log's lock keeps them apart from each other.
create function goethe.share_letters(of_topic text) returns void language sql as $$
  select pg_advisory_xact_lock_shared('goethe.letters'::regclass::oid::int, hashtext(of_topic))
$$;

-- Appends the dead letter { topic, metadata, originTopics, originIds } of a stored event, unless
-- that is gone. The rest comes from the event's row. The caller holds the log's lock, and sets a
-- mark afterwards, which shows the letter to readers. A topic that a letter with { isDefault }
-- creates follows its source: its letters expire with their original events. A special retention,
-- `orphan_mark`, says so.
create function goethe.store_letter(c goethe.cursors, event_id bigint, letter jsonb, now bigint)
returns void language plpgsql as $$
declare
  e goethe.stored_events;
  stored record;
  source text := split_part(letter->>'originTopics', E'\t', 1);
  is_first boolean := not exists (select from goethe.topics where topic = letter->>'topic');
begin
  select * into e
  from goethe.stored_events
  where id = event_id;
  if not found then return; end if;
  -- An event is [type, tags, metadata, offset, length, origin topics, origin ids]. The hidden tags
  -- sort before ' ', and stay behind.
  stored := goethe.store_now(
    letter->>'topic',
    jsonb_build_array(jsonb_build_array(
      e.type,
      array_to_string(array(select tag from unnest(e.tags) tag where tag >= ' '), E'\t'),
      letter->>'metadata',
      0,
      octet_length(e.payload),
      letter->'originTopics',
      letter->'originIds')),
    e.payload,
    now);
  -- The last column is `is_settled`.
  insert into goethe.letters
  values (letter->>'topic', stored.id, stored.sequence, c.consumer, c.topics, source, false);
  if is_first and jsonb_exists(letter, 'isDefault') then
    update goethe.topics
    set retention = goethe.orphan_mark()
    where topic = letter->>'topic' and retention is null;
  end if;
end $$;

-- The cursors of a consumer's name that have a position and read a topic.
create function goethe.readers_of(of_consumer text, topic text) returns goethe.cursors[]
language plpgsql stable as $$
begin
  -- `updated_at` is 0 until a cursor has a position. The names for several topics sort from '*' to
  -- before '*;'.
  return array(
    select c
    from goethe.cursors c
    where c.consumer = of_consumer and c.topics = topic and c.updated_at > 0
    union all
    select c
    from goethe.cursors c
    where c.consumer = of_consumer
      and c.topics >= '*'
      and c.topics < '*;'
      and goethe.is_several(c.topics)
      and goethe.reads(c.topics, topic)
      and c.updated_at > 0);
end $$;

-- The cursor to which a dead letter belongs today. That is the one that gave it up. If that was
-- deleted, or another one has inherited from it, it is the most recent cursor with the same name
-- that reads the event's topic.
create function goethe.owner_of(of_consumer text, consumer_topics text, origin_topic text)
returns goethe.cursors language plpgsql stable as $$
declare
  readers goethe.cursors[] := goethe.readers_of(of_consumer, origin_topic);
begin
  return (
    select readers[n]
    from generate_subscripts(readers, 1) n
    -- False sorts first.
    order by
      exists (select from unnest(readers) other where goethe.has_inherited(other, readers[n])),
      (readers[n]).topics <> consumer_topics,
      (readers[n]).updated_at desc
    limit 1);
end $$;

-- Why a dead letter cannot go back to its owner; null if it can. 'noWorker' means that no query of
-- its workers matches, and 'otherTopics' that the workers with its name run with other topics.
create function goethe.refusal_of_letter(owner goethe.cursors, e goethe.stored_events) returns text
language plpgsql stable as $$
begin
  if owner.number is null then return 'noConsumer'; end if;
  if goethe.count_workers(owner.number) > 0 then
    return case
      when not goethe.is_redacted(e) and goethe.who_wants(owner.number, e) = 'nobody'
        then 'noWorker'
    end;
  end if;
  return case
    when goethe.have_workers(
      array(select number from unnest(goethe.readers_of(owner.consumer, e.origin_topics[1]))))
      then 'otherTopics'
  end;
end $$;

-- Settles the letters that the cursor of notes has passed, and moves it past the settled ones that
-- follow.
create function goethe.pass_letters(inout notes goethe.cursors) language plpgsql as $$
declare
  -- The row of the cursor still has its earlier position.
  earlier_id bigint := (select read_id from goethe.cursors where number = notes.number);
  letter goethe.letters;
begin
  perform goethe.lock_letters(notes.topics);
  update goethe.letters
  set is_settled = true
  where topic = notes.topics and id > earlier_id and id <= notes.read_id;
  -- This passes trimmed events.
  notes := goethe.read_through(notes, notes.read_id);
  for letter in
    select *
    from goethe.letters
    where topic = notes.topics and id > notes.read_id
    order by id
  loop
    exit when not letter.is_settled or letter.sequence <> notes.read_sequence + 1;
    notes.read_id := letter.id;
    notes.read_sequence := letter.sequence;
  end loop;
end $$;

-- Replays or { discards } up to { limit } of the { letters } of a { topic }, each of which is
-- { id, consumer, topics }. Answers their { count }, and those that stay as { refused }:
-- [index, the refusal, the owner's topics]. { outside } counts the letters whose owners are not
-- { within } the permissions of a server's caller.
create function goethe.settle_letters(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
declare
  notes_name jsonb := jsonb_build_object(
    'topics', request->'topic', 'consumer', 'dead-letter-replay');
  count_max numeric := request->>'limit';
  now bigint := goethe.now(request);
  notes goethe.cursors;
  letter record;
  e goethe.stored_events;
  owner goethe.cursors;
  refusal text;
  owners bigint[] := '{}';
  settled goethe.letters[] := '{}';
  count int;
  outside int := 0;
  refused jsonb[] := '{}';
begin
  perform goethe.lock_cursors();
  perform goethe.lock_letters(request->>'topic');
  notes := goethe.cursor_of(notes_name);
  for letter in
    select *
    from rows from (
        jsonb_to_recordset(request->'letters') as (id bigint, consumer text, topics text))
      with ordinality
  loop
    exit when cardinality(settled) >= count_max;
    select * into e
    from goethe.stored_events
    where id = letter.id;
    continue when not found;
    owner := goethe.owner_of(letter.consumer, letter.topics, e.origin_topics[1]);
    if not goethe.are_among(coalesce(owner.topics, letter.topics), request->'within') then
      outside := outside + 1;
      continue;
    end if;
    -- The letter is settled already.
    continue when e.id <= notes.read_id
      or exists (
        select
        from goethe.letters l
        where l.topic = e.topic and l.id = e.id and l.is_settled);
    if not jsonb_exists(request, 'discards') then
      refusal := goethe.refusal_of_letter(owner, e);
      if refusal is not null then
        refused := refused || jsonb_build_array(letter.ordinality - 1, refusal, owner.topics);
        continue;
      end if;
      owner.clock_at := goethe.time_at(owner, now);
      perform goethe.add_delivery(owner, e, true);
      owners := owners || owner.number;
    end if;
    settled := settled || row(
      e.topic, e.id, e.sequence, letter.consumer, letter.topics, e.origin_topics[1],
      true)::goethe.letters;
  end loop;
  -- Raising `wakes` tells the workers that wait to call again.
  update goethe.cursors
  set wakes = wakes + 1
  where number = any (owners);
  insert into goethe.letters
  select distinct *
  from unnest(settled)
  on conflict (topic, id) do update
  set is_settled = true;
  get diagnostics count = row_count;
  if count > 0 then
    notes := goethe.pass_letters(goethe.lock_cursor(notes_name, true));
    notes.updated_at := goethe.now(request);
    perform goethe.save_cursor(notes), goethe.note_change();
  end if;
  return jsonb_build_object('count', count, 'outside', outside, 'refused', refused);
end $$;

-- The replayed letters that a cursor has not handled count as failed again. The caller has the lock
-- of all cursors. Their replays keep trims away from them until the commit, so this needs no
-- `lock_letters`.
create function goethe.withdraw_letters(c goethe.cursors) returns void language plpgsql as $$
declare
  d goethe.deliveries;
begin
  for d in
    select *
    from goethe.deliveries
    where cursor = c.number and is_replay
    order by id
  loop
    update goethe.letters
    set is_settled = false
    where topic = d.topic and id = d.id;
    continue when not found;
    -- The cursor of notes goes back before the letter.
    update goethe.cursors
    set read_id = (goethe.topic_end(d.topic, d.id - 1)).id, read_sequence = d.sequence - 1
    where name = d.topic || ':dead-letter-replay' and read_id >= d.id;
  end loop;
end $$;
