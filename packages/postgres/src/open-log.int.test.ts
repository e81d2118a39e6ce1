import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { inspect } from 'node:util'
import { Client, Pool } from 'pg'
import { describe, expect, test } from 'vitest'
import { printedBy } from '../../core/conformance/printed-warnings.js'
import { freePort } from '../../core/tests-support/free-ports.js'
import { hasPostgres } from '../tests-support/postgres-server.js'
import { useDatabase } from '../tests-support/test-database.js'
import { ArgumentError, openPostgresLog, schemaSql } from './index.js'
import { inspectSchema } from './schema/inspect-schema.js'

const failureOf = (pending: Promise<unknown>) =>
  pending.then(
    () => undefined,
    (error) => error,
  )

test.each([
  ['no address', undefined, /needs a Pool/],
  ['a path', './my-log', /must begin with 'postgres:\/\/'/],
  [
    'an address with a raw # in its password',
    'postgres://ada:hush#1@127.0.0.1/shop',
    /encodeURIComponent/,
  ],
  ['a client', new Client(), /not a Client/],
])('%s is refused, without the password', async (_what, source, message) => {
  const error = await failureOf(openPostgresLog(source as never))
  expect(error).toBeInstanceOf(ArgumentError)
  expect(error.message).toMatch(message)
  expect(inspect(error)).not.toContain('hush')
})

test.each(['', 'a"b', "a'b", 'a$$b', 'a.b', 'pg_log', 'x'.repeat(64)])(
  'no schema is named %j',
  (schema) => {
    expect(() => schemaSql({ schema })).toThrow(ArgumentError)
  },
)

test('the SQL of the schema has no question mark, which Knex and others take for a parameter', () => {
  const lines = schemaSql().split('\n')
  expect(
    lines.filter((line) => line.includes('?')),
    'write jsonb_exists(a, b) for a ? b',
  ).toEqual([])
})

test('a server that is not there is unavailable, and the error lacks the password', async () => {
  const address = `postgres://ada:hush@127.0.0.1:${await freePort()}/shop`
  const error = await failureOf(openPostgresLog(address, { deadlineMs: 200 }))
  expect(error.code).toBe('GOETHE_UNAVAILABLE')
  expect(inspect(error, { depth: 9 })).not.toContain('hush')
})

