-- Lets transactions with `visible: 'afterCommit'` commit side by side, so that they share their
-- flushes.
--
-- Such a transaction only shares the log's lock. It checks its conditions, and commits its appends
-- to `pending`, where they wait for their ids (pending.sql). Its process has named the lock ids of
-- each append, which are the hashes of its topics and tags. The transaction shares each of these
-- advisory locks, and takes those alone on which a condition depends. Requests, columns and
-- parameters have the lock ids under the name `keys`.
--
-- So if one transaction could break a condition of another, the two hold a lock in turn. The later
-- one gets the higher number, and the numbers are the order in the log.
--
-- No deadlock can arise: a transaction takes the log's lock and then the others in ascending order,
-- and waits for nothing afterwards. If it needs more, it gives all these locks back, and commits as
-- any other transaction does.
--
-- This way must store the same rows and refuse the same appends as `write`.
-- src/append/short-ways.int.test.ts compares the two.
--
-- A part is what one append adds to one topic, with its conditions.
-- Until COMMIT, each call is a row of `staged`. A round lasts from one assignment of ids to the
-- next. A round may begin with a pause, in which nothing becomes pending, so that an export can get
-- a snapshot without pending events.

-- The lock ids of a transaction, in ascending order, and those of the locks that it must hold
-- alone. Both are null if it cannot commit side by side. A request that allows that has { keys:
-- { all, own, watchedMs } }, and its `all` ascends.
create function goethe.keys_to_lock(calls goethe.staged[], out all_keys int[], out own_keys int[])
language plpgsql as $$
declare
  -- PostgreSQL has room for 64 locks for each connection by default.
  locks_max constant int := 32;
  calls_max constant int := 32;
  staged_call goethe.staged;
  locks jsonb;
  seen int[] := '{}';
  own int[] := '{}';
begin
  if cardinality(calls) > calls_max then return; end if;
  foreach staged_call in array calls loop
    locks := staged_call.request->'keys';
    -- A condition would not see the events of an earlier call.
    if locks is null or (locks->>'own')::int[] && seen then return; end if;
    -- The process may have stopped waiting for this COMMIT.
    if clock_timestamp() > now() + (locks->>'watchedMs')::int * interval '1 millisecond' then
      return;
    end if;
    seen := seen || (locks->>'all')::int[];
    own := own || (locks->>'own')::int[];
  end loop;
  if cardinality(calls) > 1 then seen := array(select distinct unnest(seen) order by 1); end if;
  if cardinality(seen) > locks_max then return; end if;
  all_keys := seen;
  own_keys := own;
end $$;

-- Shares the log's lock, takes the given locks, and returns the current round. Returns null, and
-- holds no lock, if the transaction needs the log's lock alone: to begin a span of history, to
-- assign ids to the pending events first, or during a pause.
create function goethe.lock_keys(all_keys int[], own_keys int[]) returns bigint
language plpgsql as $$
declare
  -- This bounds the work of one assignment of ids, even if no process asks for it.
  pending_max constant int := 256;
  latest goethe.pending_rounds;
  checked_at timestamptz;
  this_round bigint;
  must_place boolean;
  lock_id int;
  -- An assignment is cheaper than PERFORM, which runs a query.
  ignored text;
begin
  ignored := pg_advisory_xact_lock_shared('goethe.log'::regclass::oid::int, 0);
  foreach lock_id in array all_keys loop
    ignored := case
      when lock_id = any (own_keys)
        then pg_advisory_xact_lock('goethe.pending'::regclass::oid::int, lock_id)
      else pg_advisory_xact_lock_shared('goethe.pending'::regclass::oid::int, lock_id)
    end;
  end loop;
  select * into latest
  from goethe.pending_rounds
  order by round desc
  limit 1;
  this_round := coalesce(latest.round, 0);
  checked_at := clock_timestamp();
  -- A condition does not see pending events, so those with its lock ids must get their ids first.
  select count(*) >= pending_max or bool_or(keys && own_keys)
  into must_place
  from goethe.pending
  where round >= this_round;
  -- Only a rollback frees the locks before the transaction ends.
  if must_place or goethe.is_pausing(latest, checked_at) or not goethe.is_span_open() then
    raise case_not_found;
  end if;
  return this_round;
exception when case_not_found then
  return null;
end $$;

-- Checks the staged appends of this transaction, and makes them pending. Returns false, and does
-- nothing, if they cannot go this way.
create function goethe.commit_side_by_side() returns boolean language plpgsql as $$
declare
  -- The largest bigint, so that conditions see all stored events.
  id_max constant bigint := 9223372036854775807;
  calls goethe.staged[] := array(
    select s from goethe.staged s where xid = pg_current_xact_id() order by number);
  needed record := goethe.keys_to_lock(calls);
  staged_call goethe.staged;
  parts goethe.part[] := '{}';
  known jsonb[];
  known_id bigint;
  this_round bigint;
  now bigint;
  first_part int;
  last_part int := 0;
  outcome jsonb;
begin
  -- SET CONSTRAINTS can run the trigger before COMMIT. The transaction then goes on, and may need
  -- more locks.
  if needed.all_keys is null or strpos(lower(current_query()), 'constraints') > 0 then
    return false;
  end if;
  foreach staged_call in array calls loop
    for n in 0 .. jsonb_array_length(staged_call.request->'parts') - 1 loop
      parts := parts || jsonb_populate_record(null::goethe.part, staged_call.request->'parts'->n);
    end loop;
  end loop;
  -- As in `write`, a condition scans the stored events before the lock.
  known := array_fill(null::jsonb, array[cardinality(parts)]);
  for n in 1 .. cardinality(parts) loop
    continue when (parts[n]).unless is null;
    known_id := coalesce(known_id, goethe.last_id());
    known[n] := goethe.conflict((parts[n]).unless, (parts[n]).after, known_id);
  end loop;

  this_round := goethe.lock_keys(needed.all_keys, needed.own_keys);
  if this_round is null then return false; end if;
  foreach staged_call in array calls loop
    first_part := last_part + 1;
    last_part := last_part + jsonb_array_length(staged_call.request->'parts');
    -- An append that holds no lock alone has no condition.
    continue when staged_call.request->'keys'->>'own' = '{}';
    outcome := goethe.refusal(
      parts[first_part:last_part], known[first_part:last_part], known_id, id_max, null, null);
    if outcome is not null then
      perform goethe.refuse_commit(outcome, staged_call.request->'terms');
    end if;
  end loop;

  now := goethe.now(staged_call.request);
  foreach staged_call in array calls loop
    insert into goethe.pending (round, at, keys, call, parts, payloads)
    values (
      this_round,
      now,
      (staged_call.request->'keys'->>'all')::int[],
      staged_call.call,
      staged_call.request->'parts',
      staged_call.payloads);
  end loop;
  delete from goethe.staged
  where xid = staged_call.xid;
  return true;
end $$;
