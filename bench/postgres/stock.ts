/**
 * Fills the databases before the first scenario. A fill takes long, so its rows are kept as a dump
 * for later runs. The tables, indexes and functions always come from the present code.
 */
import { createHash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { mkdir, readdir, rename, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { programsFolder } from '../events/postgresql-server'
import { runCommand } from '../src/run-command'
import { type Pool, addressOf, createDatabase, withPool } from './database'
import type { Sizes } from './sizes'

/** A database with events. */
export interface Stock {
  database: string
  /** Creates the tables. */
  create(pool: Pool): Promise<void>
  /** The number of events that `fill` must append. */
  events(sizes: Sizes): number
  fill(pool: Pool, events: number): Promise<void>
}

const dumps = fileURLToPath(new URL('../results/postgres-dumps', import.meta.url))

export async function stockUp(stock: Stock, sizes: Sizes): Promise<void> {
  const { database } = stock
  const events = stock.events(sizes)
  await createDatabase(database)
  await withPool(database, async (pool) => {
    await stock.create(pool)
    const tables = await tablesOf(pool)
    const prefix = `${database}-${events}-`
    const hash = createHash('sha256').update(JSON.stringify(tables)).digest('hex')
    const dump = join(dumps, prefix + hash.slice(0, 12))
    if (existsSync(dump)) {
      await pool.query(`truncate ${tables.map(({ name }) => name).join(', ')}`)
      await runTool('pg_restore', database, '--disable-triggers', '--exit-on-error', dump)
    } else {
      await stock.fill(pool, events)
      await removeDumps(prefix)
      await runTool('pg_dump', database, '--format=custom', '--compress=0', `--file=${dump}.new`)
      await rename(`${dump}.new`, dump)
    }
    await pool.query('vacuum analyze')
  })
}

/** A dump fits only as long as the tables have the same columns. */
async function tablesOf(pool: Pool): Promise<{ name: string; columns: string }[]> {
  const { rows } = await pool.query<{ name: string; columns: string }>(`
    select format('%I.%I', table_schema, table_name) as name,
      string_agg(column_name || ' ' || udt_name, ', ' order by ordinal_position) as columns
    from information_schema.tables join information_schema.columns using (table_schema, table_name)
    where table_type = 'BASE TABLE' and table_schema not in ('pg_catalog', 'information_schema')
    group by 1 order by 1`)
  return rows
}

async function removeDumps(prefix: string): Promise<void> {
  await mkdir(dumps, { recursive: true })
  for (const name of await readdir(dumps)) if (name.startsWith(prefix)) await rm(join(dumps, name))
}

async function runTool(name: string, database: string, ...args: string[]): Promise<void> {
  const program = join(await programsFolder(), name)
  await runCommand(program, ['--data-only', `--dbname=${addressOf(database)}`, ...args])
}
