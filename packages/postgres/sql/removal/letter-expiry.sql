-- Removes the dead letters at the start of a `TOPIC/dead-letters` that has no retention of its own.
-- letter-expiry.ts in core has the same rule.
--
-- No letter goes before its original. Then a finished one goes at once. An open one has the hold of
-- its consumer, and goes only for the age of its original or for the limit of bytes.
--
-- An event without `isDefault`, such as a letter of release 0.14, goes only if `follows_source`
-- holds, and only for its own age or for the limit of bytes. The same applies to the letter of
-- another topic. Every open letter has its hold.
--
-- An imported letter has the id of another log in its origin. So any event that has arrived before
-- it may be its original.
--
-- The source is TOPIC, and a letter's original is the event that has failed there. A letter is open
-- until it is retried, discarded or redacted. 13 is the length of '/dead-letters'.
-- `with fixed plans` stands for planner settings that make the plans independent of statistics.

-- The `deadLetter` in the metadata of an event. The error may have text that jsonb refuses.
create function goethe.origin_of(metadata text) returns jsonb language sql stable as $$
  select goethe.json_of(convert_to(
    regexp_replace(metadata, '\\u(0000|[dD][89a-fA-F]..)', '\\ufffd', 'g'), 'UTF8'))->'deadLetter'
$$;

-- A retention with this impossible count says that the letters follow their source, and have no
-- limits of their own. Core calls it `followingMark`.
create function goethe.orphan_mark() returns jsonb language sql immutable as $$
  select '{"count": 9007199254740990}'::jsonb
$$;

-- Whether a retention has more than a mark; see `withoutMark` in core.
create function goethe.has_limit(retention jsonb) returns boolean language sql immutable as $$
  select coalesce(
    retention - 'count' <> '{}' or retention->'count' < goethe.orphan_mark()->'count', false)
$$;

create function goethe.letter_retention(source jsonb) returns jsonb language sql stable as $$
  select nullif(
    jsonb_strip_nulls(jsonb_build_object('ageMs', source->'ageMs', 'bytes', source->'bytes')), '{}')
$$;

-- Release 0.14 has copied the age and the bytes of the source instead, which means the same.
create function goethe.follows_source(letters jsonb, source jsonb) returns boolean
language sql stable as $$
  select coalesce(letters @> goethe.orphan_mark(), false)
    or letters is not distinct from goethe.letter_retention(source)
$$;

-- Replaces such a copy by the mark. Call it before the retention of the source changes, because the
-- copy would then look like a retention of its own. The caller holds the log's lock.
create function goethe.mark_following_letters(source text, letters text) returns void
language plpgsql as $$
declare
  own jsonb := goethe.retention_of(letters);
begin
  if own is null and not exists (select from goethe.topics where topic = letters) then
    return;
  end if;
  perform goethe.mark_following_letters(letters, letters || '/dead-letters');
  if own = goethe.orphan_mark() or not goethe.follows_source(own, goethe.retention_of(source)) then
    return;
  end if;
  update goethe.topics
  set retention = goethe.orphan_mark(), held_by = '', due_at = 0
  where topic = letters;
  update goethe.early_retentions
  set retention = goethe.orphan_mark()
  where topic = letters;
end $$;

-- The topic of which a `TOPIC/dead-letters` is a part. See `letterTopicOf` in core for the sources
-- that only its first letter tells. Null if it has no events.
create function goethe.source_of_letters(t goethe.topics) returns text
language plpgsql stable as $$
declare
  source text;
begin
  select origin_topics[1] into source
  from goethe.stored_events
  where topic = any (array[t.topic]) and id > t.trimmed_id
  order by topic, id
  limit 1;
  if not found then return null; end if;
  -- A name has at most 255 bytes, so the letters of a longer source have a hash in their name.
  -- Those of the server's own topics begin with '_'.
  if octet_length(source) > 242 or t.topic = '_' || source || '/dead-letters' then
    return source;
  end if;
  return left(t.topic, -13);
end $$;

-- The same for any name of dead letters. Without events, the name alone tells.
create function goethe.source_of_name(letters text) returns text language plpgsql stable as $$
begin
  return coalesce(
    (select goethe.source_of_letters(t) from goethe.topics t where t.topic = letters),
    left(letters, -13));
end $$;

