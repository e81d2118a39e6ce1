-- A time is a bigint of UNIX nanoseconds, which reach back only to 1678. So below -9e18, which is
-- in 1684, it counts on in milliseconds. Such times compare as all others do, but arithmetic must
-- go through `ms_of_time` or `ns_of_time`. src/database/ids.ts and `id_at` have the same form.

create function goethe.time_of_ms(ms bigint)
returns bigint language sql immutable as $$
  select case when ms < -9000000000000 then ms - 8999991000000000000 else ms * 1000000 end
$$;

-- It rounds down, which `/` does not do before 1970.
create function goethe.ms_of_time(at bigint)
returns bigint language sql immutable as $$
  select case
    when at >= 0 then at / 1000000
    when at < -9000000000000000000 then at + 8999991000000000000
    else (at + 1) / 1000000 - 1 end
$$;

-- The true UNIX nanoseconds, as responses have them.
create function goethe.ns_of_time(at bigint)
returns numeric language sql immutable as $$
  select case when at < 0 then goethe.ms_of_time(at) * 1000000::numeric else at end
$$;

-- The number of the interval that has a millisecond. Intervals count from 1970, in both directions.
create function goethe.interval_at(ms bigint, interval_ns bigint)
returns bigint language sql immutable as $$
  select floor(ms::float8 / (interval_ns / 1000000))::bigint
$$;

-- Whether the topics of a search have an event from before 1970. For a prefix, it asks the log.
create function goethe.has_early_times(search jsonb)
returns boolean language plpgsql stable with fixed plans as $$
declare
  lists text[] := coalesce(
    (select array_agg(goethe.list_of('topic', topic))
      from jsonb_array_elements_text(nullif(search->'topics', 'null')) topic),
    array[goethe.list_of('log', '')]);
begin
  perform
  from unnest(lists) own,
    lateral (
      select from goethe.listed(own, -9223372036854775807, 0, 0, 0, true) limit 1) last
  limit 1;
  return found;
end $$;

-- Release 0.14 takes each earlier time for the start of 1970. So it must not search, count or trim
-- up to that time where such events are, and it cannot export them.
create function goethe.refuse_early_times(search jsonb)
returns void language plpgsql stable as $$
begin
  if not goethe.has_early_times(search) then return; end if;
  raise 'The log has events from before 1970, which release 0.14 cannot find by their times'
    using errcode = 'GT020';
end $$;
