-- Jobs that run alone.
--
-- A crash uses an attempt of every job in its worker, and nothing tells which of them has caused it. So the last attempt
-- of such a job has its worker to itself, and only the guilty job becomes a dead letter. The job keeps its turn until a
-- worker holds nothing, because a busy consumer would otherwise never start it. A worker asks for this with
-- { lastAttemptAlone }, because a loop that collects a batch would wait until the job times out.

create function goethe.must_run_alone(d goethe.deliveries, request jsonb) returns boolean language sql immutable as $$
  select d.is_suspect and d.attempts > 0
    and (request->'lastAttemptAlone' = 'true' and d.attempts + 1 = (request->>'maxAttempts')::numeric) is true
$$;

-- The token of each lease begins with the UUID of its worker.
create function goethe.is_own_lease(token text, request jsonb) returns boolean language sql immutable as $$
  select (left(token, 36) = left(request->>'lease', 36)) is true
$$;

-- A limit must keep no slots for a worker that cannot use them. The worker's next call claims them again.
create function goethe.drop_claim(request jsonb) returns void language plpgsql as $$
begin
  update goethe.limit_workers set wanted = 0, freed = 0
    where ctid = (select * from goethe.row_of_worker(request->'limit'->>'name', request->>'instance'));
end $$;

-- Whether the caller gets no event, because it holds a job that runs alone. It then gives up its claim under a limit.
create function goethe.stays_alone(c goethe.cursors, request jsonb) returns boolean language plpgsql as $$
declare
  own_id bigint;
begin
  if request->'lastAttemptAlone' is distinct from 'true' then return false; end if;
  select lone_id into own_id from goethe.instance_named(c.number, request->>'instance');
  if own_id is null then return false; end if;
  perform from goethe.deliveries where cursor = c.number and id = own_id and is_suspect and goethe.is_own_lease(lease, request);
  if not found then return false; end if;
  perform goethe.drop_claim(request);
  return true;
end $$;

-- Reserves the caller for a job that must run alone. Returns false if the caller holds or has just taken another job.
create function goethe.begin_alone(c goethe.cursors, request jsonb, of_id bigint, take goethe.take) returns boolean
language plpgsql as $$
declare
  f goethe.floors := goethe.floors_of(c.number);
begin
  perform goethe.drop_claim(request);
  perform from goethe.leases_of(f) where goethe.is_own_lease(lease, request) order by due_at limit 1;
  if found or take.ids <> '{}' then return false; end if;
  update goethe.instances set lone_id = of_id
    where ctid = (select * from goethe.row_of_instance(c.number, request->>'instance'));
  return true;
end $$;
