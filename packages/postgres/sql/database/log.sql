-- The log itself: its identity, its lock, its clock, and the calls that change it.
--
-- Functions that search are declared `with fixed plans`, for which routines.ts puts in four
-- settings. With them, each statement has one plan, which does not depend on statistics. Otherwise
-- `topic = … order by id` could walk the primary key through the whole log. A function inherits the
-- settings of its caller, so only entry points need them.
--
-- Each UPDATE and DELETE has a WHERE, if only `where true`, because the extension safeupdate
-- refuses others.
--
-- The first number of each advisory lock is the oid of a table, which keeps it apart from the locks
-- of other logs. failures.ts translates the error codes that begin with GT.

-- The time in UNIX nanoseconds. A log with a clock of its own, as in tests, sends its time with
-- each request.
create function goethe.now(request jsonb) returns bigint language sql as $$
  select coalesce((request->>'now')::bigint, (extract(epoch from clock_timestamp()) * 1e9)::bigint)
$$;

-- Such requests may overtake each other, and a late one must not look like a clock that was set
-- back. So they number their times with { reading }. A row that keeps a time of its own stores the
-- `given_time` of its newest request.
create function goethe.given_time(request jsonb) returns jsonb language sql stable as $$
  select case
    when jsonb_exists(request, 'reading')
      then jsonb_build_object('now', request->'now', 'reading', request->'reading')
  end
$$;

-- The request, with the time that a row has stored if that is newer.
create function goethe.with_newest_time(request jsonb, given_time jsonb) returns jsonb
language sql immutable as $$
  select case
    when given_time->'reading' > request->'reading' then request || given_time
    else request
  end
$$;

-- Each statement under the log's lock needs a snapshot that is younger than the lock. An older one
-- would miss conflicts.
create function goethe.is_read_committed() returns boolean language sql stable as $$
  select current_setting('transaction_isolation') = 'read committed'
$$;

-- Refuses any other isolation level. PERFORM runs a query, so frequent callers ask
-- `is_read_committed` first.
create function goethe.check_isolation() returns void language plpgsql as $$
begin
  if not goethe.is_read_committed() then
    raise 'An append needs the isolation level READ COMMITTED, but this transaction has %',
      upper(current_setting('transaction_isolation'))
      using errcode = 'GT002';
  end if;
end $$;

-- Every change of events takes this lock, and holds it until its transaction ends. A transaction
-- that also locks the row of a consumer must lock that row first. Afterwards, each committed event
-- has its id; see pending.sql.
create function goethe.lock_log() returns void language plpgsql as $$
begin
  if not goethe.is_read_committed() then perform goethe.check_isolation(); end if;
  perform pg_advisory_xact_lock('goethe.log'::regclass::oid::int, 0);
  -- The first change after a restart or a restore begins a span of history; see history.sql.
  if not goethe.is_span_open() then perform goethe.continue_history(); end if;
  if goethe.has_pending() then perform goethe.place_pending(); end if;
end $$;

-- Makes the commit of this transaction wait for the disk, also if the connection has turned that
-- off.
create function goethe.commit_durably() returns void language plpgsql as $$
begin
  if current_setting('synchronous_commit') = 'off' then
    perform set_config('synchronous_commit', 'on', true);
  end if;
  -- Only a warning tells the process that somebody has cancelled the wait for a synchronous
  -- standby.
  if current_setting('client_min_messages') = 'error' then
    perform set_config('client_min_messages', 'warning', true);
  end if;
end $$;

-- Runs one of the functions `operation(request jsonb) returns jsonb` in a durable transaction of
-- its own, whatever the default isolation level is. A call with a name takes effect once, however
-- often a process sends it.
create procedure goethe.change(
  operation text, this_call text, request jsonb, inout answer text default null
) language plpgsql as $$
begin
  -- Only a transaction that has run no query can choose its isolation level.
  commit;
  set transaction isolation level read committed;
  perform goethe.commit_durably();
  -- `admit` refuses a process that is too old for the schema (admission.sql). No span of history is
  -- open after a restart or a restore, and the tables are then checked (restores.sql).
  perform goethe.admit(request);
  if not goethe.is_span_open() then perform goethe.review_tables(); end if;
  if this_call is not null then
    -- The first attempt may still be running.
    perform pg_advisory_xact_lock('goethe.calls'::regclass::oid::int, hashtext(this_call));
    -- This writes the row again, so the commit also waits until a standby has the first attempt.
    update goethe.calls c
    set at = clock_timestamp()
    where c.call = this_call
    returning c.answer into answer;
  end if;
  if answer is null then
    execute format('select coalesce(goethe.%I($1), ''null'')', operation) into answer using request;
    if this_call is not null then
      insert into goethe.calls
      values (this_call, answer::jsonb);
    end if;
  end if;
  commit;
end $$;

-- What a process needs to know when it opens the log. At Neon, `fsync` is off, because a commit
-- waits for its storage servers instead. The { durability } is 'os' if a commit does not wait for
-- any disk.
create function goethe.describe_log(request jsonb) returns jsonb language plpgsql as $$
begin
  -- Somebody has loaded the dump of another log over the first rows of this one.
  if goethe.has_foreign_data() then
    raise 'The log has the events of a dump, but not its id and its history, because the '
      'tables were not empty'
      using errcode = 'GT023';
  end if;
  -- This gives ids to the events that have committed without one.
  perform goethe.place_on_opening(request);
  return (
    select jsonb_build_object(
      'id', id,
      'intervalMs', interval_ms,
      'mayPlace', goethe.may_place(),
      'durability', case
        when current_setting('fsync') = 'on'
          or (current_setting('neon.timeline_id', true) <> ''
            and current_setting('synchronous_commit') <> 'local')
          then 'fsync'
        else 'os'
      end)
    from goethe.log);
end $$;

-- Stores { intervalMs }, the narrowest bucket of a histogram, and answers it.
create function goethe.set_interval(request jsonb) returns jsonb language sql as $$
  update goethe.log
  set interval_ms = (request->>'intervalMs')::bigint
  where true
  returning to_jsonb(interval_ms)
$$;