describe.skipIf(!hasPostgres)('opening', () => {
  const database = useDatabase()
  const as = (user: string, name = 'postgres') =>
    `postgres://${user}@127.0.0.1:${database.server.port}/${name}`

  test('many processes create one log at once, whatever their isolation level', async () => {
    const schema = database.newSchema()
    const options = '-c default_transaction_isolation=serializable'
    const logs = await Promise.all(
      Array.from({ length: 6 }, () => database.open({ schema }, database.newPool({ options }))),
    )
    expect(new Set(logs.map(({ id }) => id)).size).toBe(1)
    const receipts = await Promise.all(logs.map((log) => log.append('a', 'x')))
    expect(receipts.map(({ firstSequence }) => firstSequence).sort((a, b) => a - b)).toEqual([
      1, 2, 3, 4, 5, 6,
    ])
  })

  test('a log that was opened by its address ends its connections', async () => {
    const log = await openPostgresLog(database.server.address, { schema: 'user' })
    await log.append('a', 'x')
    await log.close()
    const own = "select count(*)::int from pg_stat_activity where application_name = 'goethe'"
    await expect.poll(async () => (await database.pool.query(own)).rows).toEqual([{ count: 0 }])
  })

  test('a log whose pool has ended fails at once, and ends its live readers', async () => {
    const pool = new Pool({ connectionString: database.server.address })
    const log = await database.open({}, pool)
    const live = failureOf(log.read('a', { follow: true }).toArray())
    await log.append('b', 'x')
    await log.read('b').toArray()
    await pool.end()
    expect(await failureOf(log.append('a', 'x'))).toMatchObject({ code: 'GOETHE_CLOSED' })
    expect(await live).toMatchObject({ code: 'GOETHE_CLOSED' })
  })

  test("a team's migration creates the log, and the documented rights are enough to use it", async () => {
    await database.pool.query('create role app login')
    const pool = database.newPool({ connectionString: as('app') })
    const options = { schema: 'migrated', createSchema: false }
    expect(await failureOf(database.open(options, pool))).toMatchObject({
      code: 'GOETHE_INVALID_STORE',
    })
    expect(await failureOf(database.open({ schema: 'migrated' }, pool))).toMatchObject({
      code: 'GOETHE_FORBIDDEN',
    })
    await database.pool.query(schemaSql({ schema: 'migrated' }))
    expect(await failureOf(database.open(options, pool))).toMatchObject({
      code: 'GOETHE_FORBIDDEN',
    })
    await database.pool.query(
      'grant usage on schema migrated to app; grant select on all tables in schema migrated to app',
    )
    const log = await database.open(options, pool)
    expect(await log.read('a').toArray()).toEqual([])
    expect(await log.cursor('a', 'job', { from: 'end' }).lag()).toBe(0)
    expect(await failureOf(log.append('a', 'x'))).toMatchObject({ code: 'GOETHE_FORBIDDEN' })
    await database.pool.query(
      'grant insert, update, delete on all tables in schema migrated to app',
    )
    expect((await log.append('a', 'x')).firstSequence).toBe(1)
  })

  test('the documented rights include functions, for a database that does not give them to everybody', async () => {
    const { schema } = await database.open()
    const page = await readFile(
      new URL('../../../docs/4-deploy/production.md', import.meta.url),
      'utf8',
    )
    const grants = page.match(/^grant .* to app;/gm)!.join('\n')
    await database.pool.query(`
      create role careful login;
      revoke execute on all routines in schema ${schema} from public;
      ${grants.replaceAll('goethe to app', `${schema} to careful`)}`)
    const log = await database.open(
      { schema },
      database.newPool({ connectionString: as('careful') }),
    )
    await log.schedule('a', 'x', { key: 'k', delayMs: 0 })
    await log.appendDue()
    expect((await log.append('a', 'y')).firstSequence).toBe(2)
  })

  test('the owner of an empty schema needs no right to create schemas', async () => {
    await database.pool.query(
      'create role tenant login; create schema "tenant-1" authorization tenant',
    )
    const log = await database.open(
      { schema: 'tenant-1' },
      database.newPool({ connectionString: as('tenant') }),
    )
    expect((await log.append('a', 'x')).count).toBe(1)
  })

  test('a wrong password is refused, and no error has it', async () => {
    const rules = join(database.server.folder, 'pg_hba.conf')
    await writeFile(
      rules,
      `host all ada 127.0.0.1/32 scram-sha-256\n${await readFile(rules, 'utf8')}`,
    )
    await database.pool.query("create role ada login password 'right'")
    await database.server.stop()
    await database.server.resume()
    for (const user of ['ada:hush', 'ada']) {
      const error = await failureOf(openPostgresLog(as(user)))
      expect(error.code).toBe('GOETHE_UNAUTHENTICATED')
      expect(inspect(error, { depth: 9 })).not.toContain('hush')
    }
  })

  test('a missing database, and one with another encoding, are refused', async () => {
    expect((await failureOf(openPostgresLog(as('postgres', 'none')))).message).toMatch(
      /Create the database/,
    )
    await database.pool.query("create database latin encoding 'LATIN1' template template0")
    expect((await failureOf(openPostgresLog(as('postgres', 'latin')))).message).toMatch(
      /UTF8.*LATIN1/,
    )
  })

  test("another program's schema stays as it is", async () => {
    await database.pool.query('create schema shop; create table shop.log (line text)')
    const error = await failureOf(database.open({ schema: 'shop' }))
    expect(error).toMatchObject({
      code: 'GOETHE_INVALID_STORE',
      message: expect.stringMatching(/another program/),
    })
    const { rows } = await database.pool.query(
      "select tablename from pg_tables where schemaname = 'shop'",
    )
    expect(rows).toEqual([{ tablename: 'log' }])
  })

  test('a newer schema opens only if it still serves this version', async () => {
    const { schema } = await database.open()
    await database.pool.query(`update ${schema}.log set version = version + 1`)
    await (await database.open({ schema })).append('a', 'x')
    await database.pool.query(`update ${schema}.log set oldest_version = version`)
    expect(await failureOf(database.open({ schema }))).toMatchObject({ code: 'GOETHE_FORMAT' })
  })

  test('opening reads no more of the catalog beside the relations of other logs', async () => {
    const pool = database.newPool({ max: 1 })
    const { schema } = await database.open({ holdScheduled: true }, pool)
    // The connection's own counters show nothing of autovacuum.
    async function rowsRead(): Promise<number> {
      const connection = await pool.connect()
      const count = async (): Promise<number> => {
        const { rows } =
          await connection.query(`select sum(seq_tup_read + idx_tup_fetch)::int as count
          from pg_stat_xact_sys_tables where relname in ('pg_class', 'pg_depend', 'pg_proc')`)
        return rows[0].count
      }
      await connection.query('begin')
      const inspect = () =>
        inspectSchema(async (text, values) => (await connection.query(text, values)).rows, schema)
      // The first calls fill the caches of the connection.
      await inspect()
      await count()
      const before = await count()
      await inspect()
      const after = await count()
      await connection.query('rollback').finally(() => connection.release())
      return after - before
    }
    await pool.query('analyze pg_class, pg_depend, pg_proc')
    const alone = await rowsRead()
    for (const part of [1, 2, 3, 4]) {
      const views = Array.from({ length: 500 }, (_, at) => `create view v${at} as select`)
      await pool.query(`create schema others_${part} ${views.join(' ')}`)
    }
    await pool.query('analyze pg_class, pg_depend, pg_proc')
    expect(alone).toBeGreaterThan(0)
    expect(await rowsRead()).toBeLessThan(alone * 1.2)
  })

  describe('a schema that gets another log', () => {
    const replace = (schema: string) =>
      database.pool.query(`drop schema ${schema} cascade; ${schemaSql({ schema })}`)

    test('lets a process with requireSameLog: false go on', async () => {
      const log = await database.open({ holdScheduled: true, requireSameLog: false })
      await replace(log.schema)
      const warnings = await printedBy(async () => {
        await Promise.all([log.append('a', 'x'), log.setRetention('a', { count: 5 })])
        await log.append('a', 'y')
      })
      expect(warnings).toEqual([])
      expect(await log.describe('a')).toMatchObject({ count: 2, retention: { count: 5 } })
    })

    test('is refused, unlike one that was only emptied', async () => {
      const options = { holdScheduled: true }
      const log = await database.open(options)
      const { schema } = log
      const other = await database.open({ schema, ...options })
      await database.pool.query(`truncate ${schema}.log`)
      await log.append('a', 'x')
      await replace(schema)
      const refused = { code: 'GOETHE_INVALID_STORE', message: expect.stringContaining(log.id) }
      await expect(log.append('a', 'y')).rejects.toMatchObject(refused)
      await expect(log.topics()).rejects.toMatchObject(refused)
      await expect(other.setHold('a', 'siem', true)).rejects.toMatchObject(refused)
      const fresh = await database.open({ schema })
      expect([await fresh.topics(), await fresh.cursors()]).toEqual([[], []])
    })
  })

  test('a read-only connection reads, and is told why it cannot append', async () => {
    const writer = await database.open()
    await writer.append('a', 'x')
    const pool = database.newPool({ options: '-c default_transaction_read_only=on' })
    const reader = await database.open({ schema: writer.schema }, pool)
    expect(await reader.cursor('a', 'job', { from: 'end' }).lag()).toBe(0)
    expect(await failureOf(reader.append('a', 'y'))).toMatchObject({ code: 'GOETHE_READ_ONLY' })
    expect((await reader.read('a').toArray()).map((event) => event.text())).toEqual(['x'])
  })
})
