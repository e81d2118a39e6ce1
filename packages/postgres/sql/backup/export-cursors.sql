-- The rows of the part 'cursors' of an export; see export.sql. export-cursors.ts turns each into
-- core's record of a cursor.
--
-- Deliveries and ranges are arrays, because a cursor may have very many. The previous release reads
-- them too, so an array only grows at its end. Ids are text, because a number of JavaScript cannot
-- hold them. cursor-topics.sql explains the names for topics.

-- The name for the topics that all these names have; null if they have none in common.
create function goethe.common_topics(names text[]) returns text language sql immutable as $$
  -- This counts the listed topics that all names have.
  select case count(*)
    -- Without any, only a prefix can be within all the others. '*' serves an empty list of names.
    when 0 then (
      select name
      from unnest(names || '*'::text) name
      where not exists (select from unnest(names) other where not goethe.covers(other, name))
      limit 1)
    when 1 then min(topic)
    else '*::' || string_agg(topic, ':')
  end
  from (
    select distinct topic
    from unnest(names) name, unnest(goethe.list_in(name)) topic) listed
  where not exists (select from unnest(names) name where not goethe.reads(name, topic))
$$;

-- The rows of `inherited` with the cursor and the topics of this one, as core's `FinishedEvents`.
-- Null if they have no event. inheritance.sql explains these rows.
--
-- A range is [first_position, last_id]. Its first position is a sequence for one topic, and an id
-- for several.
create function goethe.export_inherited(i goethe.inherited) returns json
language plpgsql stable as $$
declare
  topics text := goethe.common_topics(i.within);
  -- The gaps between the open events. Each has the ids above its lower end, up to and including its
  -- upper end. One id beyond `through_id` closes the last gap.
  finished int8multirange := (
    select range_agg(int8range(after, id - 1))
    from goethe.inherited own,
      lateral (
        select id, lag(id, 1, own.after_id) over (order by id) as after
        from unnest(own.open_ids || (own.through_id + 1)) id
        where id > own.after_id and id <= own.through_id + 1) gaps
    where (own.cursor, own.within, own.outside) = (i.cursor, i.within, i.outside)
      and after < id - 1);
begin
  return (
    select json_build_object(
      'topics', topics,
      'except', i.outside,
      'ranges', json_agg(json_build_array(first_position::text, last_id::text) order by ids))
    from (
      select
        ids,
        case
          when goethe.is_several(topics) then lower(ids)
          else (goethe.topic_end(topics, lower(ids))).sequence
        end + 1 as first_position,
        upper(ids) as last_id
      from unnest(finished) ids) ranges
    where topics is not null
    having count(*) > 0);
end $$;

-- The deliveries of a cursor whose events exist: either its replays or its other jobs. Each is
-- [topic, id, sequence, attempts, delay_ms, before, is_interrupted].
create function goethe.export_deliveries(c goethe.cursors, are_replays boolean) returns json
language plpgsql stable as $$
begin
  return (
    select coalesce(
      json_agg(
        json_build_array(
          topic, id::text, sequence, attempts, delay_ms, before::text, is_interrupted)
        order by id),
      '[]')
    from (
      select
        topic,
        id,
        sequence,
        attempts,
        -- The delay of a retry, which counts from the cursor's `updated_at`. Both times are in
        -- nanoseconds, and `due_at` is in the time of the cursor.
        case
          when lease is null and due_at is not null
            then greatest((due_at - c.clock_offset) / 1000000 - c.updated_at / 1000000, 0)
        end as delay_ms,
        -- For one topic, the id of its previous event. For several, the number of finished events
        -- since the previous delivery.
        case
          when are_replays then 0
          when goethe.is_several(c.topics)
            then goethe.count_between(c.topics, coalesce(previous_id, id), id - 1)
          else (goethe.topic_end(topic, id - 1)).id
        end as before,
        -- Such a job was begun, although it has neither an attempt nor a delay: its program has
        -- given it back (`went_back`), or its lease has run out (`is_suspect`).
        attempts = 0 and (went_back or is_suspect) and (lease is not null or due_at is null)
          as is_interrupted
      from (
        select *, lag(id) over (order by id) as previous_id
        from goethe.open_deliveries(c.number, null)
        where is_replay = are_replays) d) described);
end $$;

-- The dead letters of a topic that are settled after an id, as ranges
-- [first_sequence, last_sequence, last_id].
create function goethe.export_settled(of_topic text, after bigint) returns json
language plpgsql stable as $$
begin
  return (
    select json_agg(
      json_build_array(first_sequence, last_sequence, last_id::text) order by first_sequence)
    from (
      select min(sequence) as first_sequence, max(sequence) as last_sequence, max(id) as last_id
      from (
        -- Consecutive sequences have the same `run`.
        select id, sequence, sequence - row_number() over (order by id) as run
        from goethe.letters
        where topic = of_topic and id > after and is_settled) settled
      group by run) runs);
end $$;

-- One cursor, as the type `ExportedCursor` of export-cursors.ts.
create function goethe.export_cursor(c goethe.cursors) returns json language plpgsql stable as $$
begin
  return json_build_object(
    'topics', c.topics,
    'consumer', c.consumer,
    'readId', c.read_id::text,
    'readSequence', c.read_sequence,
    'updatedAt', c.updated_at::text,
    -- Cursors that inherit name this number in their `sources`. An import may have made it
    -- negative.
    'session', abs(c.last_use),
    'hold', c.hold,
    'boundedHold', c.bounded_hold,
    'isPaused', c.is_paused,
    'query', c.query,
    'loss', (
      select json_build_object(
        'count', l.count,
        'at', l.at::text,
        'isReported', l.count = c.reported_losses)
      from goethe.losses l
      where l.cursor = c.number and l.count > 0),
    -- The last event that a trim has taken before the cursor got it; see missed-events.sql.
    'missedTo', goethe.missed_by(c, c.query)::text,
    'deliveries', goethe.export_deliveries(c, false),
    'replays', goethe.export_deliveries(c, true),
    -- The number of finished events after the last delivery.
    'lastFinished', goethe.count_between(
      c.topics,
      (select coalesce(max(id), c.read_id)
       from goethe.open_deliveries(c.number, null)
       where not is_replay),
      c.read_id),
    -- Only the cursor that records the retried and discarded dead letters of its topic has these.
    'settled', case when goethe.is_notes(c) then goethe.export_settled(c.topics, c.read_id) end,
    -- inheritance.sql explains the remaining fields.
    'sources', c.sources,
    'keptEnd', case when goethe.waits_to_inherit(c) then c.kept_end::text end,
    'hasHeir', exists (
      select
      from goethe.namesakes(c.topics, c.consumer) target
      where jsonb_exists(target.sources, c.topics)),
    'finished', array(
      select goethe.export_inherited(i)
      from (
        -- One row stands for all those with the same topics.
        select distinct on (own.within, own.outside) own as i
        from goethe.inherited own
        where cursor = c.number
        order by own.within, own.outside, number) firsts
      order by (i).number));
end $$;