-- The limits that dead letters have if they follow their topic.
create function goethe.followed_limits(letters text) returns jsonb language plpgsql stable as $$
begin
  return goethe.letter_retention(goethe.limits_of(goethe.source_of_name(letters)));
end $$;

-- True if `set_retention` gives dead letters the limits of their topic, so that they follow it.
create function goethe.would_follow(of_topic text, retention jsonb) returns boolean
language plpgsql stable as $$
begin
  if retention is null or right(of_topic, 13) <> '/dead-letters' then return false; end if;
  return goethe.follows_source(retention, goethe.followed_limits(of_topic));
end $$;

-- True for a topic in which only the expiry of letters removes events, whatever its retention says.
create function goethe.is_following(t goethe.topics) returns boolean language plpgsql stable as $$
begin
  if right(t.topic, 13) <> '/dead-letters' then return false; end if;
  return goethe.follows_source(t.retention, goethe.retention_of(goethe.source_of_name(t.topic)));
end $$;

-- Whether a dead letter is neither retried, discarded nor redacted. An imported one has no row in
-- `letters` until it is settled.
create function goethe.is_open_letter(e goethe.stored_events) returns boolean
language sql stable as $$
  select not goethe.is_redacted(e)
    and not exists (
      select from goethe.letters l where l.topic = e.topic and l.id = e.id and l.is_settled)
$$;

-- The latest id that the original can have, from which a bounded hold counts. A letter with a time
-- of its own was imported.
create function goethe.original_id_of(e goethe.stored_events) returns bigint
language sql stable as $$
  select case when goethe.is_out_of_order(e.tags) then e.id else e.origin_ids[1] end
$$;

-- Whether a consumer holds its open dead letter. Bounded holds keep only one that `is_young`.
create function goethe.holds_letter(e goethe.stored_events, is_young boolean)
returns boolean language plpgsql stable as $$
declare
  origin jsonb := goethe.origin_of(e.metadata);
  source text := e.origin_topics[1];
  owner goethe.cursors := goethe.owner_of(
    origin->>'consumer', coalesce(origin->>'consumerTopics', source), source);
begin
  return coalesce(owner.hold or (owner.bounded_hold and is_young), false);
end $$;

-- A consumer that has yet to handle a retried dead letter in a topic, or that holds an open one.
create function goethe.letter_holder(of_topic text, bound_id bigint) returns text
language plpgsql stable as $$
begin
  return coalesce(
    goethe.replay_holder(of_topic),
    (select goethe.origin_of(e.metadata)->>'consumer'
     from goethe.stored_events e
     where e.topic = any (array[of_topic])
       and e.id > goethe.gone_through(of_topic)
       and e.origin_topics is not null
       and goethe.is_open_letter(e)
       and goethe.holds_letter(e, goethe.original_id_of(e) > bound_id)
     order by e.topic, e.id
     limit 1));
end $$;

