-- The floor of scheduled events: a time before which none is due. Searches for the first event
-- begin there, so they do not pass the dead entries that an old snapshot keeps; see floors.sql.
--
-- Transactions schedule side by side, and for any time. One whose time may be below the floor adds
-- a late row. They share a lock, and the floor only rises while nobody has it. So it passes no
-- event whose transaction is still open.
--
-- Two writers know no floor: a routine of version 1 that has waited for the upgrade, and a restore
-- of single tables. `tidy` finds their events, because it searches from the start.
--
-- `due_floors` has at most one row that is not late, and any number of late ones. The floor is the
-- lowest of their times, in UNIX milliseconds.

create function goethe.due_floor() returns bigint language plpgsql stable as $$
begin
  return least(
    coalesce(
      (select at_ms
       from goethe.due_floors
       where not is_late
       order by is_late desc, at_ms desc
       limit 1),
      0),
    (select at_ms
     from goethe.due_floors
     where is_late
     order by is_late, at_ms
     limit 1));
end $$;

-- Call this in each transaction that gives a scheduled event a time.
create function goethe.lower_due_floor(to_ms bigint) returns void language plpgsql strict as $$
begin
  perform pg_advisory_xact_lock_shared('goethe.due_floors'::regclass::oid::int, 0);
  -- The snapshot of another isolation level may be older than the floor.
  if current_setting('transaction_isolation') = 'read committed' then
    if to_ms >= goethe.due_floor() then return; end if;
  end if;
  insert into goethe.due_floors (is_late, at_ms)
  values (true, to_ms);
end $$;

-- Moves the floor up to the first event, but not into the future, where the next events would be
-- late. It waits for no lock. With `from_ms`, the search begins there and not at the floor, so the
-- floor may also fall.
create function goethe.raise_due_floor(now_ms bigint, from_ms bigint default null) returns void
language plpgsql with fixed plans as $$
declare
  floor_ms bigint;
  raised_ms bigint;
  has_late boolean;
begin
  if not pg_try_advisory_xact_lock('goethe.due_floors'::regclass::oid::int, 0) then return; end if;
  floor_ms := goethe.due_floor();
  raised_ms := least(
    now_ms,
    (select at_ms
     from goethe.waiting
     where at_ms >= coalesce(from_ms, floor_ms)
     order by at_ms, number
     limit 1));
  delete from goethe.due_floors
  where is_late;
  has_late := found;
  if raised_ms = floor_ms and not has_late then return; end if;
  delete from goethe.due_floors
  where ctid = (
    select ctid
    from goethe.due_floors
    where not is_late
    order by is_late desc, at_ms desc
    limit 1);
  insert into goethe.due_floors (is_late, at_ms)
  values (false, raised_ms);
end $$;
