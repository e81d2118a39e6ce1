/** Counts the pages that the calls of a log visit. */
import type { Pool } from 'pg'
import type { TestContext } from 'vitest'

/** Leaves a test out if the server cannot report its counters at once. CI accepts that, and prints the reason. */
export async function requireCounters(pool: Pool, { task, skip }: TestContext): Promise<void> {
  const { rows } = await pool.query("select to_regproc('pg_stat_force_next_flush') as found")
  if (rows[0].found !== null) return
  const leftOutBecause =
    'PostgreSQL 14 lacks pg_stat_force_next_flush, with which tests count costs'
  Object.assign(task.meta, { leftOutBecause })
  skip(leftOutBecause)
}

/**
 * The pages of a schema's tables and indexes that `work` visits. The log must use `pool`, which has one connection.
 * The counters include background work, so open the log with `holdScheduled`.
 */
export async function pagesVisited(
  pool: Pool,
  schema: string,
  work: () => Promise<unknown>,
): Promise<number> {
  const pages = async (): Promise<number> => {
    await pool.query('select pg_stat_force_next_flush()')
    const { rows } = await pool.query(
      `select sum(heap_blks_hit + heap_blks_read + coalesce(idx_blks_hit + idx_blks_read, 0))::int as pages
        from pg_statio_user_tables where schemaname = $1`,
      [schema],
    )
    return rows[0].pages
  }
  const before = await pages()
  await work()
  return (await pages()) - before
}
