import { describe, expect, test } from 'vitest'
import { applicationRole } from '../../../postgres/tests-support/administration.js'
import { hasPostgres } from '../../../postgres/tests-support/postgres-server.js'
import {
  firstSchemaSql,
  releasedSchemaSql,
} from '../../../postgres/tests-support/released-schema.js'
import { useDatabase } from '../../../postgres/tests-support/test-database.js'
import { examinePostgres } from './doctor-postgres.js'

describe.skipIf(!hasPostgres)('the doctor for a log in PostgreSQL', () => {
  const database = useDatabase(['wal_level=logical', 'neon.timeline_id=1'])

  /** The findings that are not good, each as one line. */
  async function problemsOf(schema: string, role = 'postgres'): Promise<string[]> {
    const url = database.server.address.replace('postgres@', `${role}@`)
    const lines: string[] = []
    for await (const { what, state, message, advice } of examinePostgres({
      type: 'postgres',
      url,
      schema,
    }))
      if (state !== 'good') lines.push(`${state} ${what}: ${message} ${advice}`)
    return lines
  }

  /** Runs SQL on a log with an event, and examines it as a role with the manual's rights. */
  async function problemsAfter(sql: string): Promise<string[]> {
    const log = await database.open()
    const { schema } = log
    await log.append('orders', 'Faust')
    await log.close()
    const { role } = await applicationRole(database, schema)
    await database.pool.query(sql.replaceAll('goethe', schema).replaceAll('app', role))
    return await problemsOf(schema, role)
  }

  test('names a trimmed topic', async () => {
    const log = await database.open()
    await log.append('orders', 'Faust')
    await log.trim('orders', { before: 'end' })
    expect(await problemsOf(log.schema)).toEqual([
      expect.stringMatching(/^warning trims: .*orders/),
    ])
  })

  test("finds nothing with the manual's rights, also at Neon, where fsync is off", async () => {
    expect(await problemsAfter('')).toEqual([])
    const log = await database.open()
    expect(await log.append('orders', 'Faust')).toMatchObject({ durability: 'fsync' })
  })

  test.each([
    ['revoke delete on goethe.waiting from app', /^bad rights: .*delete on the table waiting,/],
    ['revoke usage on goethe.numbers from app', /^bad rights: .*usage on the sequence numbers,/],
    ['revoke update on all sequences in schema goethe from app', /^warning rights: .*and 4 more/],
    ['revoke execute on function goethe.consume from public', /^bad rights: .*routine consume,/],
    [
      'revoke insert, update, delete on all tables in schema goethe from app',
      /^warning rights: .*only read/,
    ],
    [
      "insert into goethe.pending values (0, default, 0, '{}', 'left', '[]', '')",
      /^warning log: .*committed events that .*Open the log once/,
    ],
    ['drop function goethe.tidy', /^bad schema: .*routines: tidy\..*postgres schema --apply/],
    ['drop table goethe.producers cascade', /^bad schema: .*sequences: producers\./],
    ['alter table goethe.staged disable trigger write_staged', /^bad schema: .*: write_staged\./],
    ['truncate goethe.stored_events', /^bad log: .*'stored_events' lacks rows/],
    [
      'alter table goethe.waiting enable row level security',
      /^bad database: Row-level security .*waiting/,
    ],
    [
      'alter table goethe.waiting enable row level security; create policy own on goethe.waiting using (true)',
      /^warning row security: .* on waiting\./,
    ],
    [
      'alter table goethe.calls replica identity nothing; create publication goethe for table goethe.calls',
      /^bad replication: .*rows of calls,/,
    ],
  ])('notices: %s', async (sql, problem) => {
    expect(await problemsAfter(sql)).toEqual([expect.stringMatching(problem)])
  })

  test('notices a full replica identity only where PostgreSQL refuses it', async () => {
    const log = await database.open()
    const { schema } = log
    await database.pool.query(
      `alter table ${schema}.cursors replica identity full; create publication ${schema} for table ${schema}.cursors`,
    )
    const { rows } = await database.pool.query('show server_version_num')
    const refuses = Number(rows[0].server_version_num) >= 180_000
    const moved = log.cursor('orders', 'reader').seek('start')
    expect(
      await moved.then(
        () => 'moved',
        ({ code }) => code,
      ),
    ).toBe(refuses ? 'GOETHE_INVALID_STORE' : 'moved')
    expect(await problemsOf(schema)).toEqual(
      refuses ? [expect.stringMatching(/^bad replication: .*cursors/)] : [],
    )
  })

  test.each([
    ['an outdated schema', releasedSchemaSql, 'warning schema: .*lacks the fixes'],
    ['a schema that is too old', firstSchemaSql, 'bad schema: .*version 1.*Stop all processes'],
  ])('names the command for %s', async (_, sqlOf, problem) => {
    const schema = database.newSchema()
    await database.pool.query(sqlOf(schema))
    expect(await problemsOf(schema)).toEqual([
      expect.stringMatching(
        `^${problem}.*goethe postgres schema --apply --postgres-schema ${schema}`,
      ),
    ])
  })
})
