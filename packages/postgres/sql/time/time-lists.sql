-- Lists the events that are out of order by their times. The log, and each topic, type and tag, has
-- a list in `time_entries`. A log whose events are all in order has no row there. A row can
-- have many entries; see time-pages.sql.
--
-- The other indexes have these events by their ids, and a read by time must pass them there. So the
-- entries also tell the runs of each list: the ranges of ids in which all its events are out of
-- order. Events that a list lacks do not split its runs. The last entry that a call adds to a run
-- has the `ordered_id` after which that run begins. Such an entry stays true whatever is removed
-- later, and without it a read is only slower. So an append updates no such entry.
--
-- Totals are the counts by which histograms correct for these events.
--
-- `with fixed plans` is a macro for settings that give each statement one plan; see sql/README.md.

-- `path` is the kind of the list: 'log', 'topic', 'type' or 'tag'. `key` is the name of that topic,
-- type or tag.
create function goethe.list_of(path text, key text)
returns text language sql immutable as $$
  select path || ' ' || key
$$;

-- The lists that have an event if it is out of order.
create function goethe.lists_of(topic text, type text, tags text[])
returns table (path text, key text) language sql immutable as $$
  select case n when 1 then 'log' when 2 then 'topic' when 3 then 'type' else 'tag' end, key
  from unnest(array['', topic, type] || tags) with ordinality as keys (key, n)
  -- Hidden tags begin with a control character.
  where case when n <= 3 then key is not null else ascii(key) >= 32 end
$$;

-- Whether any event in the topics of a search is out of order.
create function goethe.has_times(search jsonb)
returns boolean language plpgsql stable with fixed plans as $$
declare
  prefix text := goethe.list_of('topic', coalesce(search->>'prefix', ''));
begin
  -- Trims leave dead rows at the start of a list, so these queries look at its end.
  if search->>'topics' is null then
    perform
    from goethe.time_entries
    where list >= prefix and list < goethe.prefix_end(prefix)
    order by list desc, at desc
    limit 1;
  else
    perform
    from jsonb_array_elements_text(search->'topics') topic,
      lateral (
        select
        from goethe.time_entries
        where list = goethe.list_of('topic', topic)
        order by at desc
        limit 1) last
    limit 1;
  end if;
  return found;
end $$;

create function goethe.topic_has_times(topic text)
returns boolean language sql stable as $$
  select goethe.has_times(jsonb_build_object('topics', array[topic]))
$$;

-- Adds the entries and the totals of the events in a range. No later event has any yet.
create function goethe.list_times(after bigint, through bigint)
returns void language plpgsql with fixed plans as $$
declare
  -- The entries of so many events are in memory together.
  events_max constant int := 10000;
  step record;
begin
  while after < through loop
    select max(id) as id, bool_or(goethe.is_out_of_order(tags)) as has_times into step
    from (
      select id, tags
      from goethe.stored_events
      where id > after and id <= through
      order by id
      limit events_max) e;
    if step.has_times then perform goethe.list_some_times(after, step.id); end if;
    after := coalesce(step.id, through);
  end loop;
end $$;

-- Does that in one step, for a range with an event that is out of order.
create function goethe.list_some_times(after bigint, through bigint)
returns void language plpgsql as $$
declare
  -- So many entries apart, a run repeats its `ordered_id`, because a trim may take its last entry.
  repeat_after constant int := 64;
  added goethe.time_entries[];
begin
  with entries as (
    select path, list, at, id, case when tells_run then coalesce(ordered_id, (
      -- The run begins with the call, or it continues the last one of the list.
      select coalesce(
        (select case when run.id >= before then run.ordered_id end
          from goethe.time_entries run
          where run.list = listed.list and run.ordered_id is not null
          order by run.ordered_id desc, run.id desc
          limit 1),
        before)
      -- `before` is the last id up to `after` with this path and key, in order or not.
      from goethe.entries(path, key, 0, after, 1, true) before), 0) end as ordered_id
    from (
      select *,
        max(id) filter (where at is null) over in_list as ordered_id,
        lead(at) over in_list is null or row_number() over in_list % repeat_after = 0 as tells_run
      from (
        select id, at, path, key, goethe.list_of(path, key) collate "C" as list
        from (
            select id, topic, type, tags,
              case when goethe.is_out_of_order(tags) then goethe.time_of(id, tags) end as at
            from goethe.stored_events
            where id > after and id <= through
            offset 0) e,
          goethe.lists_of(topic, type, tags)) labels
      window in_list as (partition by list order by id rows unbounded preceding)) listed
    where at is not null),
  of_log as (
    insert into goethe.time_entries (list, at, id, ordered_id)
    select list, at, id, ordered_id
    from entries
    where path = 'log')
  select array_agg(
    (list, at, id, ordered_id, null, null)::goethe.time_entries order by list, at, id)
  into added
  from entries
  where path <> 'log';
  perform goethe.add_entries(added);
  perform goethe.count_times(1, array(
    select id
    from goethe.stored_events
    where id > after and id <= through and goethe.is_out_of_order(tags)));
end $$;

-- Removes the entries and the totals of a topic's events in a range, before the events go.
create function goethe.unlist_times(of_topic text, after bigint, through bigint)
returns void language plpgsql as $$
declare
  ids bigint[] := array(
    select id
    from goethe.stored_events
    where topic = any (array[of_topic])
      and id > after
      and id <= through
      and goethe.is_out_of_order(tags)
    order by topic, id);
begin
  perform goethe.count_times(-1, ids);
  perform goethe.remove_entries(ids, null);
end $$;

-- Derives all entries and totals again. An operator calls this if `verify` finds them damaged, or
-- if a restore has left them out. It reads all events, and appends wait meanwhile.
create function goethe.rebuild_times()
returns void language plpgsql with fixed plans as $$
begin
  perform goethe.check_isolation();
  -- `lock_log` would refuse a log whose tables lack rows.
  perform pg_advisory_xact_lock('goethe.log'::regclass::oid::int, 0);
  delete from goethe.time_entries where true;
  delete from goethe.time_totals where true;
  perform goethe.list_times(0, goethe.last_id());
end $$;
