-- Every request of a remote worker becomes a step, which translates its numbers and calls
-- `consume`. A step is safe to repeat: a number whose row is gone was settled, and a step that has
-- leased events gets the same ones again.
--
-- A step locks the cursor first, and then the worker.
--
-- `c` is the row of the cursor, `w` that of the worker, and `d` a delivery. `r` is the row of
-- `remote_deliveries` that gives its lease a number; see remote-workers.sql.
--
-- The `team` of a cursor is the session that all its workers share. A worker with another one is
-- fenced.
--
-- A delivery is open until the program settles it or its lease is lost; `open_rows` has these. The
-- holder is the one stream or request of a worker that gets events. `leased_row` finds the delivery
-- while its lease lasts. `incarnation` differs between any two servers, and starts of a server.
--
-- `with fixed plans` stands for settings that give each statement one plan; see sql/README.md.

-- What a server needs to turn a failed delivery into a retry or a dead letter.
create function goethe.describe_held(r goethe.remote_deliveries, d goethe.deliveries) returns jsonb
language sql stable as $$
  select jsonb_build_object(
    'worker', r.worker,
    'number', r.number,
    'token', r.lease,
    'attempt', r.attempt,
    'isBegun', r.is_begun,
    'id', d.id::text,
    'topic', d.topic,
    'sequence', d.sequence,
    'isReplay', d.is_replay)
$$;

-- The deliveries of the { worker } whose leases last: all, or those with these { numbers }.
create function goethe.held_deliveries(request jsonb) returns jsonb
language plpgsql stable with fixed plans as $$
declare
  c goethe.cursors := goethe.cursor_of(request);
  w goethe.remote_workers := (
    select own from goethe.remote_workers own where id = (request->>'worker')::uuid);
begin
  return to_jsonb(array(
    select goethe.describe_held(r, d)
    from goethe.open_rows(w) r, goethe.leased_row(c.number, r) d
    where coalesce(request->'numbers' @> to_jsonb(r.number), true)
    order by r.number));
end $$;

-- The deliveries of all remote workers of a consumer that have timed out, each with { overdueMs }.
-- `consume` would deliver them again at once, because it knows no retry delays. The token of such a
-- lease is 'worker/step', and the worker's id has 36 characters.
create function goethe.overdue_deliveries(c goethe.cursors, request jsonb) returns jsonb[]
language plpgsql stable as $$
declare
  now bigint := goethe.time_of(c, request);
begin
  return array(
    select goethe.describe_held(r, d) || jsonb_build_object('overdueMs', (now - d.due_at) / 1000000)
    from goethe.deliveries d,
      lateral (
        select r
        from goethe.remote_workers w, goethe.open_rows(w) r
        where w.id = substring(d.lease from '^(.{36})/')::uuid
          and w.team = c.team
          and r.id = d.id
          and r.lease = d.lease
        offset 0) numbered
    where d.cursor = c.number
      and d.lease is not null
      and d.due_at between (goethe.floors_of(c.number)).leased_from and now
    order by d.due_at
    limit (request->>'stepsMax')::int);
end $$;

-- Decides what a step does with each open delivery of a worker. Returns the settlements for
-- `consume`, each with its { number }, and with { isLost } if the program has not asked for it.
--
-- { actions } has the program's own by their numbers. The program has begun the deliveries up to
-- { begunTo } and those of a 'check'. It has never got those after `received`, which go back to the
-- consumer, or those after { resendAfter }, which it is about to get.
create function goethe.remote_settlements(
  c goethe.cursors, w goethe.remote_workers, request jsonb, received bigint
) returns jsonb language plpgsql stable as $$
declare
  actions jsonb := request->'actions';
  begun_to bigint := request->>'begunTo';
  resend_after bigint := request->>'resendAfter';
  extension jsonb := jsonb_build_object('action', 'extend', 'delay_ms', request->'timeoutMs');
  now bigint := goethe.time_of(c, request);
begin
  return to_jsonb(array(
    select jsonb_build_object(
      'number', r.number,
      'id', r.id::text,
      'lease', r.lease,
      -- An event that goes back has not used its attempt, unless the action says so itself.
      'attempts', r.attempt - (decided.action->>'action' = 'return')::int) || decided.action
    from goethe.open_rows(w) r,
      lateral (
        select case
          when actions->(r.number::text)->>'action' <> 'check' then actions->(r.number::text)
          when r.number > received then '{"action": "return", "isLost": true}'
          when r.is_begun and r.number > resend_after then extension
          when not r.is_begun and (r.number <= begun_to or jsonb_exists(actions, r.number::text))
            then extension
        end as action) decided
    where decided.action is not null
      -- A restart of the database may have extended a lease since it was overdue.
      and (not jsonb_exists(request, 'timesOut')
        or exists (select from goethe.leased_row(c.number, r) where due_at <= now))
    order by r.number));
