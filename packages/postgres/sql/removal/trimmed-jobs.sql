-- Takes the deliveries of trimmed events out of their lanes, so that they keep no other event back.
--
-- A trim cannot do that itself, because it must not lock a cursor after the log. So its process
-- calls these functions after each step. Once a minute, one process also calls them for all topics,
-- because the process of a trim may die.
--
-- A leased delivery keeps its lanes until its lease ends; see erased-work.sql. A delivery that has
-- only a key of `limitEach` keeps nothing back, so a trim leaves it to the workers.

-- The deliveries with lanes among these ids of a topic. Sort them by `topic` and `id`,
-- so that the planner takes their index.
create function goethe.trimmed_jobs(of_topic text, from_id bigint, through bigint)
returns setof goethe.deliveries language sql stable as $$
  select *
  from goethe.valued_deliveries()
  where topic = any (array[of_topic]) and id between from_id and through and lanes <> '{}'
$$;

create function goethe.has_trimmed_jobs(of_topic text, from_id bigint) returns boolean
language plpgsql stable as $$
declare
  through bigint := goethe.gone_through(of_topic);
begin
  perform
  from goethe.trimmed_jobs(of_topic, from_id, through)
  order by topic, id
  limit 1;
  return found;
end $$;

-- Answers the places at which such deliveries may begin, each as { topic, fromId }: those among the
-- { starts }, or else one for each topic that has any.
create function goethe.topics_with_trimmed_jobs(request jsonb) returns jsonb
language plpgsql stable with fixed plans as $$
declare
  first record;
  -- A row of `removals`. Its `removed_id` is the highest id that its topic has lost.
  removal goethe.removals;
  next_topic text := '';
  starts jsonb[] := '{}';
begin
  if jsonb_exists(request, 'starts') then
    return to_jsonb(array(
      select own
      from jsonb_array_elements(request->'starts') own
      where goethe.has_trimmed_jobs(own->>'topic', (own->>'fromId')::bigint)));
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
    if first.id <= removal.removed_id and goethe.has_trimmed_jobs(first.topic, first.id) then
      starts := starts || jsonb_build_object('topic', first.topic, 'fromId', first.id::text);
    end if;
    -- No name lies between a topic and this one.
    next_topic := next_topic || chr(1);
  end loop;
  return to_jsonb(starts);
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
    from goethe.trimmed_jobs(of_topic, from_id, through) d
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
