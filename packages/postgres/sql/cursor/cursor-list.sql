-- The list of cursors, with the counts of each one. Nothing here changes or locks anything.
--
-- Consoles and metrics ask for the list every few seconds, so its counts have bounds; see
-- cursor-counts.sql. cursor-topics.sql explains the names for topics.
--
-- `mark` is the last id that readers see, and `c.read_id` the last one that the cursor has read. A
-- cursor has ceded the topics that a cursor with the same consumer has inherited from it, and its
-- counts leave those out. A row that `waits_to_inherit` is no cursor yet. `with fixed plans` is a
-- macro for settings that make query plans independent of statistics; see sql/README.md.

-- The unsettled dead letters of a consumer's name: { failed, lastDeadLetter } by the topics of
-- their owners.
create function goethe.failed_work(of_consumer text) returns jsonb language plpgsql stable as $$
begin
  return (
    select coalesce(
      jsonb_object_agg(owner, jsonb_build_object(
        'failed', count,
        'lastDeadLetter', (
          select jsonb_build_object('topic', topic, 'sequence', sequence)
          from goethe.stored_events
          where id = last_id))),
      '{}')
    from (
      select
        (goethe.owner_of(of_consumer, consumer_topics, origin_topic)).topics as owner,
        sum(count) as count,
        max(last_id) as last_id
      from (
        select consumer_topics, origin_topic, count(*), max(id) as last_id
        from goethe.letters
        where consumer = of_consumer and not is_settled
        group by 1, 2) origins
      group by 1) owners
    where owner is not null);
end $$;

-- One entry of the list. `nullif` and `jsonb_strip_nulls` leave out the fields that have their
-- defaults.
create function goethe.describe_cursor(c goethe.cursors, mark bigint, now bigint) returns jsonb
language plpgsql stable as $$
declare
  handled record := goethe.position_of(c);
  loss goethe.losses := (select l from goethe.losses l where l.cursor = c.number and l.count > 0);
  -- This is 0 except for the cursor that notes which dead letters are settled.
  settled bigint := (select count(*) from goethe.settled_ahead(c));
  unfinished record := goethe.count_deliveries(c.number, goethe.time_at(c, now));
  own_topics text := coalesce(goethe.topics_left(c), c.topics);
  ceded record := goethe.count_ceded(c, own_topics);
  -- The events behind `read_id`, and those between the position and `read_id`.
  ahead record := goethe.count_within_bounds(own_topics, c.read_id, mark);
  passed record := goethe.count_within_bounds(c.topics, handled.id, c.read_id);
  -- Without any event ahead, an empty range saves the search.
  unread record := goethe.count_unread(
    jsonb_populate_record(c, jsonb_build_object('topics', own_topics)),
    ahead.count - settled,
    case when ahead.count > 0 or ahead.is_partial then mark else c.read_id end);
begin
  return jsonb_strip_nulls(jsonb_build_object(
    'topic', c.topics,
    'consumer', c.consumer,
    'id', handled.id::text,
    'sequence', handled.sequence,
    'updatedAt', c.updated_at::text,
    'hold', c.hold,
    'boundedHold', nullif(c.bounded_hold, false),
    'lost', loss.count,
    'lastLostAt', loss.at::text,
    'lag', unfinished.total - ceded.total + ahead.count - settled,
    'isLagPartial', nullif(unfinished.is_partial or ahead.is_partial, false),
    'waiting', greatest(unfinished.waiting - ceded.waiting, 0) + unread.count,
    'isWaitingPartial', nullif(unfinished.is_partial or unread.is_partial, false),
    'oldestWaitingAt', least(
      case when unfinished.waiting > ceded.waiting then unfinished.oldest_id end,
      unread.oldest_id)::text,
    'acknowledgedAhead', greatest(passed.count - unfinished.own, 0) + settled,
    'inFlight', nullif(unfinished.begun, 0),
    'retrying', nullif(unfinished.delayed, 0),
    'postponed', nullif(unfinished.postponed, 0),
    'running', (select nullif(count(*), 0) from goethe.running_deliveries(c, now)),
    'paused', nullif(c.is_paused, false),
    'limit', goethe.describe_limit(c, now)));
end $$;

-- Up to { limit } cursors whose names come { after } a name: all, or those that read the { topic }.
-- A name for several topics selects the cursors with exactly that name. A server adds what its
-- caller may see: { prefix } keeps the cursors of single topics that begin with it, and { among }
-- those over several topics; see `are_among`. With { consumer }, it lists only the cursors with
-- that name.
create function goethe.list_cursors(request jsonb) returns jsonb
language plpgsql stable with fixed plans as $$
declare
  topic text := request->>'topic';
  among jsonb := request->'among';
  wanted text := request->>'consumer';
  prefix text := case when among is null then coalesce(request->>'prefix', '') else '*:' end;
  after text := coalesce(request->>'after', '');
  count_max int := request->>'limit';
  mark bigint := goethe.last_mark();
  now bigint := goethe.now(request);
  c goethe.cursors;
  -- The `failed_work` of each consumer's name, which its cursors share.
  failed jsonb := '{}';
  described jsonb[] := '{}';
begin
  for c in
    -- Without a topic: all cursors. A name is the cursor's topics, a colon, and its consumer.
    (select *
     from goethe.cursors
     where topic is null
       and name > after
       and name >= prefix
       and starts_with(name, prefix)
       and (prefix = '' or goethe.is_several(topics) = (among is not null))
       and goethe.are_among(topics, among)
       and consumer = coalesce(wanted, consumer)
       and not goethe.waits_to_inherit(cursors)
     order by name
     limit count_max)
    union all
    -- The cursors of exactly that topic. ';' is the character after ':'.
    (select *
     from goethe.cursors
     where name > after
       and name > topic || ':'
       and name < topic || ';'
       and topics = topic
       and consumer = coalesce(wanted, consumer)
       and not goethe.waits_to_inherit(cursors)
     order by name
     limit count_max)
    union all
    -- The cursors over several topics that read it.
    (select *
     from goethe.cursors
     where not goethe.is_several(topic)
       and name > after
       and name > '*:'
       and name < '*;'
       and consumer = coalesce(wanted, consumer)
       and goethe.reads(topics, topic)
       and goethe.are_among(topics, among)
       and not goethe.waits_to_inherit(cursors)
     order by name
     limit count_max)
    order by name
    limit count_max
  loop
    if not jsonb_exists(failed, c.consumer) then
      failed := failed || jsonb_build_object(c.consumer, goethe.failed_work(c.consumer));
    end if;
    described := described
      || (goethe.describe_cursor(c, mark, now) || coalesce(failed->c.consumer->c.topics, '{}'));
  end loop;
  return to_jsonb(described);
end $$;
