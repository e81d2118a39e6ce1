-- Remembers which topics have lost events, or their content. Readers learn from it that a trim has
-- overtaken them, and `fold` learns whether a kept state is still right.
--
-- Each step of a trim, a redaction or a deletion gets a number under the log's lock. The numbers
-- ascend, and they follow the clock, so a restored log does not give a number to a second removal.
--
-- `removals` has one row for each such topic, with the `number` of its last removal and that of its
-- last `redaction`. `removed_id` is the highest id that it has lost. The row with the empty name
-- stands for all rows that the log has forgotten.
--
-- `with fixed plans` stands for settings that give each statement one plan; see sql/README.md.

-- The number for the next removal.
create function goethe.next_removal(now bigint) returns bigint language plpgsql stable as $$
begin
  return greatest(now, (select number + 1 from goethe.removals order by number desc limit 1));
end $$;

-- Notes that a topic has lost its events up to an id.
create function goethe.note_trim(of_topic text, through bigint, now bigint) returns void
language plpgsql as $$
declare
  next bigint := goethe.next_removal(now);
begin
  insert into goethe.removals (topic, number, removed_id)
  values (of_topic, next, through)
  on conflict (topic) do update
  set number = next, removed_id = through, is_deleted = false;
end $$;

-- Call this after `note_trim`. It adds a row to `trims` with the trim's number, and its first and
-- last id. Beyond 32 rows, it joins the oldest two.
create function goethe.note_trimmed_ids(of_topic text, first_id bigint) returns void
language plpgsql as $$
begin
  update goethe.removals
  set trims = case
      when array_length(trims, 1) >= 32
        then array[[trims[2][1], trims[1][2], trims[2][3]]] || trims[3:]
      else trims
    end || array[[number, first_id, removed_id]]
  where topic = of_topic;
end $$;

-- The steps of a deletion call this, so that they stop no read.
create function goethe.forget_trimmed_ids(of_topic text) returns void language plpgsql as $$
begin
  update goethe.removals
  set trims = null
  where topic = of_topic and trims is not null;
end $$;

create function goethe.note_redaction(topics text[], now bigint) returns void language plpgsql as $$
declare
  next bigint := goethe.next_removal(now);
begin
  insert into goethe.removals (topic, number, redaction)
  select distinct unnest(topics), next, next
  on conflict (topic) do update
  set number = next, redaction = next, is_deleted = false;
end $$;

-- Notes the topic's last id as `deleted_id`, and that of the log as `deleted_at_id`. `note_trim`
-- has noted the topic's events before. Readers are not told of a server's own topics, which begin
-- with '.stream/'.
create function goethe.note_deletion(of_topic text, now bigint) returns void language plpgsql as $$
begin
  update goethe.removals
  set number = goethe.next_removal(now),
    redaction = 0,
    trims = null,
    is_deleted = true,
    deleted_id = case when not starts_with(topic, '.stream/') then removed_id end,
    deleted_at_id = goethe.last_id()
  where topic = of_topic;
end $$;

-- Forgets some of the topics that were deleted before the time { before }. Answers whether there
-- were any.
create function goethe.forget_deletions(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
declare
  before bigint := request->>'before';
begin
  -- This look saves the lock if there is nothing to forget.
  perform
  from goethe.removals
  where is_deleted and number < before
  order by number
  limit 1;
  if not found then return 'false'; end if;
  perform goethe.lock_log();
  with forgotten as (
    delete from goethe.removals
    where topic = any (array(
      select topic
      from goethe.removals
      where is_deleted and number < before
      order by number
      limit 1000))
    returning number)
  insert into goethe.removals as kept (topic, number)
  select '', number
  from forgotten
  order by number desc
  limit 1
  on conflict (topic) do update
  set number = greatest(kept.number, excluded.number);
  return 'true';
end $$;

-- One of the topics of a search that lack their first event. A prefix selects neither the topics of
-- dead letters, whose suffix has 13 characters, nor a server's own.
create function goethe.trimmed_topic(search jsonb) returns text language plpgsql stable as $$
declare
  s goethe.search := jsonb_populate_record(null::goethe.search, search);
begin
  if s.topics is not null then
    return (
      select topic
      from (select * from goethe.topics where topic = any (s.topics) offset 0) listed
      where trimmed_sequence > 0
      limit 1);
  end if;
  return (
    select r.topic
    from goethe.removals r
    where r.topic >= s.prefix
      and r.topic < goethe.prefix_end(s.prefix)
      and not r.is_deleted
      and r.removed_id > 0
      and right(r.topic, 13) <> '/dead-letters'
      and not starts_with(r.topic, '.stream/')
      and (select t.trimmed_sequence from goethe.topics t where t.topic = r.topic) > 0
    order by r.topic
    limit 1);
end $$;

-- The retentions of those of these topics that have one.
create function goethe.retentions_of(topics jsonb) returns jsonb language plpgsql stable as $$
begin
  return to_jsonb(array(
    select retention
    from jsonb_array_elements_text(topics) topic, goethe.retention_of(topic) retention
    where retention is not null));
end $$;

-- The numbers of the last removal and of the last redaction in the topics of a search, as
-- { removal, redaction }. They may be too high, which only makes `fold` check or read again. A
-- forgotten deletion counts for every topic: otherwise, a state from before that deletion would
-- look current again. completeness.ts in core explains { trimmedTopic, retentions }. Release 0.14
-- reads { hasTrims }, which covers only named topics.
create function goethe.last_removals(search jsonb) returns jsonb language plpgsql stable as $$
declare
  s goethe.search := jsonb_populate_record(null::goethe.search, search);
  last_removal bigint;
  last_redaction bigint;
  topic_count int;
  trimmed text;
begin
  if s.topics is not null then
    select max(number), max(redaction)
    into last_removal, last_redaction
    from (select * from goethe.removals where topic = any (s.topics) offset 0) listed;
  elsif s.prefix <> '' then
    select max(number), max(redaction), count(*)
    into last_removal, last_redaction, topic_count
    from (
      select *
      from goethe.removals
      where topic >= s.prefix and topic < goethe.prefix_end(s.prefix)
      order by topic
      limit 101) first_topics;
  end if;
  if s.prefix = '' or topic_count > 100 then
    -- The numbers of the whole log stand in for a prefix with more than 100 such topics.
    last_removal := (select number from goethe.removals order by number desc limit 1);
    last_redaction := (select redaction from goethe.removals order by redaction desc limit 1);
  end if;
  if last_removal is not null then trimmed := goethe.trimmed_topic(search); end if;
  return jsonb_build_object(
    'removal', greatest(
      0, last_removal, (select number from goethe.removals where topic = ''))::text,
    'redaction', coalesce(last_redaction, 0)::text,
    'hasTrims', s.topics is not null and trimmed is not null,
    'trimmedTopic', trimmed,
    'retentions', goethe.retentions_of(to_jsonb(s.topics)));
end $$;
