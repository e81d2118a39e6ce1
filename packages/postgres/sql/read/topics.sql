-- Lists and describes topics.
--
-- A topic exists for readers once its `first_id` is at most the last mark. `trimmed_id`,
-- `trimmed_sequence` and `trimmed_bytes` tell what it has lost at its start.

-- The names for { prefix, after, limit }, and for one of { trimmedAfter, deletedAfter }.
create function goethe.list_topics(request jsonb) returns jsonb
language plpgsql stable with fixed plans as $$
declare
  prefix text := request->>'prefix';
  after text := coalesce(request->>'after', '');
  count_max int := request->>'limit';
  trimmed_after bigint := request->>'trimmedAfter';
  deleted_after bigint := request->>'deletedAfter';
  mark bigint := goethe.last_mark();
begin
  if trimmed_after is null and deleted_after is null then
    return to_jsonb(array(
      select t.topic
      from goethe.topics t
      where t.topic > after
        and t.topic >= prefix
        and t.topic < goethe.prefix_end(prefix)
        and t.first_id <= mark
      order by t.topic
      limit count_max));
  end if;
  -- `removals` has a row for each topic that has lost events. Its `removed_id` also counts those of
  -- a deleted topic with the same name, so the topic's own row must confirm a trim.
  return to_jsonb(array(
    select removal.topic
    from goethe.removals removal
    where removal.topic > after
      and removal.topic >= prefix
      and removal.topic < goethe.prefix_end(prefix)
      and (removal.deleted_id > deleted_after
        or (removal.removed_id > trimmed_after
          and (select t.trimmed_id from goethe.topics t where t.topic = removal.topic)
            > trimmed_after))
    order by removal.topic
    limit count_max));
end $$;

-- The time of an event; null if it is gone.
create function goethe.stored_time(event_id bigint) returns bigint language plpgsql stable as $$
begin
  return (select goethe.time_of(id, tags) from goethe.stored_events where id = event_id);
end $$;

-- Null if there is no { topic }. { firstTime, lastTime } are null if the ids tell them.
create function goethe.describe_topic(request jsonb) returns jsonb
language plpgsql stable with fixed plans as $$
declare
  mark bigint := goethe.last_mark();
  t goethe.topics;
  first_event record;
  last_event record;
  has_times boolean;
begin
  select * into t
  from goethe.topics
  where topic = request->>'topic' and first_id <= mark;
  if not found then return null; end if;
  first_event := goethe.event_at(t.topic, 0, mark);
  last_event := goethe.topic_end(t.topic, mark);
  -- Only a topic with events that are out of order has times that differ from the ids.
  has_times := goethe.topic_has_times(t.topic);
  return jsonb_build_object(
    'createdId', t.first_id::text,
    'firstId', first_event.id::text,
    'firstSequence', t.trimmed_sequence + 1,
    'firstTime',
      case when has_times then goethe.ns_of_time(goethe.stored_time(first_event.id))::text end,
    'lastId', last_event.id::text,
    'lastSequence', last_event.sequence,
    'lastTime',
      case when has_times then goethe.ns_of_time(goethe.stored_time(last_event.id))::text end,
    'bytes', last_event.bytes - t.trimmed_bytes,
    'trimmedMs', goethe.trimmed_ms_of(t),
    'retention',
      case when goethe.is_following(t) then goethe.followed_limits(t.topic) else t.retention end);
end $$;