create function goethe.text_of_time(at bigint) returns text language sql stable as $$
  select to_char(
    to_timestamp(at / 1000000 / 1000.0) at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"')
$$;

-- Whether an event is too old for a request of `trim`. `at` is its time as ISO text if it is out of
-- order. Such texts sort like their times, and no value from an import can make that fail.
create function goethe.is_too_old(id bigint, at text, request jsonb) returns boolean
language sql stable as $$
  select coalesce(bool_or(id <= last_id and case
    when at is null then id <= last_time
    else last_time > 0 and at collate "C" <= goethe.text_of_time(last_time)
  end), false)
  from (
    values
      (case when jsonb_exists(request, 'byTime') then id else (request->>'throughId')::bigint end,
        (request->>'throughId')::bigint),
      ((request->>'lateId')::bigint, (request->>'lateTime')::bigint)) bounds (last_id, last_time)
$$;

-- The id through which a request of `trim` may remove the dead letters of { lettersOf }. It stops
-- once `count_max` may go, and changes nothing. { letterBytes } is the limit of bytes. In a
-- preview, the originals up to `planned_id` count as gone.
create function goethe.last_expired_letter(
  t goethe.topics, request jsonb, count_max int, planned_id bigint default null
) returns bigint language plpgsql stable as $$
declare
  source goethe.topics := (select s from goethe.topics s where s.topic = request->>'lettersOf');
  is_followed boolean := goethe.follows_source(
    t.retention, goethe.retention_of(request->>'lettersOf'));
  bound_id bigint := coalesce(
    (request->>'holdBoundId')::bigint, goethe.hold_bound_at(goethe.now(request)));
  bytes_left bigint := (goethe.topic_end(t.topic, goethe.last_id())).bytes - t.trimmed_bytes;
  -- The first event of the source that stays.
  first_id bigint := (
    select id
    from goethe.stored_events
    where topic = any (array[source.topic]) and id > greatest(source.trimmed_id, planned_id)
    order by topic, id
    limit 1);
  through bigint := t.trimmed_id;
  count int := 0;
  e goethe.stored_events;
  original_id bigint;
  is_letter boolean;
  is_deleted boolean;
  is_part boolean;
  is_beyond_bytes boolean;
  is_expired boolean;
begin
  if t.retention is not null and not is_followed then return through; end if;
  for e in
    select *
    from goethe.stored_events
    where topic = any (array[t.topic]) and id > t.trimmed_id
    order by topic, id
  loop
    is_letter := e.origin_topics[1] is not distinct from request->>'lettersOf';
    is_deleted := source.topic is null or e.origin_ids[1] < source.first_id;
    original_id := case
      when is_letter and not is_deleted then goethe.original_id_of(e) else e.id end;
    exit when is_letter and first_id <= original_id;
    bytes_left := bytes_left - greatest(octet_length(e.payload), 1);
    is_beyond_bytes := coalesce(bytes_left >= (request->>'letterBytes')::bigint, false);
    -- A deletion redacts its letters. Other letters without an original come from an import.
    -- `is_part` marks a letter that goes with its original, whatever the topic's retention is.
    is_part := is_letter and (
      coalesce(goethe.origin_of(e.metadata)->'isDefault' = 'true', false)
      or (is_deleted and goethe.is_redacted(e)));
    -- A trim of the source removes only letters. Only a run of retention has { holdBoundId }.
    exit when not (
      is_part or (is_followed and (is_letter or jsonb_exists(request, 'holdBoundId'))));
    is_expired := is_beyond_bytes or case
      when is_part and not is_deleted
        then goethe.is_too_old(e.origin_ids[1], goethe.origin_of(e.metadata)->>'time', request)
      else goethe.is_too_old(
        e.id, goethe.text_of_time(nullif(goethe.time_of(e.id, e.tags), e.id)), request)
    end;
    if e.origin_topics is not null and goethe.is_open_letter(e) then
      exit when not is_expired
        or goethe.holds_letter(e, not is_beyond_bytes and original_id > bound_id);
    else
      exit when not (is_expired or is_part);
    end if;
    count := count + 1;
    through := e.id;
    exit when count >= count_max;
  end loop;
  return through;
end $$;

-- The retention of a topic, or else that of the topic of which it is a part.
create function goethe.limits_of(of_topic text) returns jsonb language plpgsql stable as $$
declare
  own jsonb := goethe.retention_of(of_topic);
begin
  if not own @> goethe.orphan_mark() or right(of_topic, 13) <> '/dead-letters' then
    return own;
  end if;
  return goethe.limits_of(left(of_topic, -13));
end $$;

-- Looks at the first letter of up to { limit } dead-letter topics { after } a name. Answers the
-- { topics } in which it may go by { dueBy }, and the next { after }, which is null at the end.
create function goethe.due_letters(request jsonb) returns jsonb
language plpgsql stable with fixed plans as $$
declare
  due_by bigint := request->>'dueBy';
  after text collate "C" := request->>'after';
  source text;
  t goethe.topics;
  limits jsonb;
  due jsonb[] := '{}';
begin
  if goethe.is_importing() then return '{"topics": [], "after": null}'; end if;
  for n in 1 .. (request->>'limit')::int loop
    select * into t
    from goethe.topics
    where topic > after and right(topic, 13) = '/dead-letters'
    order by topic
    limit 1;
    after := t.topic;
    exit when not found;
    source := goethe.source_of_letters(t);
    continue when source is null;
    limits := goethe.limits_of(source);
    continue when t.trimmed_id = goethe.last_expired_letter(
      t,
      request || jsonb_build_object(
        'lettersOf', source,
        'letterBytes', limits->'bytes',
        'lateId', due_by,
        'lateTime',
          greatest(due_by - (limits->>'ageMs')::numeric * 1000000, 0)::bigint),
      1);
    due := due || jsonb_build_object('topic', after, 'source', source, 'limits', limits);
  end loop;
  return jsonb_build_object('topics', due, 'after', after);
end $$;
