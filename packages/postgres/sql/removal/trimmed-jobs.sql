-- Drops the deliveries of trimmed events that stand in lanes, so that they keep no other event
-- back.
--
-- A trim cannot do that itself, because it must not lock a cursor after the log. So its process
-- calls these functions afterwards. Once a minute, one process also calls them for all topics,
-- because the process of a trim may die.
--
-- They leave a topic alone while a trim has more steps to take there. Otherwise the workers would
-- start the jobs that its next step removes.
--
-- A leased delivery keeps its lanes until its lease ends; see erased-work.sql. A delivery that has
-- only a key of `limitEach` keeps nothing back, so a trim leaves it to the workers.
--
-- A lane is the queue of the deliveries with one value of `orderBy`. `valued_deliveries` are those
-- with a lane or such a key, and `gone_through` is the id up to which a topic has lost its events.
-- `with fixed plans` stands for settings that give each statement one plan; see sql/README.md.

-- A trim that has had no step for half a minute counts as abandoned.
create function goethe.is_stepping(one goethe.running_trims) returns boolean
language sql stable as $$
  select abs(extract(epoch from now() - one.stepped_at)) < 30
$$;

-- Notes a step with this request of `trim`. Only a later step has { lastId }, so a trim of one step
-- writes nothing. The caller holds the log's lock.
create function goethe.note_trim_step(request jsonb, is_last boolean) returns void
language plpgsql as $$
declare
  of_topic text := request->>'topic';
  through bigint := coalesce((request->>'throughId')::bigint, 0);
begin
  if is_last and not jsonb_exists(request, 'lastId') then return; end if;
  delete from goethe.running_trims one
  where (topic = of_topic and through_id = through) or not goethe.is_stepping(one);
  if not is_last then
    insert into goethe.running_trims (topic, through_id)
    values (of_topic, through);
  end if;
end $$;

-- The id up to which the jobs of a topic may go now.
create function goethe.droppable_through(of_topic text) returns bigint
language plpgsql stable as $$
begin
  perform
  from goethe.running_trims one
  where topic = of_topic and goethe.is_stepping(one);
  return case when found then 0 else goethe.gone_through(of_topic) end;
end $$;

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
  through bigint := goethe.droppable_through(of_topic);
begin
  perform
  from goethe.trimmed_jobs(of_topic, from_id, through)
  order by topic, id
  limit 1;
  return found;
end $$;

-- Answers the positions at which such deliveries may begin, each as { topic, fromId }: those among
-- the { starts }, or else one for each topic that has any.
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
  through bigint := goethe.droppable_through(of_topic);
  page record;
  own record;
begin
  -- This includes the leased ones, because a call that still saw the event may be ending a lease.
  select count(*), max(id) as last_id, array_agg(distinct cursor) as cursors
  into page
  from (
    select cursor, id
    from goethe.trimmed_jobs(of_topic, from_id, through)
    order by topic, id
    limit count_max
  ) first_jobs;
  if page.count = 0 then return null; end if;

  perform goethe.share_cursors();
  perform
  from goethe.cursors
  where number = any (page.cursors)
  order by number
  for no key update;
  for own in
    select cursor, array_agg(ctid) as row_ids
    from (
      select ctid, cursor, lease
      from goethe.deliveries
      where topic = any (array[of_topic]) and id between from_id and page.last_id and lanes <> '{}'
      order by topic, id
      offset 0
    ) jobs
    where lease is null and cursor = any (page.cursors)
    group by cursor
  loop
    perform goethe.drop_waiting_rows(own.cursor, own.row_ids);
    -- A change of `wakes` tells resting workers to look for work.
    update goethe.cursors
    set wakes = wakes + 1
    where number = own.cursor;
  end loop;
  if found then perform goethe.note_change(); end if;
  return to_jsonb(case when page.count = count_max then page.last_id::text end);
end $$;