end $$;

-- Notes the settlements that `consume` has not refused, and returns their numbers. Notes as lost
-- the leases that have ended in any other way.
create function goethe.note_remote_ends(
  c goethe.cursors, w goethe.remote_workers, settlements jsonb, refused jsonb
) returns bigint[] language plpgsql as $$
declare
  settled jsonb;
  index int := -1;
  applied bigint[] := '{}';
begin
  for settled in select jsonb_array_elements(settlements) loop
    index := index + 1;
    continue when jsonb_exists(refused, index::text) or not jsonb_exists(settled, 'number');
    applied := applied || (settled->>'number')::bigint;
    continue when jsonb_exists(settled, 'isLost');
    if settled->>'action' = 'extend' then
      update goethe.remote_deliveries
      set is_begun = true
      where worker = w.id and number = (settled->>'number')::bigint and not is_begun;
    else
      delete from goethe.remote_deliveries
      where worker = w.id and number = (settled->>'number')::bigint;
    end if;
  end loop;
  update goethe.remote_deliveries r
  set lost_at = now()
  where r.worker = w.id
    and r.number >= w.open_from
    and r.lost_at is null
    and not exists (select from goethe.leased_row(c.number, r));
  return applied;
end $$;

-- Numbers the new leases of a step, and returns the worker's last number. An event that was leased
-- only to become a dead letter gets none, because a program counts on numbers without gaps. A
-- prefetched event may wait for { aheadMs }.
create function goethe.number_leases(c goethe.cursors, w goethe.remote_workers, request jsonb)
returns bigint language plpgsql as $$
declare
  ahead_until bigint := goethe.later(goethe.time_of(c, request), (request->>'aheadMs')::numeric);
  f goethe.floors := goethe.floors_of(c.number);
  d goethe.deliveries;
begin
  for d in
    select *
    from goethe.leases_of(f)
    where lease = request->>'lease'
    order by lease_order, rank, id
  loop
    if not d.is_begun then
      continue when d.attempts >= (request->>'maxAttempts')::numeric;
      if jsonb_exists(request, 'query') then
        continue when not goethe.matches(
          request->'query', (select e from goethe.stored_events e where e.id = d.id));
      end if;
      if d.due_at < ahead_until then perform goethe.extend_lease(d, ahead_until); end if;
    end if;
    w.last_number := w.last_number + 1;
    -- The attempt of a prefetched event is the one that it will begin.
    insert into goethe.remote_deliveries
    values (w.id, w.last_number, d.id, d.lease, d.attempts + (not d.is_begun)::int, d.is_begun);
  end loop;
  return w.last_number;
end $$;

-- Calls `consume` for a worker, with as many of the { wanted } and { ahead } events as fit into
-- `room`. Without { wanted }, another request of the program may be waiting for events, so the
-- worker's claim under a limit stays.
create function goethe.consume_remotely(
  c goethe.cursors, w goethe.remote_workers, request jsonb, room int
) returns jsonb language plpgsql as $$
declare
  asked int := least(coalesce((request->>'wanted')::int, 0), room);
  claim goethe.limit_workers;
  answer jsonb;
begin
  if jsonb_exists(request, 'limit') and not jsonb_exists(request, 'wanted') then
    select * into claim
    from goethe.worker_named(request->'limit'->>'name', w.instance);
  end if;
  if w.has_left then request := request || '{"leaves": true}'; end if;
  answer := goethe.consume(
    request || jsonb_build_object(
      'team', w.team,
      'wanted', asked,
      'ahead', least(coalesce((request->>'ahead')::int, 0), room - asked),
      'call', 1 + coalesce(
        (select last_call from goethe.instance_named(c.number, w.instance)), 0)));
  if claim.wanted > 0 then
    update goethe.limit_workers
    set wanted = claim.wanted, offer_until = claim.offer_until
    where name = claim.name and instance = claim.instance;
  end if;
  return answer;
end $$;

