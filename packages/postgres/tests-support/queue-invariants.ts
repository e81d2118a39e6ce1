/** Fails a test in which a transaction leaves a job that no worker would find. The upkeep would repair that, and hide the bug. */
import { afterEach, beforeAll, expect } from 'vitest'
import type { TestDatabase } from './test-database.js'

/** Each call of a worker updates its cursor. The checks pass over a backlog, so a long one gets only every 32nd of them. */
const setUp = `
  create table public.broken_queues (cursor text, has_sound_floors boolean, has_sound_keys boolean);

  create function public.watch_log(log_schema text) returns void language plpgsql as $watch$
  begin
    execute format($sql$
      create function public.%1$I() returns trigger language plpgsql
      set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan as $$
      begin
        perform from %1$I.deliveries where cursor = new.number order by id offset 200 limit 1;
        if found and txid_current() %% 32 > 0 then return null; end if;
        insert into public.broken_queues select c.name, floors, keys
          from %1$I.cursor_numbered(new.number) c, %1$I.has_sound_floors(c) floors, %1$I.has_sound_keys(c) keys
          where not (floors and keys);
        return null;
      end $$;
      create constraint trigger check_queue after update on %1$I.cursors initially deferred
        for each row execute function public.%1$I()$sql$, log_schema);
  end $watch$;

  create function public.watch_new_log() returns event_trigger language plpgsql as $watch$
  begin
    perform public.watch_log(schema_name) from pg_event_trigger_ddl_commands() where object_identity like '%.floors' limit 1;
  end $watch$;

  select public.watch_log(schemaname) from pg_tables where tablename = 'floors';
  create event trigger watch_new_log on ddl_command_end when tag in ('CREATE TABLE') execute function public.watch_new_log()`

/** Checks all logs that the tests of a file use. Tests that count pages or rows cannot use it. */
export function checkQueues(database: TestDatabase): void {
  beforeAll(async () => void (await database.pool.query(setUp)))
  // An exception would keep the other hooks from closing the logs.
  afterEach(async () => expect.soft(await takeBrokenQueues(database)).toEqual([]))
}

export async function takeBrokenQueues({ pool }: TestDatabase): Promise<object[]> {
  return (await pool.query('delete from public.broken_queues returning *')).rows
}
