-- An event is out of order if its id is not in the millisecond of its time. Its last three tags are
-- then hidden ones, which core's time-tags.ts describes: its run in the topic, its run in the log,
-- and its time. The table `tags` has no entries for them. PostgreSQL inlines these functions.
--
-- A place is a position in the order of time: the millisecond, and below it 64 bits for the id.

create function goethe.is_out_of_order(tags text[])
returns boolean language sql immutable as $$
  select (ascii(tags[cardinality(tags)]) = 5) is true
$$;

create function goethe.without_time(tags text[])
returns text[] language sql immutable as $$
  select case when goethe.is_out_of_order(tags) then tags[:cardinality(tags) - 3] else tags end
$$;

-- The time of an event in UNIX nanoseconds.
create function goethe.time_of(id bigint, tags text[])
returns bigint language sql immutable as $$
  select case
    when goethe.is_out_of_order(tags) then substr(tags[cardinality(tags)], 2)::bigint * 1000000
    else id end
$$;

create function goethe.time_place(at bigint, id bigint)
returns numeric language sql immutable as $$
  select (at / 1000000) * 18446744073709551616 + id
$$;

create function goethe.time_in(place numeric)
returns bigint language sql immutable as $$
  select div(place, 18446744073709551616)::bigint * 1000000
$$;

-- No stored id is as high as the largest bigint.
create function goethe.id_in(place numeric)
returns bigint language sql immutable as $$
  select least(mod(place, 18446744073709551616), 9223372036854775807)::bigint
$$;

-- The first place that is not before a time. A time within a millisecond divides it by id.
create function goethe.first_place_at(at numeric)
returns numeric language sql immutable as $$
  select div(at, 1000000) * 18446744073709551616 + case when mod(at, 1000000) = 0 then 0 else at end
$$;

-- The highest id that an event in order can have before a place.
create function goethe.last_id_before(place numeric)
returns bigint language sql immutable as $$
  select goethe.time_in(place) - 1
    + least(greatest(goethe.id_in(place) - goethe.time_in(place), 0), 1000000)
$$;
