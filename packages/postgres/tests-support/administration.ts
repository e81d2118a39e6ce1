/** What an administrator does to the tables of a log. */
import { join } from 'node:path'
import type { Pool } from 'pg'
import { postgresPrograms, runProgram } from './postgres-server.js'
import type { TestDatabase } from './test-database.js'

let names = 0

export interface Dump {
  /** Runs `pg_restore` with these options, into the test's own database unless `address` names another. */
  restore(options?: readonly string[], address?: string): Promise<void>
  /** Goes on after an error, as `pg_restore` and `psql` do by default, and rejects at the end. */
  restoreDespiteErrors(address: string): Promise<unknown>
  /** Restores the dump into a new database, and returns a pool of it. */
  copy(): Promise<Pool>
}

export async function dumpOf(
  database: TestDatabase,
  schema: string,
  options: readonly string[] = [],
): Promise<Dump> {
  const { address, folder } = database.server
  const file = join(folder, `${++names}.dump`)
  const run = (program: string, ...args: string[]) =>
    runProgram(join(postgresPrograms!, program), args)
  await run(
    'pg_dump',
    '--format=custom',
    '--no-sync',
    `--schema=${schema}`,
    `--file=${file}`,
    ...options,
    address,
  )
  const restore: Dump['restore'] = async (more = [], target = address) =>
    void (await run('pg_restore', '--exit-on-error', `--dbname=${target}`, ...more, file))
  return {
    restore,
    restoreDespiteErrors: (target) => run('pg_restore', `--dbname=${target}`, file),
    async copy() {
      const connectionString = await newDatabase(database)
      await restore([], connectionString)
      return database.newPool({ connectionString })
    },
  }
}

/** Returns the address of a new database on the test's server. */
export async function newDatabase(
  { pool, server }: TestDatabase,
  template = 'template1',
): Promise<string> {
  const name = `other_${++names}`
  await pool.query(`create database ${name} template ${template}`)
  return server.address.replace(/postgres$/, name)
}

export async function tablesOf(pool: Pool, schema: string): Promise<string[]> {
  const { rows } = await pool.query('select tablename from pg_tables where schemaname = $1', [
    schema,
  ])
  return rows.map(({ tablename }) => `${schema}.${tablename}`)
}

/** Creates a role with the rights that the manual lists, and returns its name and a pool of it. */
export async function applicationRole(
  database: TestDatabase,
  schema: string,
): Promise<{ role: string; pool: Pool }> {
  const role = `app_${++names}`
  await database.pool.query(`
    create role ${role} login;
    grant usage on schema ${schema} to ${role};
    grant select, insert, update, delete on all tables in schema ${schema} to ${role};
    grant usage, update on all sequences in schema ${schema} to ${role}`)
  const connectionString = database.server.address.replace('postgres@', `${role}@`)
  return { role, pool: database.newPool({ connectionString }) }
}
