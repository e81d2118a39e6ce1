import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { EventLogApi } from '@goethe/core'
import type { PoolClient, PoolConfig } from 'pg'
import { describe, expect, onTestFinished, test } from 'vitest'
import { Projection, postgresStore } from '../../../projections/src/index.js'
import { countedClients, newPool } from '../../tests-support/connections.js'
import { patient } from '../../tests-support/deadlines.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { Proxy } from '../../tests-support/proxy.js'
import { useDatabase } from '../../tests-support/test-database.js'

// No test lasts as long as a deadline, so each fails if a call waits for that.
describe.skipIf(!hasPostgres)('silent connections', () => {
  const database = useDatabase()

  async function proxied(config?: PoolConfig) {
    const proxy = await Proxy.start(database.server.port)
    const pool = newPool(proxy.address, { idleTimeoutMillis: 0, ...config })
    onTestFinished(() => {
      proxy[Symbol.dispose]()
      return pool.end()
    })
    const openIdle = async (length: number) => {
      const clients = await Promise.all(Array.from({ length }, () => pool.connect()))
      for (const client of clients) client.release()
      return clients
    }
    return { proxy, pool, openIdle }
  }

  async function openProxied(config?: PoolConfig) {
    const parts = await proxied(config)
    const { schema } = await database.open({ holdScheduled: true })
    const log = await database.open({ schema, holdScheduled: true, ...patient }, parts.pool)
    return { log, ...parts }
  }

  test('one append closes all silent connections of the pool', async () => {
    const { log, proxy, pool, openIdle } = await openProxied()
    const silent = new Set(await openIdle(10))
    pool.on('remove', (client) => silent.delete(client))
    proxy.silence()
    expect(await log.append('a', '1')).toMatchObject({ firstSequence: 1 })
    expect(silent.size).toBe(0)
  })

  test('an append whose answer gets lost is stored once', async () => {
    const { log, proxy } = await openProxied()
    proxy.silence('answers')
    expect(await log.append('a', '1', { expect: 0 })).toMatchObject({ firstSequence: 1 })
    expect(await log.read('a').toArray()).toHaveLength(1)
  })

  test('a pool of one connection recovers', async () => {
    const { log, proxy } = await openProxied({ max: 1 })
    proxy.silence()
    expect(await log.append('a', '1')).toMatchObject({ firstSequence: 1 })
  })

  test('a pool recovers if its login needs a password and switches to another role', async () => {
    const rules = join(database.server.folder, 'pg_hba.conf')
    const rule = 'host all ada 127.0.0.1/32 scram-sha-256'
    await writeFile(rules, `${rule}\n${await readFile(rules, 'utf8')}`)
    await database.pool.query(`
      create role shop; grant create on database postgres to shop;
      create role ada login password 'right' in role shop; alter role ada set role shop;
      select pg_reload_conf()`)
    const { proxy } = await proxied()
    const pool = database.newPool({
      connectionString: undefined,
      host: '127.0.0.1',
      port: Number(new URL(proxy.address).port),
      database: 'postgres',
      user: 'ada',
      password: async () => 'right',
    })
    await using log = await database.open({ schema: 'shop', holdScheduled: true, ...patient }, pool)
    proxy.silence()
    expect(await log.append('a', '1')).toMatchObject({ firstSequence: 1 })
    // The append's connection has looked for the abandoned statement.
    expect((await pool.query('select current_user')).rows).toEqual([{ current_user: 'shop' }])
  })

  test('an answer that is still arriving keeps its connection while a silent one is closed', async () => {
    const { log, proxy, pool } = await openProxied({ max: 2 })
    await log.append('a', 'x'.repeat(30_000))
    const silent = await pool.connect()
    proxy.silence()
    const slow = await pool.connect()
    const removed: unknown[] = []
    pool.on('remove', (client) => removed.push(client))
    const endTrickle = proxy.trickle()
    onTestFinished(endTrickle)
    slow.release()
    const read = log.read('a').toArray()
    await expect.poll(() => pool.idleCount).toBe(0)
    silent.release()
    await log.append('b', '1')
    endTrickle()
    expect(await read).toHaveLength(1)
    expect(removed.map((client) => client === silent)).toEqual([true])
  })

  test('a call does not wait for a connection that goes silent while it opens', async () => {
    const { log, proxy } = await openProxied()
    proxy.mutedLogins = 1
    proxy.cut()
    expect(await log.append('a', '1')).toMatchObject({ firstSequence: 1 })
  })

  test('a log closes although its connection for LISTEN is silent', async () => {
    const { proxy } = await proxied()
    const log = await database.open({ listen: proxy.address })
    const live = log
      .read('a', { follow: true })
      .toArray()
      .catch((error: unknown) => error)
    const listeners = "select from pg_stat_activity where query like 'listen%' and state = 'idle'"
    await expect.poll(async () => (await database.pool.query(listeners)).rowCount).toBe(1)
    proxy.silence()
    await log.close()
    expect(await live).toMatchObject({ code: 'GOETHE_CLOSED' })
  })

  describe('of a projection', () => {
    /** Runs it until it has applied an event, and returns its errors. */
    async function project(
      pool: Awaited<ReturnType<typeof proxied>>['pool'],
      apply: (client: PoolClient) => unknown,
      idleTimeoutMs?: number,
    ): Promise<unknown[]> {
      const log = await database.open()
      await log.append('a', '1')
      const errors: unknown[] = []
      let applied = 0
      await using projection = new Projection(log as unknown as EventLogApi, 'a', {
        store: postgresStore(pool, log.schema, { idleTimeoutMs }),
        async apply(_, client) {
          await apply(client)
          applied++
        },
        retryDelayMs: 0,
        onError: (error) => errors.push(error),
      })
      const running = projection.run()
      await expect.poll(() => applied).toBe(1)
      await projection.close()
      await running
      return errors
    }

    const reported = [
      expect.objectContaining({ message: expect.stringMatching(/stopped answering/) }),
    ]

    test('are reported and closed if they were idle', async () => {
      const { proxy, pool, openIdle } = await proxied()
      await openIdle(10)
      proxy.silence()
      expect(await project(pool, () => undefined)).toEqual(reported)
    })

    test('are not sought with more and more connections while a statement is blocked', async () => {
      const clients = countedClients()
      const { pool } = await proxied({ Client: clients.Client })
      const store = postgresStore(pool, 'blocked')
      await store.update(() => undefined)
      const administrator = await database.pool.connect()
      onTestFinished(() => administrator.release(true))
      await administrator.query('begin; lock table goethe_projections')
      const state = store.readState()
      await expect.poll(() => clients.closed).toBeGreaterThan(1)
      await administrator.query('rollback')
      await state
      expect(pool.totalCount).toBe(1)
      expect(clients.opened - clients.closed).toBeLessThanOrEqual(2)
    })

    test('do not keep the lock of a transaction that was in `apply`', async () => {
      const { proxy, pool } = await proxied()
      let attempts = 0
      const apply = async (client: PoolClient) => {
        // Otherwise the server would end the transaction itself.
        await client.query('set local idle_in_transaction_session_timeout = 0')
        if (++attempts === 1) proxy.silence()
        await client.query('select 1')
      }
      expect(await project(pool, apply, 3000)).toEqual(reported)
    })
  })
})
