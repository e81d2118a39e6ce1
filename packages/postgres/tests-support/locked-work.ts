/** Measures what the calls of a log do while they have its lock. */
import type { Pool } from 'pg'

/** The most index entries of these tables that one call of `work` reads under the lock. Use it once for a schema. */
export async function entriesUnderLock(
  pool: Pool,
  schema: string,
  tables: readonly string[],
  work: () => Promise<unknown>,
): Promise<number> {
  const entries = `(select sum(pg_stat_get_xact_tuples_returned(indexrelid)) from pg_index
    where indrelid = any ('{${tables.map((table) => `${schema}.${table}`).join()}}'::regclass[]))`
  await pool.query(`
    create table ${schema}.locked (xid xid8 primary key default pg_current_xact_id(), before int, after int);
    create function ${schema}.note_commit() returns trigger language plpgsql as $$ begin
      update ${schema}.locked set after = ${entries} where xid = new.xid;
      return null; end $$;
    create constraint trigger note_commit after insert on ${schema}.locked initially deferred
      for each row execute function ${schema}.note_commit()`)
  const { rows } = await pool.query(
    `select pg_get_functiondef('${schema}.lock_log'::regproc) as text`,
  )
  const note = `insert into ${schema}.locked (before) values (${entries}) on conflict do nothing;`
  await pool.query(rows[0].text.replace('begin', `begin ${note}`))
  await work()
  const most = await pool.query(
    `select coalesce(max(after - before), 0) as count from ${schema}.locked`,
  )
  return most.rows[0].count
}
