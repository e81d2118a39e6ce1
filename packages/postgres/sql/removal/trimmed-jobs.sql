-- Takes the deliveries of trimmed events out of their lanes, so that they keep no other event back.
--
-- A trim cannot do that itself, because it must not lock a cursor after the log. So its process
-- calls these functions after each step. Once a minute, one process also calls them for all topics,
-- because the process of a trim may die, or run an earlier release.
--
-- A leased delivery keeps its lanes until its lease ends; see erased-work.sql.

-- Answers the topics that have deliveries of removed events with lanes or limit keys: those among
-- the { topics }, or else all.
create function goethe.topics_with_trimmed_jobs(request jsonb) returns jsonb
language plpgsql stable with fixed plans as $$
declare
  first record;
  -- A row of `removals`. Its `removed_id` is the highest id that its topic has lost.
  removal goethe.removals;
  next_topic text := '';
  topics text[] := '{}';
begin
  if jsonb_exists(request, 'topics') then
    return to_jsonb(array(
      select own
      from jsonb_array_elements_text(request->'topics') own
      where goethe.gone_through(own) >= (
        select id
        from goethe.valued_deliveries()
        where topic = any (array[own])
        order by topic, id
        limit 1)));
  end if;
  -- The two searches take turns, so the one with fewer topics bounds the work.
  loop
    select topic, id
    into first
    from goethe.valued_deliveries()
    where topic >= next_topic
    order by topic, id
    limit 1;
    exit when not found;
    select *
    into removal
    from goethe.removals
    where topic >= first.topic
    order by topic
    limit 1;
    exit when not found;
    next_topic := removal.topic;
    continue when removal.topic <> first.topic;
    if first.id <= removal.removed_id then topics := topics || first.topic; end if;
    -- No name lies between a topic and this one.
    next_topic := next_topic || chr(1);
  end loop;
  return to_jsonb(topics);
end $$;

-- One step for a { topic }, from the id { fromId } on. It locks only the cursors of these
-- deliveries. Answers the id at which the next step begins, or null if this was the last.
create function goethe.release_trimmed_jobs(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
declare
  count_max constant int := 1000;
  of_topic text := request->>'topic';
  from_id bigint := request->>'fromId';
  through bigint := goethe.gone_through(of_topic);
  -- This includes the leased ones, because a call that still saw the event may be ending a lease.
  gone goethe.deliveries[] := array(
    select d::goethe.deliveries
    from goethe.valued_deliveries() d
    where topic = any (array[of_topic])
      and id between from_id and through
    order by topic, id
    limit count_max);
  row_ids tid[];
begin
  for row_ids in select goethe.lock_deliveries(gone) loop
    perform goethe.forget_values(array(
      select d
      from goethe.deliveries d
      where ctid = any (row_ids)
        and lease is null
      order by id));
  end loop;
  return to_jsonb(case when cardinality(gone) = count_max then (gone[count_max]).id::text end);
end $$;
