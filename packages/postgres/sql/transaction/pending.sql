-- Pending events, which have committed and have no ids yet, so that no reader sees them.
-- side-by-side.sql tells how they come about.
--
-- Whoever takes the log's lock first assigns ids to all of them and moves them into the log, so no
-- other change has to know of them. If nothing else changes, `mark_left_events` takes the lock. A
-- process calls that for a receipt, soon after its own transactions, when its poll finds events
-- left, and when `is_behind` tells that a read has missed one.
--
-- A round lasts from one such assignment to the next. Every look at `pending` begins at the current
-- round, so it meets no dead rows, even while an old snapshot keeps them.
--
-- An export needs a snapshot without pending events, and on a replica it cannot ask for one. So
-- after ten busy seconds, a round begins with a pause of 250 ms, in which transactions commit one
-- by one and leave nothing pending.
--
-- The names of routines and keys say `place` for the assignment of ids. The `parts` of a pending
-- append are what it adds to each of its topics.
--
-- A mark shows the stored events to readers, and `last_mark` is the last id that they see. If the
-- clock `is_far_behind` the ids, events need hidden tags for their times, which `store_dated` adds.
--
-- `with fixed plans` stands for settings that give each statement one plan; see sql/README.md.

-- The first round is 0, and has no row.
create function goethe.current_round()
returns bigint language plpgsql stable as $$
begin
  return coalesce((select round from goethe.pending_rounds order by round desc limit 1), 0);
end $$;

-- Has one row if any append is pending. PostgreSQL inlines it into the caller's statement.
create function goethe.first_pending()
returns table (round bigint) language sql stable as $$
  select round
  from goethe.pending
  where round >= coalesce((select round from goethe.pending_rounds order by round desc limit 1), 0)
  order by round
  limit 1
$$;

create function goethe.has_pending()
returns boolean language plpgsql stable as $$
begin
  perform from goethe.first_pending();
  return found;
end $$;

create function goethe.pending_appends()
returns setof goethe.pending language sql stable as $$
  select *
  from goethe.pending
  where round >= (select goethe.current_round())
$$;

create function goethe.is_topic_pending(topic text)
returns boolean language sql stable as $$
  select exists (
    select
    from goethe.pending_appends()
    where parts @> jsonb_build_array(jsonb_build_object('topic', topic)))
$$;

-- The `busy_since` of the round that follows `ended`: since when rounds have followed each other
-- within two seconds. It is null if that round begins with a pause.
create function goethe.busy_since_after(ended goethe.pending_rounds, now timestamptz)
returns timestamptz language sql stable as $$
  select case
    when ended.busy_since is null
      or now not between ended.began_at and ended.began_at + interval '2 seconds' then now
    when now < ended.busy_since + interval '10 seconds' then ended.busy_since end
$$;

create function goethe.is_pausing(latest goethe.pending_rounds, now timestamptz)
returns boolean language sql stable as $$
  select latest.busy_since is null
    and now between latest.began_at and latest.began_at + interval '250 milliseconds'
$$;

-- Stores all pending appends, and begins the next round. The caller holds the log's lock alone. The
-- ids depend only on what is stored, so an event gets the same id again after a rollback.
create function goethe.place_pending()
returns void language plpgsql with fixed plans as $$
declare
  this_round bigint := goethe.current_round();
  last_id bigint := goethe.last_id();
  appends goethe.pending[];
  is_far_behind boolean;
  one goethe.pending;
  ended goethe.pending_rounds;
