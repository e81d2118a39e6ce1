-- Reads the time of an event from its tags, and converts between times and sort keys. PostgreSQL
-- inlines these functions.
--
-- An event is out of order if its id is not in the millisecond of its time. Its last three tags are
-- then hidden ones, which core's time-tags.ts describes: its run in the topic, its run in the log,
-- and its time. A run is a series of consecutive events that are all out of order. The table `tags`
-- has no entries for these tags.
--
-- A sort key orders events by time: it has the millisecond, and below it 64 bits for the id. The
-- names of these functions and their parameters say `place` for it. Before 1970, it is negative.
-- `div` and `mod` round towards zero, so they get 2^110 added.

create function goethe.is_out_of_order(tags text[])
returns boolean language sql immutable as $$
  select (ascii(tags[cardinality(tags)]) = 5) is true
$$;

create function goethe.without_time(tags text[])
returns text[] language sql immutable as $$
  select case when goethe.is_out_of_order(tags) then tags[:cardinality(tags) - 3] else tags end
$$;

-- The time of an event in UNIX milliseconds.
create function goethe.ms_of(id bigint, tags text[])
returns bigint language sql immutable as $$
  select case
    when goethe.is_out_of_order(tags) then substr(tags[cardinality(tags)], 2)::bigint
    else id / 1000000 end
$$;

-- The time of an event, in the form of early-times.sql.
create function goethe.time_of(id bigint, tags text[])
returns bigint language sql immutable as $$
  select case
    when goethe.is_out_of_order(tags)
      then goethe.time_of_ms(substr(tags[cardinality(tags)], 2)::bigint)
    else id end
$$;

create function goethe.time_place(at bigint, id bigint)
returns numeric language sql immutable as $$
  select goethe.ms_of_time(at) * 18446744073709551616 + id
$$;

create function goethe.place_of(id bigint, tags text[])
returns numeric language sql immutable as $$
  select goethe.ms_of(id, tags) * 18446744073709551616 + id
$$;

create function goethe.time_in(place numeric)
returns bigint language sql immutable as $$
  select goethe.time_of_ms(
    div(place + 1298074214633706907132624082305024, 18446744073709551616)::bigint - 70368744177664)
$$;

-- No stored id is as high as the largest bigint.
create function goethe.id_in(place numeric)
returns bigint language sql immutable as $$
  select least(
    mod(place + 1298074214633706907132624082305024, 18446744073709551616),
    9223372036854775807)::bigint
$$;

-- The first sort key that is not before a time. A time within a millisecond divides it by id.
create function goethe.first_place_at(at numeric)
returns numeric language sql immutable as $$
  select case
    when at < 0 then (goethe.ms_of_time(at::bigint - 1) + 1) * 18446744073709551616
    else div(at, 1000000) * 18446744073709551616 + case when mod(at, 1000000) = 0 then 0 else at end
    end
$$;

-- The highest id that an event in order can have before a sort key.
create function goethe.last_id_before(place numeric)
returns bigint language sql immutable as $$
  select case when place < 0 then -1 else goethe.time_in(place) - 1
    + least(greatest(goethe.id_in(place) - goethe.time_in(place), 0), 1000000) end
$$;
