-- Workers whose programs reach the log through servers. Each of their requests may reach another
-- server, and a server may die between two of them. So the database has all that a server would
-- otherwise remember: the worker's options, and the numbers by which its program names its leases.
--
-- `w` is the row of a worker, and `r` is a row of `remote_deliveries`, which gives one lease its
-- number. That row goes when the program settles the delivery. If the lease ends in another way, it
-- gets a `lost_at`. remote-steps.sql changes these rows.
--
-- The `team` of a cursor is the session that all its workers share. A worker with another one is
-- fenced.
--
-- `incarnation` changes with each start, failover or restore of the database. `with fixed plans`
-- stands for planner settings that make the plans independent of statistics.

-- The deliveries that a program has yet to settle. All those before `open_from` have ended.
create function goethe.open_rows(w goethe.remote_workers) returns setof goethe.remote_deliveries
language sql stable as $$
  select *
  from goethe.remote_deliveries r
  where r.worker = w.id and r.number >= w.open_from and r.lost_at is null
$$;

-- The row in `deliveries` while the lease lasts. `coalesce` keeps the planner away from the index
-- of leases.
create function goethe.leased_row(of_cursor bigint, r goethe.remote_deliveries)
returns setof goethe.deliveries language sql stable as $$
  select *
  from goethe.deliveries d
  where d.cursor = of_cursor and d.id = r.id and coalesce(d.lease, '') = r.lease
  offset 0
$$;

-- A failover or a restore may have lost steps whose numbers the program has got. Over gRPC, the
-- program says which those are. Over HTTP nobody knows, so the numbers go on from the time, in
-- hundredths of a millisecond. A token has room for 15 digits.
create function goethe.skip_lost_numbers(inout w goethe.remote_workers) language plpgsql as $$
declare
  last_skipped bigint := greatest(w.last_number, extract(epoch from clock_timestamp()) * 100000);
begin
  w.skipped := w.skipped + int8multirange(int8range(w.last_number, last_skipped, '(]'));
  w.last_number := last_skipped;
  w.incarnation := goethe.incarnation();
  update goethe.remote_workers
  set skipped = w.skipped, last_number = w.last_number, incarnation = w.incarnation
  where id = w.id;
end $$;

-- A request may arrive after its program has left. A row in `calls` tells so, for as long as the
-- log keeps answers.
create function goethe.has_program_left(program text) returns boolean language sql stable as $$
  select exists (select from goethe.calls where call = 'left ' || program)
$$;

-- Finds a worker by its { id }, or by its { instance } and { program }. Answers
-- { id, instance, definition, team, lastNumber, hasEnded, hasProgramLeft }. A worker has ended if
-- it has left and keeps no delivery.
create function goethe.find_remote_worker(request jsonb) returns jsonb
language plpgsql stable with fixed plans as $$
declare
  w goethe.remote_workers;
begin
  if jsonb_exists(request, 'instance') then
    select * into w
    from goethe.remote_workers
    where instance = request->>'instance' and not has_left;
  else
    select * into w
    from goethe.remote_workers
    where id = (request->>'id')::uuid;
  end if;
  return jsonb_build_object(
    'id', w.id,
    'instance', w.instance,
    'definition', w.definition,
    'team', w.team,
    'lastNumber', w.last_number,
    'hasEnded', case when w.has_left then not exists (select from goethe.open_rows(w)) end,
    'hasProgramLeft', goethe.has_program_left(request->>'program'));
end $$;

-- Keeps a new worker from slipping past the program's leaving.
create function goethe.lock_program(program text) returns void language sql as $$
  select pg_advisory_xact_lock('goethe.remote_workers'::regclass::oid::int, hashtext(program))
$$;

-- Adds a worker that has joined its consumer, unless another server was faster. With
-- { reusesName }, a program that has left is back. Answers as `find_remote_worker` does.
create function goethe.add_remote_worker(request jsonb) returns jsonb language plpgsql as $$
begin
  perform goethe.lock_program(request->>'program');
  if jsonb_exists(request, 'reusesName') then
    delete from goethe.calls
    where call = 'left ' || (request->>'program');
  end if;
  insert into goethe.remote_workers (id, instance, program, definition, team, incarnation)
  values (
    (request->>'id')::uuid,
    request->>'instance',
    request->>'program',
    request->>'definition',
    (request->>'team')::bigint,
    goethe.incarnation())
  on conflict do nothing;
  return goethe.find_remote_worker(request);
end $$;

-- Replaces the { definition } of the worker with this { id }. Answers as `find_remote_worker` does.
create function goethe.redefine_remote_worker(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
begin
  update goethe.remote_workers
  set definition = request->>'definition'
  where id = (request->>'id')::uuid;
  return goethe.find_remote_worker(jsonb_build_object('id', request->'id'));
end $$;

-- Notes that the { program } leaves, and answers the ids of its workers.
create function goethe.dismiss_program(request jsonb) returns jsonb language plpgsql as $$
begin
  perform goethe.lock_program(request->>'program');
  insert into goethe.calls
  values ('left ' || (request->>'program'), 'true')
  on conflict do nothing;
  return to_jsonb(array(
    select id
    from goethe.remote_workers
    where program = request->>'program' and not has_left));
end $$;

-- Forgets lost deliveries, and workers without a lease, that nobody has asked about for `kept`. It
-- waits for no lock.
create function goethe.tidy_remote_workers(kept interval) returns void language plpgsql as $$
declare
  w goethe.remote_workers;
begin
  for w in
    select *
    from goethe.remote_workers candidate
    where used_at < now() - kept
      or exists (
        select
        from goethe.remote_deliveries
        where worker = candidate.id and lost_at < now() - kept)
    for update skip locked
  loop
    if w.used_at < now() - kept
      and not exists (
        select
        from goethe.cursors c, goethe.remote_deliveries r, goethe.leased_row(c.number, r)
        where c.team = w.team and r.worker = w.id)
    then
      delete from goethe.remote_deliveries
      where worker = w.id;
      delete from goethe.remote_workers
      where id = w.id;
    else
      -- Up to `forgotten_to`, a number without a row may have been lost.
      with forgotten as (
        delete from goethe.remote_deliveries
        where worker = w.id and lost_at < now() - kept
        returning number)
      update goethe.remote_workers
      set forgotten_to = greatest(forgotten_to, (select max(number) from forgotten))
      where id = w.id;
    end if;
  end loop;
end $$;