-- One step of the { worker }. The request has those of the functions above, and
-- { maxInFlight, burials }. A { claim } of { turn, received, returns } makes the caller the
-- { holder }. An earlier holder can only settle deliveries. The time of the cursor is at least
-- { earliest }, and new deliveries get numbers above { usedTo }.
--
-- If the worker has deliveries with numbers above { resendAfter }, the step leases nothing. It
-- repeats the events of the earliest step that has leased one of them, so that its response is no
-- larger than that step's. { resentTo } is then the last number of these events.
--
-- Answers { fenced }, or { overdue } if the caller must end those first. Otherwise it answers as
-- `consume` does, and with the facts of `describe_open` and
-- { time, isHolder, lastNumber, resentTo, hadRoom, applied, expired }.
create function goethe.remote_step(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
declare
  c goethe.cursors := goethe.lock_cursor(request, false);
  claim jsonb := request->'claim';
  w goethe.remote_workers;
  overdue jsonb[];
  -- The last number that the program has got, if it has said so.
  received bigint;
  is_holder boolean;
  settlements jsonb;
  -- How many more deliveries the worker may have in flight, before and through this step.
  room int;
  freed int;
  -- The events that an earlier attempt of this step has leased.
  repeated bigint[];
  resent_lease text;
  resent_to bigint;
  applied bigint[];
  remaining record;
  answer jsonb := '{}';
begin
  select * into w
  from goethe.remote_workers
  where id = (request->>'worker')::uuid
  for no key update;
  if not found then return '{"fenced": "forgotten"}'; end if;
  if c.team is distinct from w.team then
    -- The program hears of this when it asks for events. Its next request then begins a new worker.
    if (request->>'wanted')::int > 0 or jsonb_exists(request, 'leaves') then
      update goethe.remote_workers
      set has_left = true, open_from = last_number + 1
      where id = w.id;
    end if;
    return jsonb_build_object('fenced', case when c.number is null then 'deleted' else 'taken' end);
  end if;
  request := goethe.with_newest_time(request, c.given_time);
  if (request->>'earliest')::bigint > goethe.time_of(c, request) then
    c.clock_at := request->>'earliest';
    perform goethe.save_cursor(c);
  end if;
  -- No worker could call while PostgreSQL was down, so all of them get time to return.
  if c.server_start <> pg_postmaster_start_time() then
    c := goethe.outlast_restart(c, request);
    perform goethe.save_cursor(c);
  end if;
  if not jsonb_exists(request, 'timesOut') then
    overdue := goethe.overdue_deliveries(c, request);
    if overdue <> '{}' then return jsonb_build_object('overdue', overdue); end if;
  end if;

  -- A failover may have lost steps. The program would take a number that comes again for its
  -- earlier delivery. Only over HTTP does the instance differ from the worker's id.
  if w.instance <> w.id::text and w.incarnation is distinct from goethe.incarnation() then
    w := goethe.skip_lost_numbers(w);
  end if;
  w.last_number := greatest(w.last_number, (request->>'usedTo')::bigint);
  if jsonb_exists(claim, 'returns') then w.has_left := false; end if;
  -- A stream or a request replaces the holder unless it is older than that.
  if claim is not null
    and w.holder is distinct from request->>'holder'
    and coalesce((claim->>'turn')::numeric > w.turn, true)
  then
    w.holder := request->>'holder';
    w.turn := coalesce((claim->>'turn')::numeric, w.turn);
    if not jsonb_exists(request, 'resendAfter') then received := claim->>'received'; end if;
  end if;
  is_holder := not w.has_left and coalesce(w.holder = request->>'holder', true);
  if jsonb_exists(request, 'leaves') then
    if not is_holder then return '{"fenced": "forgotten"}'; end if;
    w.has_left := true;
    received := request->>'leaves';
  end if;

  if is_holder and jsonb_exists(request, 'resendAfter') then
    select r.lease, max(r.number) into resent_lease, resent_to
    from goethe.open_rows(w) r
    where r.number > (request->>'resendAfter')::bigint
    group by r.lease
    order by 2
    limit 1;
    if found then request := request || jsonb_build_object('lease', resent_lease); end if;
  end if;

  settlements := goethe.remote_settlements(c, w, request, received);
  freed := (
    select count(*)
    from jsonb_array_elements(settlements) s
    where s->>'action' <> 'extend');
  select
    (request->>'maxInFlight')::int - count(*),
    array_agg(id order by number) filter (where lease = request->>'lease')
  into room, repeated
  from goethe.open_rows(w);
  if room <= 0 and freed > 0 then
    -- A request may wait for this room on another server.
    update goethe.cursors
    set wakes = wakes + 1
    where number = c.number;
  end if;
  if not is_holder or repeated is not null then request := request - 'wanted' - 'ahead'; end if;
  settlements := settlements || (request->'burials');
  if jsonb_exists(request, 'timesOut') then
    answer := goethe.time_out(c, settlements, request);
  elsif is_holder or settlements <> '[]' then
    answer := goethe.consume_remotely(
      c, w, request || jsonb_build_object('settlements', settlements), room + freed);
  end if;
  applied := goethe.note_remote_ends(c, w, settlements, answer->'refused');
  if repeated is not null then
    answer := answer || goethe.describe_leases(c, repeated) || '{"hasMore": true}';
  elsif answer->'leases' <> '[]' then
    w.last_number := goethe.number_leases(c, w, request);
  end if;
  remaining := goethe.describe_open(c, w, request);
  -- Over gRPC, the instance has the worker's id, and the server of its stream shows that it lives.
  if w.instance <> w.id::text then perform goethe.outlive_leases(c, w, request); end if;
  update goethe.remote_workers
  set holder = w.holder,
    turn = w.turn,
    has_left = w.has_left,
    last_number = w.last_number,
    open_from = remaining.lowest,
    used_at = now()
  where id = w.id;
  return answer || remaining.facts || jsonb_build_object(
    'time', goethe.time_of(c, request)::text,
    'isHolder', is_holder,
    'lastNumber', w.last_number,
    'resentTo', resent_to,
    'hadRoom', room + freed > 0,
    'applied', applied,
    'expired', goethe.expired_numbers(w, request, applied));
end $$;

-- A program that uses HTTP need not call while it works. So its instance lives for as long as its
-- leases last.
create function goethe.outlive_leases(c goethe.cursors, w goethe.remote_workers, request jsonb)
returns void language plpgsql as $$
declare
  last_due bigint := (
    select max(d.due_at)
    from goethe.open_rows(w) r, goethe.leased_row(c.number, r) d);
  until timestamptz := now() + (last_due - goethe.time_of(c, request)) / 1e6 * interval '1 ms';
begin
  update goethe.instances
  set lives_until = until
  where ctid = (select * from goethe.row_of_instance(c.number, w.instance)) and lives_until < until;
end $$;

-- The `lowest` open delivery of a worker. `facts` has the numbers of all as { held }, those of the
-- new { lease } as { numbers } by their ids, and { timeoutInMs }.
create function goethe.describe_open(
  c goethe.cursors, w goethe.remote_workers, request jsonb,
  out lowest bigint, out facts jsonb
) language plpgsql stable as $$
begin
  select
    coalesce(min(r.number), w.last_number + 1),
    jsonb_build_object(
      'held', coalesce(array_agg(r.number), '{}'),
      'numbers', coalesce(
        jsonb_object_agg(r.id, r.number) filter (where r.lease = request->>'lease'), '{}'),
      'timeoutInMs', ceil((min(d.due_at) - goethe.time_of(c, request)) / 1e6))
  into lowest, facts
  from goethe.open_rows(w) r
    left join goethe.leased_row(c.number, r) d on true;
end $$;

-- The numbers of the { actions } whose deliveries are lost, forgotten, or have never existed. A
-- program that returns also hears of its other losses.
create function goethe.expired_numbers(w goethe.remote_workers, request jsonb, applied bigint[])
returns numeric[] language plpgsql stable as $$
begin
  return array(
    select given_number::numeric
    from jsonb_object_keys(request->'actions') given_number
    where case
      when given_number::numeric > w.last_number then true
      when given_number::bigint <@ w.skipped then true
      else coalesce(
        (select lost_at is not null
         from goethe.remote_deliveries
         where worker = w.id and number = given_number::bigint),
        given_number::bigint <= w.forgotten_to and given_number::bigint <> all (applied))
    end
    union all
    select number
    from goethe.remote_deliveries
    where jsonb_exists(request->'claim', 'returns') and worker = w.id and lost_at is not null);
end $$;

-- Stores the timeouts of a worker. It does not call `consume`, which would take them for a sign
-- that the worker lives.
create function goethe.time_out(c goethe.cursors, settlements jsonb, request jsonb) returns jsonb
language plpgsql as $$
declare
  row_ids tid[] := goethe.rows_of(
    c.number, array(select (s->>'id')::bigint from jsonb_array_elements(settlements) s));
  settled record;
begin
  select * into c.clock_at, c.clock_offset, c.given_time
  from goethe.advance_clock(request, c.clock_at, c.clock_offset, c.given_time);
  -- An event that has timed out may have crashed its program.
  update goethe.deliveries
  set is_suspect = true
  where ctid = any (row_ids);
  settled := goethe.settle_all(c, settlements, false);
  if settled.letters <> '{}' then c := goethe.bury(c, settled.letters); end if;
  c.wakes := c.wakes + 1;
  c.updated_at := c.clock_at - c.clock_offset;
  perform goethe.save_cursor(c), goethe.note_change();
  return '{"hasChanged": true}';
end $$;
