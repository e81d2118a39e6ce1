-- How many jobs of a limit key may start, by the concurrency and the rate of `limitEach`.
-- A limit key is the hash of a value. It is open if it may start a job in its turn, full while it
-- waits for the end of a lease, and delayed while it waits for its rate; see key-limits.sql.
--
-- The leases of a key use its concurrency. For its rate, `key_starts` has a row for each job that
-- has started, until that start leaves the longest window. Times are those of the cursor, and `f`
-- has its floors: values that no live row is below, at which searches begin; see floors.sql.
--
-- `later` adds milliseconds to a time in nanoseconds. `with fixed plans` stands for settings that
-- give each statement one plan; see sql/README.md.

-- The starts of a key are numbered from 1, so that a subtraction counts those in a window.
create function goethe.last_start(of_cursor bigint, of_key text) returns bigint
language plpgsql stable as $$
begin
  return coalesce((
    select number
    from goethe.key_starts
    where cursor = of_cursor and key = of_key
    order by at desc, number desc
    limit 1
  ), 0);
end $$;

-- How many jobs of a key may start at a time of the cursor, by all definitions. `free_slots` counts
-- only by the concurrency, and is null without one. If a rate allows no start, `due_at` is when it
-- allows the next. The result is a table of one row, so that the planner makes it a part of a query
-- over many keys.
create function goethe.key_room(definitions jsonb, f goethe.floors, of_key text, now bigint)
returns table (slots bigint, free_slots bigint, due_at bigint) language sql stable as $$
  select greatest(least(min(starts), min(free)), 0),
    min(free),
    max(window_end) filter (where starts <= 0)
  from (
    select
      case when own.concurrency is not null then own.concurrency - (
        select count(*)
        from (
          -- `between` and the order keep the planner away from the index of all leases.
          select
          from goethe.deliveries d
          where d.cursor = f.cursor
            and limit_key between of_key and of_key
            and limit_key <> ''
            and lease is not null
            and d.due_at >= f.leased_from
          order by limit_key
        ) leases
      ) end as free,
      own.count - case
        when first.at is null then 0
        else (goethe.last_start(f.cursor, of_key) - first.number + 1)
      end as starts,
      goethe.later(first.at, own."perMs") as window_end
    from jsonb_to_recordset(definitions) as own (concurrency bigint, count bigint, "perMs" numeric)
    -- The first start within the window of the rate.
    left join lateral (
      select s.at, s.number
      from goethe.key_starts s
      where own.count is not null
        and s.cursor = f.cursor
        and s.key = of_key
        and s.at > now - goethe.later(0, own."perMs")
      order by s.at, s.number
      limit 1
    ) first on true
    offset 0
  ) by_definition
$$;

-- The same as a record, whose `places` are the slots.
create function goethe.room_of_key(
  c goethe.cursors, f goethe.floors, of_key text, now bigint,
  out places bigint, out free_places bigint, out due_at bigint
) language plpgsql stable as $$
begin
  select *
  into places, free_places, due_at
  from goethe.key_room(c.key_limits, f, of_key, now);
end $$;

-- Counts the starts of these deliveries for the rates of their keys, if there is a rate.
create function goethe.note_starts(c goethe.cursors, keys text[], ids bigint[]) returns void
language plpgsql as $$
declare
  -- `key_limits` has the definitions of `limitEach` of all workers.
  window_ms numeric := (
    select max((own->>'perMs')::numeric)
    from jsonb_array_elements(c.key_limits) own);
begin
  if window_ms is null then
    return;
  end if;
  insert into goethe.key_starts
  select c.number,
    own.key,
    c.clock_at,
    -- `last_start` does not see the rows of this statement.
    goethe.last_start(c.number, own.key) + row_number() over (partition by own.key order by own.id),
    own.id,
    -- The row is kept until then.
    goethe.later(c.clock_at, window_ms),
    -- An erasure finds the row by its topic. A replay has the values of another topic's event.
    (select case when d.is_replay then '' else d.topic end
     from goethe.deliveries d
     where d.cursor = c.number and d.id = own.id)
  from unnest(keys, ids) own (key, id);
end $$;

-- How many ready deliveries with this query could start, up to `count_max`. A key that is open
-- without room counts as one. That bounds the search, and lasts only until the next call of the
-- consumer.
create function goethe.count_by_keys(
  c goethe.cursors, query jsonb, count_max int, now bigint,
  out count int
) language plpgsql stable as $$
declare
  f goethe.floors := goethe.floors_of(c.number);
  own text;
  slots bigint;
begin
  count := 0;
  for own in
    (select key
     from goethe.open_keys_of(f)
     order by turn)
    union all
    (select key
     from goethe.delayed_keys_of(f)
     where due_at <= now and not is_full
     order by due_at)
  loop
    exit when count >= count_max;
    slots := (goethe.room_of_key(c, f, own, now)).places;
    count := count + case
      when slots = 0 then 1
      else goethe.count_ready(c, own, query, least(slots, count_max - count))
    end;
  end loop;
end $$;

-- The numbers of the cursors that have rows in `key_starts`, with one look into the index for each.
create function goethe.cursors_with_starts() returns setof bigint language plpgsql stable as $$
declare
  last_cursor bigint := 0;
begin
  loop
    select cursor
    into last_cursor
    from goethe.key_starts
    where cursor > last_cursor
    order by cursor
    limit 1;
    exit when not found;
    return next last_cursor;
  end loop;
end $$;

-- Deletes the starts that have left their windows. It waits for no lock.
create function goethe.tidy_key_starts(now bigint) returns void
language plpgsql with fixed plans as $$
declare
  c goethe.cursors;
begin
  for c in
    select *
    from goethe.cursors
    where number in (select goethe.cursors_with_starts())
  loop
    delete from goethe.key_starts
    where ctid = any (array(
      select ctid
      from goethe.key_starts
      where cursor = c.number and kept_until <= goethe.time_at(c, now)
      order by kept_until
      for update skip locked));
  end loop;
end $$;
