-- Workers share a few jobs evenly.
--
-- A warm worker leases many events ahead, so the first one to call would take all. If its next jobs
-- may be slow, it sends { shares }, and gets only its part; pace.ts decides that. A backlog has
-- enough for all, so there the flag changes nothing.

-- How many of a few waiting events the caller should lease, so that workers with the same query
-- then hold about equally many jobs. It is at least 1, and at most `count_max`.
create function goethe.share_of(c goethe.cursors, request jsonb, count_max int, mark bigint)
returns int language plpgsql stable as $$
declare
  -- With so many leases, a few more hardly matter, and counting them all would cost too much.
  leases_max constant int := 256;
  steps_max int := request->>'stepsMax';
  workers int;
  enough int;
  waiting int;
  f goethe.floors;
  leases record;
  lacking int;
begin
  select count(*)
  into workers
  from goethe.instances_of(c.number) i
  where goethe.is_running(i) and i.query is not distinct from request->'query';
  if workers <= 1 then
    return count_max;
  end if;

  enough := least(workers * count_max, steps_max);
  select goethe.count_ready(c, '', request->'query', enough) + count(*)
  into waiting
  from goethe.find(goethe.search_in(c.topics, request->'query'), c.read_id, mark, enough);
  if waiting <= 1 or waiting >= enough then
    return count_max;
  end if;

  f := goethe.floors_of(c.number);
  select count(*) as total, count(*) filter (where goethe.is_own_lease(lease, request)) as own
  into leases
  from (
    select lease
    from goethe.leases_of(f)
    order by due_at
    limit leases_max
  ) held;
  if leases.total = leases_max then
    return count_max;
  end if;

  lacking := ceil((leases.total + waiting)::numeric / workers) - leases.own;
  -- A worker that has its share and asks again gets a third of the rest. The others may have no
  -- free handler, and then the jobs must not wait for a round trip each.
  return least(count_max, case when lacking > 0 then lacking else ceil(waiting / 3.0) end);
end $$;
