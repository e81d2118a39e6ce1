-- Histograms of topics that have events out of order. histograms.sql counts by id, and
-- `time_totals` corrects that: such an event counts -1 in the minute of its id, and +1 in the
-- minute of its time.
--
-- Each interval of a histogram has whole minutes, so the totals outlast a change of the log's
-- interval. And appends soon move on to the next row, so an old snapshot keeps few of its versions.
--
-- `mark` is the last id that readers see. `ms_of` is the time of an event in milliseconds.

create function goethe.minute_ns()
returns bigint language sql immutable as $$
  select 60000000000
$$;

create function goethe.minute_at(ms bigint)
returns int language sql immutable as $$
  select goethe.interval_at(ms, goethe.minute_ns())::int
$$;

create function goethe.time_of_minute(minute int)
returns bigint language sql immutable as $$
  select goethe.time_of_ms(minute * 60000::bigint)
$$;

-- What an event adds to the totals, for each minute. `count` is 1 or -1.
create function goethe.corrections_of(id bigint, tags text[])
returns table (minute int, count int) language sql immutable as $$
  select goethe.minute_at(ms), count
  from (values (id / 1000000, -1), (goethe.ms_of(id, tags), 1)) sides (ms, count)
  where id / goethe.minute_ns() <> goethe.minute_at(goethe.ms_of(id, tags))
$$;

-- Adds stored events to the totals, or with the sign -1 takes them out. The caller holds the lock.
create function goethe.count_times(sign int, ids bigint[])
returns void language plpgsql as $$
declare
  emptied tid[];
begin
  with changed as (
    insert into goethe.time_totals as total (topic, minute, count, bytes)
    select topic, minute, sign * sum(count), sign * sum(count * octet_length(payload))
    from goethe.stored_events, goethe.corrections_of(id, tags)
    where id = any (ids)
    group by topic, minute
    on conflict (topic, minute) do update
    set count = total.count + excluded.count, bytes = total.bytes + excluded.bytes
    returning ctid, count, bytes)
  select array_agg(ctid) into emptied
  from changed
  where count = 0 and bytes = 0;
  if emptied is null then return; end if;
  delete from goethe.time_totals
  where ctid = any (emptied);
end $$;

-- The corrections of a { topic } or a { prefix } from one minute up to another, as the results of
-- histograms.sql. The totals also have the events after the mark, which no count by id has.
create function goethe.corrections_between(request jsonb, low bigint, high bigint, mark bigint)
returns table (number bigint, count bigint, bytes bigint) language plpgsql stable as $$
#variable_conflict use_column
declare
  first_topic text collate "C" := coalesce(request->>'topic', request->>'prefix');
  last_topic text collate "C" := coalesce(request->>'topic', goethe.prefix_end(first_topic));
  interval_ns bigint := request->>'intervalNs';
begin
  return query
  select goethe.interval_at(minute * 60000::bigint, interval_ns),
    sum(count)::bigint, sum(bytes)::bigint
  from (
    select topic, minute, count, bytes
    from goethe.time_totals
    union all
    select topic, minute, -count, -count * octet_length(payload)
    -- All ids after the mark, up to the largest bigint, without a limit and forwards.
    from goethe.entries('log', '', mark, 9223372036854775807, null, false) unmarked,
      lateral (select * from goethe.stored_events where id = unmarked offset 0) e,
      goethe.corrections_of(id, tags)) totals
  where topic between first_topic and last_topic and minute >= low and minute < high
    and goethe.prefix_selects(first_topic, topic, false)
  group by 1;
end $$;

-- The answer of `count_all_by_interval` for these topics. It reads the events of a minute that the
-- range cuts.
create function goethe.count_by_time(request jsonb, search jsonb)
returns jsonb language plpgsql stable as $$
declare
  interval_ns bigint := request->>'intervalNs';
  mark bigint := goethe.last_mark();
  -- Core's sort keys end in the year 2248, and no id is that late.
  high bigint := least((request->>'through')::numeric + 1, 8796093022208000000);
  low bigint := least((request->>'after')::numeric + 1, high);
  first_minute int := goethe.minute_at(goethe.ms_of_time(low - 1)) + 1;
  end_minute int := goethe.minute_at(goethe.ms_of_time(high));
  whole_low bigint := goethe.time_of_minute(first_minute);
  whole_high bigint := goethe.time_of_minute(end_minute);
  by_id jsonb := '[]';
begin
  -- In the past, a time zone may have an offset with seconds.
  if whole_low >= whole_high or interval_ns % goethe.minute_ns() <> 0 then
    first_minute := end_minute;
    whole_low := high;
    whole_high := high;
  else
    by_id := goethe.count_all_by_interval((request - 'byTime')
      || jsonb_build_object('after', whole_low - 1, 'through', whole_high - 1));
  end if;
  return (
    with parts (number, count, bytes) as (
      select (part->>0)::bigint, (part->>1)::bigint, (part->>2)::bigint
      from jsonb_array_elements(by_id) part
      union all
      select *
      from goethe.corrections_between(request, first_minute, end_minute, mark)
      union all
      select goethe.interval_at(goethe.ms_of(id, tags), interval_ns),
        count(*), sum(octet_length(payload))
      from (values (low, whole_low), (whole_high, high)) cut (since, until),
        goethe.find_by_time(
          search, goethe.first_place_at(since), goethe.first_place_at(until), mark, null, false)
      group by 1),
    -- A count by id may stand for its whole bucket, so only a whole bucket can turn out empty.
    buckets as (
      select min(number) as number, sum(count) as count, sum(bytes) as bytes
      from parts
      group by goethe.end_of_bucket(number::numeric * interval_ns, request))
    select coalesce(jsonb_agg(jsonb_build_array(number, count, bytes) order by number), '[]')
    from buckets
    where count > 0);
end $$;
