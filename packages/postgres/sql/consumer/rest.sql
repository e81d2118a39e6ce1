-- A worker rests while it has no events. A call of `consume` writes and waits for the disk, so it
-- makes one only for a reason. All resting workers of a process share one statement that asks for
-- such reasons, and one heartbeat.
--
-- Three columns of the cursor give a reason when they change. `team` is the session of its workers.
-- `moves` grows when a seek or a new order ends the leases, and `wakes` when a call leaves work for
-- others. `stale_keys_after` is set while deliveries need new keys after a change of `limitEach`.
--
-- `mark` and `last_mark` are the id up to which readers may see events. `with fixed plans` stands
-- for settings that give each statement one plan; see sql/README.md.

-- Whether the cursor's topics may have events that it has not read. It answers true rather than
-- search many topics.
create function goethe.may_have_unread(c goethe.cursors, mark bigint) returns boolean
language plpgsql stable as $$
declare
  topics_max constant int := 16;
  topics text[] := goethe.list_in(c.topics);
  topic text;
begin
  if c.read_id >= mark then return false; end if;
  if topics is null or cardinality(topics) > topics_max then return true; end if;
  foreach topic in array topics loop
    if (goethe.topic_end(topic, mark)).id > c.read_id then return true; end if;
  end loop;
  return false;
end $$;

-- A waiter has the { name } of its cursor, and the { team, moves, wakes, isPaused } that it knows.
-- One with a { limit } is that of `limit_wakes`. One with { after } has heard of events after that
-- id, and wants those of its { query }.
--
-- With { skipsTaken }, the events that other workers have taken are no reason to call. But their
-- leases may run out, so the waiter then gets the `due_ms` that a call would have told it.
create function goethe.wake_up_of(
  waiter jsonb, request jsonb,
  out must_wake boolean, out due_ms bigint
) language plpgsql stable as $$
declare
  after bigint := waiter->>'after';
  c goethe.cursors;
begin
  select * into c
  from goethe.cursor_named(waiter->>'name');
  must_wake := true;
  if c.team is distinct from (waiter->>'team')::bigint
    or c.moves <> (waiter->>'moves')::bigint
    or c.wakes <> (waiter->>'wakes')::bigint
    or c.is_paused <> (waiter->>'isPaused')::boolean
  then
    return;
  end if;
  if c.read_id > after
    and jsonb_exists(waiter, 'skipsTaken')
    and c.stale_keys_after is null
    and not goethe.can_start(c)
  then
    -- Other workers have read those events, and have left none of them ready.
    after := c.read_id;
    c.clock_at := goethe.time_of(c, request);
    due_ms := goethe.next_due_ms(c);
  end if;
  if after is not null then
    perform
    from goethe.find(goethe.search_in(c.topics, waiter->'query'), after, goethe.last_mark(), 1);
    if found then return; end if;
  end if;
  must_wake := jsonb_exists(waiter, 'limit')
    and goethe.limit_wakes(waiter, c, goethe.now(request)) is not false;
end $$;

-- Answers the last { change }, and as { wakes, dueMs } the results of `wake_up_of` for each of the
-- { waiters }.
create function goethe.wakes_of(request jsonb) returns jsonb
language plpgsql stable with fixed plans as $$
begin
  return (
    select jsonb_build_object(
      'change', goethe.last_change(),
      'wakes', coalesce(array_agg(wake_up.must_wake), '{}'),
      'dueMs', array_agg(wake_up.due_ms))
    from jsonb_array_elements(request->'waiters') waiter,
      goethe.wake_up_of(waiter, request) wake_up);
end $$;

-- Whether a call of a resting worker would do more than show that it lives, now or within
-- { intervalMs }.
create function goethe.needs_call(c goethe.cursors, request jsonb, mark bigint) returns boolean
language plpgsql stable as $$
begin
  if c.server_start <> pg_postmaster_start_time()
    or c.stale_keys_after is not null
    or goethe.needs_review(c, request)
  then
    -- The server has restarted, the deliveries need new keys, or another instance has been silent.
    return true;
  end if;
  -- A trim has taken events, and no worker has warned of that yet.
  perform
  from goethe.losses
  where cursor = c.number and count <> c.reported_losses;
  return found
    or (not c.is_paused
      and (goethe.may_have_unread(c, mark)
        or goethe.can_start(c)
        or (goethe.next_due_ms(c) <= (request->>'intervalMs')::int) is true));
end $$;

-- Shows that resting { workers } live, each of which is { name, instance }. Answers for each
-- whether that was enough. The others must call `consume`. It waits for no cursor, because one busy
-- consumer would then silence all the others.
create function goethe.heartbeat(request jsonb) returns jsonb
language plpgsql with fixed plans as $$
declare
  mark bigint := goethe.last_mark();
  worker record;
  c goethe.cursors;
  is_enough boolean;
  answers boolean[] := '{}';
begin
  -- This waits only for a transaction that has locked all cursors, such as an erasure.
  perform goethe.share_cursors();
  for worker in
    select *
    from jsonb_to_recordset(request->'workers') as (name text, instance text)
  loop
    -- hot-rows.sql explains why this search is faster than one with `=`.
    select * into c
    from goethe.cursors
    where name between worker.name and worker.name
    order by name desc
    limit 1
    for no key update skip locked;
    is_enough := found;
    if is_enough then
      select * into c.clock_at, c.clock_offset, c.given_time
      from goethe.advance_clock(request, c.clock_at, c.clock_offset, c.given_time);
      is_enough := not goethe.needs_call(c, request, mark);
    end if;
    if is_enough then
      update goethe.instances i
      set lives_until = now() + (request->>'silenceMs')::int * interval '1 ms'
      where ctid = (select * from goethe.row_of_instance(c.number, worker.instance))
        and goethe.is_running(i);
      is_enough := found;
      -- Only a recent time tells how far the server's clock was set back.
      perform goethe.save_cursor(c);
    end if;
    answers := answers || is_enough;
  end loop;
  return to_jsonb(answers);
end $$;
