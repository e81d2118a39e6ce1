-- Checks the two structures that the log derives from its events out of order: the time lists
-- (time-lists.sql) and the corrections of the histograms (time-totals.sql). Each check computes
-- from the events what a page of rows should hold, and reports the differences. The requests and
-- responses are those of verify.sql: { after, limit } asks for a page, and { count, after,
-- problems } describes it. A problem is [topic, key, message].
--
-- An event is out of order if its id does not tell its time. It counts -1 in the totals of the
-- minute of its id, and +1 in that of its time. It has an entry in the lists of the log ('log '),
-- of its topic, of its type and of each tag. A row of `time_entries` has its last entry in `at` and
-- `id`, and the others in `earlier_ats` and `earlier_ids`.

-- The totals that the events of a topic give for a minute.
create function goethe.true_totals(of_topic text, of_minute int, out count bigint, out bytes bigint)
language plpgsql stable as $$
declare
  low bigint := goethe.time_of_minute(of_minute);
  high bigint := goethe.time_of_minute(of_minute + 1);
begin
  select coalesce(sum(sign), 0), coalesce(sum(sign * size), 0) into count, bytes
  from (
    (select -1, octet_length(payload)
      from goethe.stored_events
      where topic = any (array[of_topic])
        and id >= low
        and id < high
        and goethe.is_out_of_order(tags)
      order by topic, id)
    union all
    select 1, (select octet_length(payload) from goethe.stored_events e where e.id = own.id)
    from goethe.listed(goethe.list_of('topic', of_topic), low, 0, high, 0, false) own)
    sides (sign, size);
end $$;

create function goethe.wrong_totals(topic text, minute int)
returns jsonb language sql stable as $$
  select jsonb_build_array(topic, topic || ':' || minute, format(
    'The totals of topic ''%s'' are wrong for the minute %s', topic,
    to_char(to_timestamp(minute * 60.0) at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI"Z"')))
$$;

-- This also finds the totals that are missing for the events of its page.
create function goethe.verify_time_entries(request jsonb)
returns jsonb language plpgsql stable with fixed plans as $$
declare
  after jsonb := coalesce(request->'after', '["", 0, 0]');
begin
  return (
    with page as materialized (
      select own.list, own.at, own.id, e.topic, e.tags,
        goethe.is_out_of_order(e.tags) and goethe.time_of(e.id, e.tags) = own.at and exists (
          select
          from goethe.lists_of(e.topic, e.type, e.tags)
          where goethe.list_of(path, key) = own.list) as is_right
      from (
          select list, unnest(earlier_ats || at) as at, unnest(earlier_ids || id) as id
          from (
            select *,
              coalesce(sum(cardinality(earlier_ids || id)) over (
                rows between unbounded preceding and 1 preceding), 0) as entries_before
            from (
              select *
              from goethe.time_entries
              where (list, at, id) > (after->>0, (after->>1)::bigint, (after->>2)::bigint)
              order by list, at, id
              limit (request->>'limit')::int) first_rows) summed
          where entries_before < (request->>'limit')::int) own
        left join lateral (
          select * from goethe.stored_events where id = own.id offset 0) e on true),
    without_totals as materialized (
      select distinct topic, minute
      from page, goethe.corrections_of(id, tags) own
      where list = 'log ' and is_right and (
        select true
        from goethe.time_totals total
        where total.topic = page.topic and total.minute = own.minute) is null),
    problems (problem) as (
      select jsonb_build_array(null, id::text, format(
        'The index of times has an entry for event %s, which is gone or differs from it', id))
      from page
      where not is_right
      union all
      select goethe.wrong_totals(topic, minute)
      from without_totals, goethe.true_totals(topic, minute)
      where count <> 0 or bytes <> 0)
    select jsonb_build_object(
      'count', count(*),
      'after', jsonb_agg(jsonb_build_array(list, at::text, id::text))->-1,
      'problems', (select jsonb_agg(problem) from problems))
    from page);
end $$;

create function goethe.verify_time_totals(request jsonb)
returns jsonb language plpgsql stable with fixed plans as $$
declare
  after jsonb := coalesce(request->'after', '["", 0]');
begin
  return (
    select jsonb_build_object(
      'count', count(*),
      'after', jsonb_agg(jsonb_build_array(topic, minute))->-1,
      'problems', jsonb_agg(goethe.wrong_totals(topic, minute))
        filter (where (page.count, page.bytes) <> (truth.count, truth.bytes)))
    from (
        select *
        from goethe.time_totals
        where (topic, minute) > (after->>0, (after->>1)::int)
        order by topic, minute
        limit (request->>'limit')::int) page,
      goethe.true_totals(topic, minute) truth);
end $$;

-- Whether an event is out of order, and one of its lists lacks it.
create function goethe.lacks_time_entry(event_id bigint, topic text, type text, tags text[])
returns boolean language plpgsql stable as $$
begin
  if not goethe.is_out_of_order(tags) then return false; end if;
  return exists (
    select
    from goethe.lists_of(topic, type, tags)
    where (
      select event_id = any (ids)
      from goethe.page_for(goethe.list_of(path, key), goethe.time_of(event_id, tags), event_id))
      is not true);
end $$;

-- The table that lacks the rows of the log's last events that are out of order, as after a partial
-- restore; null if none does.
create function goethe.incomplete_times()
returns text language plpgsql stable as $$
begin
  perform
  from (select id, topic, type, tags from goethe.stored_events order by id desc limit 100) e
  where goethe.lacks_time_entry(id, topic, type, tags);
  if found then return 'time_entries'; end if;
  if exists (select from goethe.time_totals) then
    return case when not exists (select from goethe.time_entries) then 'time_entries' end;
  end if;
  -- The event with the earliest time needs totals, unless it came in the same minute.
  return (
    select 'time_totals'
    from (select id from goethe.time_entries where list = 'log ' order by at limit 1) first,
      lateral (select id, topic, tags from goethe.stored_events where id = first.id offset 0) own,
      goethe.corrections_of(own.id, own.tags) side,
      goethe.true_totals(own.topic, side.minute) truth
    where side.count = 1 and truth.count <> 0);
end $$;