begin
  with taken as (
    delete from goethe.pending p
    where round >= this_round
    returning p)
  select
    array_agg(p order by (p).round, (p).number),
    goethe.is_far_behind(min((p).at), greatest(last_id, max((p).at)))
  into appends, is_far_behind
  from taken;
  if is_far_behind then
    foreach one in array appends loop
      insert into goethe.calls
      values (one.call, jsonb_build_object('stored', goethe.store_dated(one, goethe.last_id())));
    end loop;
  else
    insert into goethe.calls
    select call, jsonb_build_object('stored', jsonb_agg(range order by turn))
    from goethe.store_all(appends, last_id)
    group by call;
  end if;

  delete from goethe.pending_rounds
  where round = this_round
  returning * into ended;
  insert into goethe.pending_rounds (round, after_id, busy_since)
  values (this_round + 1, goethe.last_id(), goethe.busy_since_after(ended, clock_timestamp()));
  -- The procedure `append` does not wait for the disk here. It sets a mark with its second commit.
  if current_setting('synchronous_commit') <> 'off' then perform goethe.mark(); end if;
end $$;

-- False on a replica, and for a role that may only read.
create function goethe.may_place()
returns boolean language sql stable as $$
  select current_setting('transaction_read_only') = 'off'
    and has_table_privilege('goethe.stored_events', 'insert')
    and has_table_privilege('goethe.pending', 'delete')
$$;

-- Whether readers lack a committed event with one of these lock ids, and this connection can change
-- that. Null stands for all of them. The event is pending, or an append has given it its id and has
-- not set its mark yet.
create function goethe.is_behind(of_keys int[])
returns boolean language plpgsql stable with fixed plans as $$
declare
  latest goethe.pending_rounds;
begin
  select * into latest
  from goethe.pending_rounds
  order by round desc
  limit 1;
  perform
  from goethe.pending
  where round >= coalesce(latest.round, 0)
    and (of_keys is null or keys && of_keys) -- `keys` has the lock ids of the append.
  order by round
  limit 1;
  if found then return goethe.may_place(); end if;
  -- `after_id` was the last id of the log when the latest assignment of ids ended.
  if latest.round is null or latest.after_id <= goethe.last_mark() then return false; end if;
  -- After a TRUNCATE of only some tables, no mark might ever reach `after_id`.
  return goethe.last_id() > goethe.last_mark() and goethe.may_place();
end $$;

-- As `is_behind`, for the events of a cursor's topics.
create function goethe.is_behind_in(topics text)
returns boolean language plpgsql stable as $$
begin
  perform
  from goethe.pending_appends(), jsonb_array_elements(parts) part
  where goethe.reads(topics, part->>'topic')
  limit 1;
  -- The empty list matches no pending event, so it only asks for a missing mark.
  return goethe.is_behind(case when not found then '{}'::int[] end);
end $$;

-- Assigns ids to the events that an ended process has left, when another one opens the log. The log
-- must open even if it is locked or damaged, so a failure leaves the events to a later call.
create function goethe.place_on_opening(request jsonb)
returns void language plpgsql set lock_timeout = '1s' as $$
begin
  if not goethe.is_behind(null) then return; end if;
  perform goethe.commit_durably(), goethe.mark_left_events(request);
exception when others then
  return;
end $$;

-- Assigns ids to the pending events if one of the transactions { xids } has ended. Answers
-- { ended, arePlaced }. With { roundMsMin }, it leaves a younger round alone, and also one that
-- another such call is about to end.
create function goethe.watch_commits(request jsonb)
returns jsonb language plpgsql with fixed plans as $$
declare
  ended text[] := array(
    select xid
    from jsonb_array_elements_text(request->'xids') xid
    where pg_visible_in_snapshot(xid::xid8, pg_current_snapshot()));
  round_ms_min int := request->>'roundMsMin';
  may_wait boolean := false;
begin
  if ended <> '{}' and goethe.is_behind(null) then
    may_wait := (
      select abs(extract(epoch from clock_timestamp() - began_at)) * 1000 < round_ms_min
      from goethe.pending_rounds
      order by round desc
      limit 1) is true;
    if round_ms_min is not null and not may_wait then
      may_wait := not pg_try_advisory_xact_lock('goethe.pending_rounds'::regclass::oid::int, 0);
    end if;
    if not may_wait then perform goethe.mark_left_events(request); end if;
  end if;
  return jsonb_build_object('ended', ended, 'arePlaced', not may_wait);
end $$;
