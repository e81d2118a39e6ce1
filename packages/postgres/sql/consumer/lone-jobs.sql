-- Jobs that run alone.
--
-- A crash uses an attempt of every job in its worker, and nothing tells which of them has caused
-- it. So the last attempt of such a job has its worker to itself, and only the guilty job becomes a
-- dead letter. The job keeps its turn until a worker holds nothing, because a busy consumer would
-- otherwise never start it. A worker asks for this with { lastAttemptAlone }, because a loop that
-- collects a batch would wait until the job times out.
--
-- A long job would then stop the whole queue. So a worker with a job older than { aloneMs } only
-- keeps the lone job apart from the risky ones: those that may have caused the crash, and those
-- that another crash would make dead letters.
--
-- A delivery `is_suspect` once a lease of it has run out. Its `attempts` counts those that have
-- begun, and an instance has the id of its lone job in `lone_id`. { maxAttempts } is missing if the
-- attempts are endless, so comparisons with it may be null.
--
-- An instance is the row of one worker. A key is the hash of a value of `limitEach`. The floors `f`
-- are the values at which searches in the cursor's indexes begin; see floors.sql.

-- Whether the next attempt is the last one of a suspect.
create function goethe.must_run_alone(d goethe.deliveries, request jsonb) returns boolean
language sql immutable as $$
  select d.is_suspect
    and d.attempts > 0
    and (request->'lastAttemptAlone' = 'true'
      and d.attempts + 1 = (request->>'maxAttempts')::numeric) is true
$$;

-- Whether this attempt of a delivery must not run beside a lone job.
create function goethe.is_risky(d goethe.deliveries, attempt bigint, request jsonb) returns boolean
language sql immutable as $$
  select attempt > 1 and (d.is_suspect or (attempt = (request->>'maxAttempts')::numeric) is true)
$$;

-- The token of each lease begins with the UUID of its worker, which has 36 characters.
create function goethe.is_own_lease(token text, request jsonb) returns boolean
language sql immutable as $$
  select (left(token, 36) = left(request->>'lease', 36)) is true
$$;

-- A limit must keep no slots for a worker that cannot use them. The worker's next call claims them
-- again.
create function goethe.drop_claim(request jsonb) returns void language plpgsql as $$
begin
  update goethe.limit_workers
  set wanted = 0, freed = 0
  where ctid = (
    select *
    from goethe.row_of_worker(request->'limit'->>'name', request->>'instance'));
end $$;

-- The milliseconds until the caller's oldest job reaches { aloneMs }. Null if it runs none, or
-- sends no such key.
create function goethe.alone_left_ms(c goethe.cursors, request jsonb) returns bigint
language plpgsql stable as $$
declare
  f goethe.floors := goethe.floors_of(c.number);
begin
  -- `started_at` is a real time in nanoseconds, and so is the cursor's time without its offset.
  return (
    select ceil(
      (request->>'aloneMs')::numeric - (c.clock_at - c.clock_offset - min(started_at)) / 1e6)
    from (
      select started_at
      from goethe.leases_of(f)
      where goethe.is_own_lease(lease, request)
      order by due_at) own);
end $$;

create function goethe.holds_lone_job(c goethe.cursors, request jsonb) returns boolean
language plpgsql stable as $$
declare
  own_id bigint;
begin
  if request->'lastAttemptAlone' is distinct from 'true' then return false; end if;
  select lone_id
  into own_id
  from goethe.instance_named(c.number, request->>'instance');
  if own_id is null then return false; end if;
  perform
  from goethe.deliveries
  where cursor = c.number and id = own_id and is_suspect and goethe.is_own_lease(lease, request);
  return found;
end $$;

-- Whether the caller gets no event, because it holds a job that runs alone. It then gives up its
-- claim under a limit.
create function goethe.stays_alone(c goethe.cursors, request jsonb) returns boolean
language plpgsql as $$
begin
  if not goethe.holds_lone_job(c, request) then return false; end if;
  if goethe.alone_left_ms(c, request) <= 0 then return false; end if;
  perform goethe.drop_claim(request);
  return true;
end $$;

-- Whether a caller that does not stay alone must pass over a ready delivery.
create function goethe.must_stay_apart(c goethe.cursors, request jsonb, d goethe.deliveries)
returns boolean language plpgsql stable as $$
declare
  f goethe.floors;
begin
  -- A delivery without attempts left only becomes a dead letter, so it endangers nothing.
  if not goethe.is_risky(d, d.attempts + 1, request)
    or d.attempts >= (request->>'maxAttempts')::numeric
  then
    return false;
  end if;
  if goethe.holds_lone_job(c, request) then return true; end if;
  if not goethe.must_run_alone(d, request) then return false; end if;
  -- A lone job must not join a risky one. Until { aloneMs }, `begin_alone` makes it wait anyway.
  f := goethe.floors_of(c.number);
  perform
  from goethe.leases_of(f) own
  where goethe.is_own_lease(lease, request) and goethe.is_risky(own, attempts, request)
  order by due_at
  limit 1;
  return found and (goethe.alone_left_ms(c, request) <= 0) is true;
end $$;

-- The delivery of a key that goes in place of one that must stay apart. All its fields are null if
-- there is none.
create function goethe.stand_in_of_key(
  c goethe.cursors, request jsonb, f goethe.floors, of_key text
) returns goethe.deliveries language plpgsql stable as $$
declare
  query jsonb := request->'query';
begin
  return (
    select d
    from (
      (select d from goethe.retries_of(f, of_key) d order by ready_at, rank)
      union all
      (select d from goethe.news_of(f, of_key) d order by rank)) ready
    where not goethe.must_stay_apart(c, request, d)
      and (query is null or not goethe.is_for_others(d, query))
    limit 1);
end $$;

-- Reserves the caller for a job that must run alone. Returns false if the caller has just taken
-- another job, or holds only jobs that may end soon.
create function goethe.begin_alone(c goethe.cursors, request jsonb, of_id bigint, take goethe.take)
returns boolean language plpgsql as $$
declare
  f goethe.floors := goethe.floors_of(c.number);
begin
  perform goethe.drop_claim(request);
  if take.ids <> '{}' then return false; end if;
  perform
  from goethe.leases_of(f)
  where goethe.is_own_lease(lease, request)
  order by due_at
  limit 1;
  if found and (goethe.alone_left_ms(c, request) <= 0) is not true then return false; end if;
  update goethe.instances
  set lone_id = of_id
  where ctid = (select * from goethe.row_of_instance(c.number, request->>'instance'));
  return true;
end $$;

-- For a call that has got fewer events than it was allowed. If a lone job may be the cause,
-- { dueMs } says when to call again.
create function goethe.lone_wake_up(c goethe.cursors, request jsonb, has_leased boolean)
returns jsonb language plpgsql as $$
declare
  left_ms bigint;
begin
  if not goethe.can_start(c) then return '{}'; end if;
  left_ms := goethe.alone_left_ms(c, request);
  if left_ms is null or (left_ms <= 0 and not has_leased) then return '{}'; end if;
  return jsonb_build_object('dueMs', least(greatest(left_ms, 0), goethe.next_due_ms(c)));
end $$;
