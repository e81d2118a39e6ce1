-- What the log checks before its first change after a restart, a failover, a restore or a move; see
-- history.sql.
--
-- Logical replication copies no sequences, and a restore of single tables leaves them as they were.
-- So the log moves each sequence past the numbers that its tables have. It refuses changes if it
-- finds that a table lacks rows which another one relies on. Reads, exports and `verify` still work
-- then, so that an operator can save the rest.
--
-- The last mark is the id up to which readers may see events. A span is a part of the log's
-- history, and the first change after such a restart begins a new one.
--
-- `with fixed plans` is a macro for settings that give each statement one plan; see sql/README.md.

-- Moves a sequence to `highest` and a margin, if it is below `highest`. A role without rights on
-- the sequence cannot tell, and an identity column does not ask for those rights.
create function goethe.catch_up_sequence(sequence regclass, highest bigint, margin int default 0)
returns void language plpgsql as $$
begin
  if highest is null or not has_sequence_privilege(sequence, 'usage, select') then return; end if;
  if coalesce(pg_sequence_last_value(sequence), 0) >= highest then return; end if;
  -- Without the lock, a slow call could set the sequence back after a fast one has used it.
  perform pg_advisory_xact_lock('goethe.numbers'::regclass::oid::int, 0);
  if coalesce(pg_sequence_last_value(sequence), 0) < highest then
    perform setval(sequence, highest + margin);
  end if;
end $$;

-- Whether the log has lost events that no trim or deletion has removed.
create function goethe.lacks_events() returns boolean language plpgsql stable as $$
declare
  mark bigint := goethe.last_mark();
  stored_id bigint := (select id from goethe.stored_events order by id desc limit 1);
begin
  if stored_id >= mark or goethe.is_importing() then return false; end if;
  -- A topic that was never trimmed must have an event.
  if stored_id is null and exists (select from goethe.topics where trimmed_sequence = 0) then
    return true;
  end if;
  -- The row with the empty name stands for deletions whose ids the log has forgotten.
  return not exists (select from goethe.removals where topic = '' or removed_id >= mark)
    -- An import may end at an id whose event the exported log had removed.
    and mark > greatest(0, (select through_id from goethe.imports));
end $$;

-- The name of a table that lacks rows; null if the log finds none. It looks only at samples, unlike
-- `verify`.
create function goethe.incomplete_table() returns text
language plpgsql stable with fixed plans as $$
declare
  e record;
  of_times text;
begin
  if goethe.is_importing() then return null; end if;
  -- Somebody may have loaded the data of another log over the first rows of this one.
  if goethe.has_foreign_data() then return 'log'; end if;
  if goethe.lacks_events() then return 'stored_events'; end if;
  for e in
    select id, topic, (goethe.without_time(tags))[1] as tag
    from goethe.stored_events
    order by id desc
    limit 100
  loop
    if not exists (select from goethe.topics t where t.topic = e.topic) then
      return 'topics';
    end if;
    if e.tag is not null
      and not exists (select from goethe.tags t where t.tag = e.tag and t.id = e.id)
    then
      return 'tags';
    end if;
  end loop;
  of_times := goethe.incomplete_times();
  if of_times is not null then return of_times; end if;
  -- Lanes, the queues of the values of `orderBy`, and the deliveries in them need each other.
  if exists (select from goethe.lanes) then
    return case when not exists (select from goethe.deliveries) then 'deliveries' end;
  end if;
  return case
    when exists (
      select
      from (select lanes from goethe.deliveries limit 1000) d
      where d.lanes <> '{}')
      then 'lanes'
  end;
end $$;

-- Does nothing for null.
create function goethe.refuse_without(incomplete_table text) returns void
language plpgsql stable as $$
begin
  if incomplete_table is not null then
    raise 'The log''s table "%" lacks rows that its other tables rely on, '
      'as after a partial restore',
      incomplete_table
      using errcode = 'GT021';
  end if;
end $$;

-- Each call of `change` runs this until one begins a span, because it may draw numbers before that.
create function goethe.review_tables() returns void language plpgsql with fixed plans as $$
begin
  perform goethe.refuse_without(goethe.incomplete_table());
  -- A running process may still have the session of a cursor that was deleted. The margin keeps it
  -- fenced.
  perform goethe.catch_up_sequence(
    'goethe.numbers',
    greatest(
      (select max(greatest(number, session, team, turn, last_use)) from goethe.cursors),
      (select max(cursor) from goethe.deliveries),
      (select max(cursor) from goethe.ids_ahead),
      (select max(number) from goethe.inherited),
      (select max(turn) from goethe.limited_keys),
      (select max(team) from goethe.remote_workers)),
    1000000);
  perform goethe.catch_up_sequence(
    pg_get_serial_sequence('goethe.marks', 'number'),
    (select max(number) from goethe.marks where id = goethe.last_mark()));
  perform goethe.catch_up_sequence(
    pg_get_serial_sequence('goethe.changes', 'number'),
    greatest(
      goethe.last_change(), (select after_change from goethe.spans order by number desc limit 1)));
  perform goethe.add_first_rows('{}');
end $$;

-- This reads all scheduled events, so it runs only once, with the new span. No event is scheduled
-- before that.
create function goethe.review_waiting() returns void language plpgsql with fixed plans as $$
begin
  perform goethe.catch_up_sequence(
    pg_get_serial_sequence('goethe.waiting', 'number'), (select max(number) from goethe.waiting));
end $$;
