-- Before a step changes a table, this block stops the log's calls where they begin. A call that is
-- halfway through would fail when a table gains a column. All appends queue behind a lock that
-- waits, so the block never waits long.
declare
  -- schema-sql.ts puts in the tables that the missing steps change.
  names name[] := {{changedTables}};
  changes_events boolean := 'stored_events' = any (names);
  -- The views of the events change with them.
  tables regclass[] := array(
    select oid
    from pg_class
    where relnamespace = schema_oid
      and (relkind = 'r' and relname = any (names)
        or changes_events and relname in ('events', 'event_tags'))
    -- Appends and reads stop at `marks`, so it comes first.
    order by relname <> 'marks', relname);
  own_timeout text := current_setting('lock_timeout');
  holders text[];
  holder text;
  next_table regclass;
  give_up_at timestamptz;
begin
  -- PostgreSQL cancels an autovacuum for a lock that has waited for `deadlock_timeout`. This lock
  -- stops no read and no write, so it can wait that long. It also keeps autovacuum away until the
  -- upgrade commits.
  begin
    perform set_config('lock_timeout', (setting::int + 3000)::text, true)
    from pg_settings
    where name = 'deadlock_timeout';
    foreach next_table in array tables loop
      execute format('lock table %s in share update exclusive mode', next_table);
    end loop;
    perform set_config('lock_timeout', own_timeout, true);
  exception when lock_not_available or deadlock_detected then
    raise 'Maintenance, such as VACUUM or REINDEX, keeps the upgrade from locking the table %',
      next_table
      using errcode = 'GT022', hint = 'Nothing has changed. Run the upgrade again later.';
  end;

  for attempt in 1 .. 10 loop
    exit when tables = '{}';

    -- A dump or a long report would outlast each attempt. Looking for one stops nobody.
    holders := null;
    for look in 1 .. 40 loop
      select array_agg(virtualtransaction), min(pid)
      into holders, holder
      from pg_locks
      where relation = any (tables)
        and granted
        and pid is distinct from pg_backend_pid()
        and database = (select oid from pg_database where datname = current_database())
        and (holders is null or virtualtransaction = any (holders));
      exit when holders is null;
      perform pg_sleep(0.05);
    end loop;
    if holders is not null then
      raise 'A long transaction, such as a dump, keeps the upgrade from locking the log''s '
        'tables (process %)', coalesce(holder, 'unknown')
        using errcode = 'GT022', hint = 'Nothing has changed. Run the upgrade again later.';
    end if;

    -- An attempt ends before the default `deadlock_timeout`, so PostgreSQL aborts no transaction of
    -- the application.
    give_up_at := clock_timestamp() + interval '700 ms';
    begin
      -- An append that waits at `marks` has a lock on the events already, so it must stop at `log`,
      -- where it begins. But a slow transaction that has staged an append keeps its lock on `log`,
      -- so the attempt goes on without if it has to.
      if changes_events then
        begin
          perform set_config(
            'lock_timeout', case when attempt % 2 = 1 then '150' else '400' end, true);
          lock table goethe.log in access exclusive mode;
        exception when lock_not_available then
          null;
        end;
      end if;
      perform set_config(
        'lock_timeout',
        greatest(extract(epoch from give_up_at - clock_timestamp()) * 1000, 1)::int::text,
        true);
      perform pg_advisory_xact_lock('goethe.cursors'::regclass::oid::int, 0);
      foreach next_table in array tables loop
        perform set_config(
          'lock_timeout',
          greatest(extract(epoch from give_up_at - clock_timestamp()) * 1000, 1)::int::text,
          true);
        execute format('lock table %s in access exclusive mode', next_table);
      end loop;
      perform set_config('lock_timeout', own_timeout, true);
      exit;
    exception when lock_not_available or deadlock_detected then
      if attempt = 10 then
        raise 'The log is too busy, so the upgrade could not lock its tables'
          using errcode = 'GT022', hint = 'Nothing has changed. Run the upgrade again later.';
      end if;
      perform pg_sleep(0.1 + random() * 0.4);
    end;
  end loop;
end;
