import { decide } from '@goethe/core/internal/decide'
import { describe, expect, test } from 'vitest'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { firstSchemaSql } from '../../tests-support/released-schema.js'
import { useDatabase } from '../../tests-support/test-database.js'
import { type PostgresLog, inspectDatabase } from '../index.js'

describe.skipIf(!hasPostgres)('a log whose tables were emptied', () => {
  const database = useDatabase()

  async function truncate(schema: string, how = ''): Promise<void> {
    const { rows } = await database.pool.query(
      'select tablename from pg_tables where schemaname = $1',
      [schema],
    )
    await database.pool.query(
      `truncate ${rows.map(({ tablename }) => `${schema}.${tablename}`).join()} ${how}`,
    )
  }

  async function work(log: PostgresLog, text: string): Promise<string[]> {
    await log.append('jobs', text, { expect: 'empty' })
    await log.schedule('jobs', 'due', { key: 'key', delayMs: 0 })
    await log.setRetention('jobs', { count: 10 })
    await log.appendDue()
    const handled: string[] = []
    const worker = log.consumer('jobs', 'worker', { orderBy: 'topic' })
    const running = worker.run((event) => void handled.push(event.text()))
    await worker.idle()
    await worker.close()
    await running
    return handled
  }

  test.each(['', 'restart identity'])(
    'is empty and works for a process that had opened it (truncate %s)',
    async (how) => {
      const log = await database.open()
      await work(log, 'first')
      const { point } = await log.history()
      await truncate(log.schema, how)

      expect(await log.read('*').toArray()).toEqual([])
      expect(await log.topics()).toEqual([])
      expect(await log.cursors()).toEqual([])
      expect((await log.status()).lastId).toBe(0n)
      expect((await log.history({ includes: point })).includes).toBe(false)
      expect(await work(log, 'second')).toEqual(['second', 'due'])
      expect((await log.history({ includes: point })).includes).toBe(false)
      for await (const step of log.verify()) expect(step).not.toMatchObject({ type: 'problem' })
    },
  )

  test('gives a decision no state that it has kept from before', async () => {
    const log = await database.open()
    const count = { cache: 'count', initial: () => 0, evolve: (state: number) => state + 1 }
    const seen: number[] = []
    const add = () => decide(log, 'a', count, (state) => (seen.push(state), { data: state }))
    await add()
    await add()
    await truncate(log.schema)
    await add()
    expect(seen).toEqual([0, 1, 0])
  })

  test("takes an append in the application's transaction", async () => {
    const log = await database.open()
    await truncate(log.schema)
    const client = await database.pool.connect()
    for (const sequence of [1, 2]) {
      await client.query('begin')
      const { receipt } = await log.within(client).append('a', 'x')
      await client.query('commit')
      expect((await receipt()).firstSequence).toBe(sequence)
    }
    client.release()
  })

  test('opens as an empty log, also in processes that may not change the schema', async () => {
    const { schema } = await database.open()
    await truncate(schema)
    const logs = await Promise.all(
      [1, 2, 3].map(() => database.open({ schema, createSchema: false })),
    )
    expect(new Set(logs.map(({ id }) => id)).size).toBe(1)
    expect(await work(logs[0]!, 'first')).toEqual(['first', 'due'])
  })

  test.each([1, 2])(
    'keeps its id for health checks and for a process that opens it later (made as version %i)',
    async (version) => {
      const schema = database.newSchema()
      if (version === 1) await database.pool.query(firstSchemaSql(schema))
      const { id } = await database.open({ schema, holdScheduled: true })
      await truncate(schema, 'restart identity')
      const { log } = await inspectDatabase(database.pool, { schema, timeoutMs: 120_000 })
      expect(log?.id).toBe(id)
      expect((await database.open({ schema })).id).toBe(id)
    },
  )

  test.each(['00000000-0000-4000-0000-000000000001', '80000000-0000-0000-ffff-ffffffffffff'])(
    'keeps each bit of the id %s',
    async (id) => {
      const { schema } = await database.open({ holdScheduled: true })
      await database.pool.query(`update ${schema}.log set id = '${id}'; select ${schema}.keep_id()`)
      await truncate(schema)
      expect((await database.open({ schema })).id).toBe(id)
    },
  )

  test('needs the upgrade if its schema has version 1', async () => {
    const schema = database.newSchema()
    await database.pool.query(firstSchemaSql(schema))
    await truncate(schema)
    await expect(database.open({ schema, createSchema: false })).rejects.toThrow(
      /postgres schema --apply/,
    )
    expect(await work(await database.open({ schema }), 'first')).toEqual(['first', 'due'])
  })

  test('is refused if its events are still there', async () => {
    const log = await database.open()
    await log.append('a', 'x')
    await database.pool.query(`truncate ${log.schema}.log`)
    const refused = {
      code: 'GOETHE_INVALID_STORE',
      message: expect.stringContaining('partial restore'),
    }
    await expect(log.append('a', 'y')).rejects.toMatchObject(refused)
    await expect(database.open({ schema: log.schema })).rejects.toMatchObject(refused)
  })
})
