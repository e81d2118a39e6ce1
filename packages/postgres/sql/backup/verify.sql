-- Checks that the tables of the log agree with each other. PostgreSQL itself checks their bytes.
--
-- Each function checks the next { limit } rows of one table in one snapshot, and takes no lock. The
-- request has the primary key of the last checked row as { after }. The answer is
-- { count, after, problems }, and a problem is [topic, key, message].
--
-- `with fixed plans` is a macro for settings that give each statement one plan; see sql/README.md.

-- What is wrong with an event, as the end of a sentence; null if nothing is.
create function goethe.problem_with_event(e goethe.stored_events) returns text
language plpgsql stable as $$
declare
  t goethe.topics := (select stored from goethe.topics stored where stored.topic = e.topic);
  before record := goethe.topic_end(e.topic, e.id - 1);
  -- Unlike `octet_length(e.payload)`, this reads a payload that PostgreSQL stores outside its row.
  size int := octet_length(e.payload || '');
  own_tag text;
begin
  if t.topic is null or e.id < t.first_id or e.id <= t.trimmed_id then
    return 'does not belong to the topic';
  end if;
  if e.sequence <> before.sequence + 1 then
    return format('has the sequence %s, but follows the sequence %s', e.sequence, before.sequence);
  end if;
  -- `topic_bytes` sums the payloads that the topic has had up to an event.
  if before.id > t.trimmed_id and e.topic_bytes - before.bytes <> size and not goethe.is_redacted(e)
  then
    return format('has %s bytes, but was stored with %s', size, e.topic_bytes - before.bytes);
  end if;
  foreach own_tag in array goethe.indexed_tags(e.tags, e.origin_topics) loop
    -- The index leaves out the hidden tags for which no search asks.
    continue when not goethe.needs_entry(own_tag);
    perform
    from goethe.tags stored
    where stored.tag = own_tag and stored.id = e.id;
    if not found then return 'is missing in the index of tags'; end if;
  end loop;
  if goethe.lacks_time_entry(e.id, e.topic, e.type, e.tags) then
    return 'is missing in the index of times';
  end if;
  return null;
end $$;

-- Checks that each event follows the one before, and is in the indexes. A page also ends with the
-- event that reaches { bytesMax }.
create function goethe.verify_events(request jsonb) returns jsonb
language plpgsql stable with fixed plans as $$
begin
  return (
    select jsonb_build_object(
      'count', count(*),
      'after', jsonb_build_array(max(id)::text),
      'problems', jsonb_agg(jsonb_build_array(
          topic, id::text, format('Event %s of topic ''%s'' %s', id, topic, problem)))
        filter (where problem is not null))
    from (
      select (e).id, (e).topic, goethe.problem_with_event(e) as problem
      from (
        select
          e,
          sum(goethe.size_of(e)) over (rows unbounded preceding) - goethe.size_of(e) as bytes_before
        from (
          select e
          from goethe.stored_events e
          where id > coalesce((request->'after'->>0)::bigint, 0)
          order by id
          limit (request->>'limit')::int) first_events) summed
      where bytes_before < (request->>'bytesMax')::int
      offset 0) page);
end $$;

-- Checks that each entry of `tags` has its event. `->-1` takes the last row of the page.
create function goethe.verify_tags(request jsonb) returns jsonb
language plpgsql stable with fixed plans as $$
begin
  return (
    select jsonb_build_object(
      'count', count(*),
      'after', jsonb_agg(jsonb_build_array(tag, id::text))->-1,
      'problems', jsonb_agg(jsonb_build_array(null, id::text, format(
          'The index has a tag for event %s, which is gone or lacks it', id)))
        filter (where is_right is not true))
    from (
      select
        t.tag,
        t.id,
        (select t.tag = any (goethe.indexed_tags(e.tags, e.origin_topics))
         from goethe.stored_events e
         where e.id = t.id) as is_right
      from goethe.tags t
      where (t.tag, t.id)
        > (coalesce(request->'after'->>0, ''), coalesce((request->'after'->>1)::bigint, 0))
      order by t.tag, t.id
      limit (request->>'limit')::int) page);
end $$;

-- Checks that each cursor is within its topics, and that its workers can find all its jobs.
create function goethe.verify_cursors(request jsonb) returns jsonb
language plpgsql stable with fixed plans as $$
declare
  last_id bigint := goethe.last_id();
begin
  return (
    select jsonb_build_object(
      'count', count(*),
      'after', jsonb_build_array(max(name)),
      'problems', jsonb_agg(jsonb_build_array(
          topics, name, format('Cursor ''%s'' of ''%s'' %s', consumer, topics, problem)))
        filter (where problem is not null))
    from (
      select
        name,
        topics,
        consumer,
        case
          when read_id > last_id or read_sequence > (goethe.topic_end(topics, last_id)).sequence
            then 'is beyond the last event'
          when not goethe.has_sound_keys(c) then 'has jobs that get no turn under ''limitEach'''
          when not goethe.has_sound_floors(c) then 'has jobs that its workers do not find'
        end as problem
      from goethe.cursors c
      where name > coalesce(request->'after'->>0, '')
      order by name
      limit (request->>'limit')::int) page);
end $$;

-- Checks that each topic has had an event.
create function goethe.verify_topics(request jsonb) returns jsonb
language plpgsql stable with fixed plans as $$
declare
  last_id bigint := goethe.last_id();
begin
  -- An incomplete import has topics whose events are still to come.
  return (
    select jsonb_build_object(
      'count', count(*),
      'after', jsonb_build_array(max(topic)),
      'problems', jsonb_agg(jsonb_build_array(
          topic, topic, format('Topic ''%s'' has no event, although none was trimmed', topic)))
        filter (where (goethe.topic_end(topic, last_id)).sequence = 0
          and not goethe.is_importing()))
    from (
      select topic
      from goethe.topics
      where topic > coalesce(request->'after'->>0, '')
      order by topic
      limit (request->>'limit')::int) page);
end $$;

-- Checks that the topics have had the events of each producer's results.
create function goethe.verify_producers(request jsonb) returns jsonb
language plpgsql stable with fixed plans as $$
declare
  last_id bigint := goethe.last_id();
  after jsonb := coalesce(request->'after', '["", "", 0]');
begin
  return (
    select jsonb_build_object(
      'count', count(*),
      'after', jsonb_agg(jsonb_build_array(topic, producer, sequence))->-1,
      'problems', jsonb_agg(jsonb_build_array(
          topic,
          concat_ws(':', topic, producer, sequence),
          format('Producer ''%s'' has appended events that topic ''%s'' lacks', producer, topic)))
        filter (where first_sequence + count - 1 > (goethe.topic_end(topic, last_id)).sequence))
    from (
      select *
      from goethe.producers
      where (topic, producer, sequence) > (after->>0, after->>1, (after->2)::bigint)
      order by topic, producer, sequence
      limit (request->>'limit')::int) page);
end $$;
