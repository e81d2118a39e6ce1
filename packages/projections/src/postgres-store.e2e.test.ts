import { setImmediate } from 'node:timers/promises'
import { EventLog } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { Pool, type PoolClient } from 'pg'
import { afterAll, beforeAll, beforeEach, describe, expect, expectTypeOf, test, vi } from 'vitest'
import { assertForSeeds, randomTimeout } from '../../core/tests-support/seeds.js'
import { checkCrashes } from '../tests-support/check-crashes.js'
import { postgresTally } from '../tests-support/postgres-tally.js'
import { PostgresServer, hasPostgres } from '../../postgres/tests-support/postgres-server.js'
import { Projection, type ProjectionOptions, type ProjectionStore, postgresStore } from './index.js'

describe.skipIf(!hasPostgres)('a read model in PostgreSQL', () => {
  let postgres: PostgresServer

  beforeAll(async () => {
    postgres = await PostgresServer.start()
  })

  afterAll(() => postgres[Symbol.asyncDispose]())

  test(
    'has each event once, wherever the programs that update it die',
    { timeout: randomTimeout },
    async () => {
      await assertForSeeds(5, async (random) => {
        await using tally = postgresTally(postgres)
        await checkCrashes(random, tally)
      })
    },
  )

  describe('with a pool', () => {
    let log: EventLog
    let pool: Pool

    beforeEach(async () => {
      log = await EventLog.open(new MemoryLevel())
      pool = new Pool({ connectionString: postgres.address })
      await pool.query('CREATE TABLE totals (item TEXT PRIMARY KEY, count INTEGER NOT NULL)')
      return async () => {
        await pool.query('DROP TABLE IF EXISTS totals, goethe_projections')
        await Promise.all([pool.end(), log.close()])
      }
    })

    test('the error of an idle connection does not end the process', () => {
      for (const name of ['one', 'other']) postgresStore(pool, name)
      expect(() => pool.emit('error', new Error('Connection terminated'))).not.toThrow()
      expect(pool.listenerCount('error')).toBe(1)
    })

    function project(options: Partial<ProjectionOptions<PoolClient>> = {}) {
      return new Projection(log, 'orders', {
        store: postgresStore(pool, 'totals'),
        apply: (events, client) => count(events.length, client),
        ...options,
      })
    }

    /** Would lose a change if two transactions ran at once. */
    async function count(more: number, client: PoolClient): Promise<void> {
      const { rows } = await client.query("SELECT count FROM totals WHERE item = 'all'")
      await setImmediate()
      await client.query(
        `INSERT INTO totals VALUES ('all', $1)
         ON CONFLICT (item) DO UPDATE SET count = excluded.count`,
        [((rows[0]?.count as number | undefined) ?? 0) + more],
      )
    }

    async function total(): Promise<number | undefined> {
      const { rows } = await pool.query('SELECT count FROM totals')
      return rows[0]?.count as number | undefined
    }

    test('`apply` gets the client of the pool with its type', () => {
      const store = postgresStore(pool, 'totals')
      expectTypeOf(store).toEqualTypeOf<ProjectionStore<PoolClient>>()
      expect(store.name).toBe('totals')
    })

    test('several instances that begin at once apply each event in one of them', async () => {
      await log.append('orders', ['Faust', 'Egmont'])
      const instances = Array.from({ length: 4 }, () => project())
      const running = instances.map((projection) => projection.run())
      for (let count = 0; count < 30; count++) await log.append('orders', 'Faust')
      await project().catchUp()
      expect(await total()).toBe(32)
      await Promise.all(instances.map((projection) => projection.close()))
      await Promise.all(running)
    })

    test('`apply` cannot commit', async () => {
      await log.append('orders', 'Faust')
      const committing = project({
        apply: (_, client) => count(1, client).then(() => client.query('COMMIT')),
      })
      await expect(committing.catchUp()).rejects.toThrow('must not commit')
      await project().catchUp()
      expect(await total()).toBe(1)
    })

    test('what `apply` does after a rollback is not done again', async () => {
      await log.append('orders', 'Faust')
      const rolling = project({
        apply: (_, client) => client.query('ROLLBACK').then(() => count(1, client)),
      })
      await expect(rolling.catchUp()).rejects.toThrow('ended inside')
      await expect(project().catchUp()).rejects.toThrow('ended inside')
      expect(await total()).toBe(1)
    })

    test('an instance that falls silent does not stop the others', async () => {
      await log.append('orders', 'Faust')
      const store = postgresStore(pool, 'totals', { idleTimeoutMs: 200 })
      const silent = project({
        store,
        async apply(_, client) {
          using _cutOff = vi.spyOn(client, 'query').mockResolvedValue(undefined)
          await project().catchUp()
        },
      })
      await expect(silent.catchUp()).rejects.toMatchObject({ code: '25P03' })
      await project().catchUp()
      expect(await total()).toBe(1)
    })

    test('an instance that waits in `apply` restarts the idle time of its transaction', async () => {
      await log.append('orders', 'Faust')
      using timers = vi.spyOn(globalThis, 'setTimeout')
      await project({
        store: postgresStore(pool, 'totals', { idleTimeoutMs: 900_000 }),
        async apply(_, client) {
          using query = vi.spyOn(client, 'query')
          const at = timers.mock.calls.findLastIndex(([, delayMs]) => delayMs === 300_000)
          clearTimeout(timers.mock.results[at]!.value as NodeJS.Timeout)
          timers.mock.calls[at]![0]()
          await expect(query.mock.results[0]!.value).resolves.toMatchObject({ rowCount: 1 })
          await count(1, client)
        },
      }).catchUp()
      expect(await total()).toBe(1)
    })

    test('a lost connection undoes the transaction, and the next attempt has another one', async () => {
      await log.append('orders', ['Faust', 'Egmont'])
      const errors: unknown[] = []
      const projection = project({
        async apply(events, client) {
          await count(events.length, client)
          if (errors.length === 0)
            await client.query(`SELECT pg_terminate_backend(pg_backend_pid())`)
        },
        retryDelayMs: 0,
        onError: (error) => errors.push(error),
      })
      const running = projection.run()
      await expect.poll(total).toBe(2)
      await projection.close()
      await running
      expect(errors).toEqual([expect.objectContaining({ code: '57P01' })])
    })
  })
})
