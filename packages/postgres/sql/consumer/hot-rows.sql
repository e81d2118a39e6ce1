-- Finds the rows that each call of a worker updates: those of its cursor, its instance and its
-- limit.
--
-- An old snapshot keeps a dead row for each update. An index has these in the order of their pages,
-- so the live one is near the end. Each search here therefore runs backwards, and stops at its
-- first live row. It says `between`, because the planner would drop the order after `=`. An update
-- then names the `ctid`, which needs the lock of the cursor or the limit.
--
-- The functions return sets, because PostgreSQL then inlines them. Those that begin with `row_of`
-- return the `ctid`.

-- The name of a cursor is its topics, a colon, and its consumer.
create function goethe.cursor_named(of_name text) returns setof goethe.cursors
language sql stable as $$
  select *
  from goethe.cursors
  where name between of_name and of_name
  order by name desc
  limit 1
$$;

create function goethe.cursor_numbered(of_number bigint) returns setof goethe.cursors
language sql stable as $$
  select *
  from goethe.cursors
  where number between of_number and of_number
  order by number desc
  limit 1
$$;

create function goethe.row_of_cursor(of_number bigint) returns setof tid language sql stable as $$
  select ctid
  from goethe.cursors
  where number between of_number and of_number
  order by number desc
  limit 1
$$;

create function goethe.instance_named(of_cursor bigint, of_instance text)
returns setof goethe.instances language sql stable as $$
  select *
  from goethe.instances
  where cursor = of_cursor and instance between of_instance and of_instance
  order by instance desc
  limit 1
$$;

create function goethe.row_of_instance(of_cursor bigint, of_instance text) returns setof tid
language sql stable as $$
  select ctid
  from goethe.instances
  where cursor = of_cursor and instance between of_instance and of_instance
  order by instance desc
  limit 1
$$;

-- All instances of a cursor. Each has a search of its own, which passes none of the dead rows of
-- the one before.
create function goethe.instances_of(of_cursor bigint) returns setof goethe.instances
language sql stable as $$
  with recursive seen as (
    (select *
     from goethe.instances
     where cursor = of_cursor
     order by instance desc
     limit 1)
    union all
    select earlier.*
    from seen,
      lateral (
        select *
        from goethe.instances
        where cursor = of_cursor and instance < seen.instance
        order by instance desc
        limit 1) earlier)
  select *
  from seen
$$;

create function goethe.limit_named(of_name text) returns setof goethe.limits
language sql stable as $$
  select *
  from goethe.limits
  where name between of_name and of_name
  order by name desc
  limit 1
$$;

create function goethe.row_of_limit(of_name text) returns setof tid language sql stable as $$
  select ctid
  from goethe.limits
  where name between of_name and of_name
  order by name desc
  limit 1
$$;

-- The row with which an instance takes part in a limit.
create function goethe.worker_named(of_limit text, of_instance text)
returns setof goethe.limit_workers language sql stable as $$
  select *
  from goethe.limit_workers
  where name = of_limit and instance between of_instance and of_instance
  order by instance desc
  limit 1
$$;

create function goethe.row_of_worker(of_limit text, of_instance text) returns setof tid
language sql stable as $$
  select ctid
  from goethe.limit_workers
  where name = of_limit and instance between of_instance and of_instance
  order by instance desc
  limit 1
$$;

-- All workers of a limit, found as in `instances_of`.
create function goethe.workers_of(of_limit text) returns setof goethe.limit_workers
language sql stable as $$
  with recursive seen as (
    (select *
     from goethe.limit_workers
     where name = of_limit
     order by instance desc
     limit 1)
    union all
    select earlier.*
    from seen,
      lateral (
        select *
        from goethe.limit_workers
        where name = of_limit and instance < seen.instance
        order by instance desc
        limit 1) earlier)
  select *
  from seen
$$;
