import type { ConsumerOptions } from '@goethe/core/internal/api'
import { describe, expect, test } from 'vitest'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { checkQueues } from '../../tests-support/queue-invariants.js'
import { useDatabase } from '../../tests-support/test-database.js'
import { ServerAccess } from '../served.js'

describe.skipIf(!hasPostgres)('the worker of a server', () => {
  const database = useDatabase()
  checkQueues(database)
  const demand = { wanted: 1, ahead: 0 }

  /** Opens a worker as an HTTP request does. */
  async function open(options: ConsumerOptions) {
    const log = await database.open()
    await log.append('jobs', 'job')
    const { workers } = new ServerAccess(log)
    const worker = await workers.open(
      { id: crypto.randomUUID(), instance: 'polled' },
      { owner: 'ada', topic: 'jobs', consumer: 'worker', options },
      new AbortController().signal,
    )
    const valueOf = async (column: string, table: string): Promise<any> =>
      (await database.pool.query(`select ${column} as value from ${log.schema}.${table}`)).rows[0]
        .value
    return { schema: log.schema, workers, worker: worker!, valueOf }
  }

  test('counts as running for as long as its lease lasts, and no longer after its ack', async () => {
    const { worker, valueOf } = await open({ ackTimeoutMs: 3_600_000 })
    const livesLong = () => valueOf("lives_until > now() + interval '50 minutes'", 'instances')
    await worker.step({ demand })
    expect(await livesLong()).toBe(true)
    await worker.step({ actions: new Map([[1, { action: 'ack' }]]) })
    expect(await livesLong()).toBe(false)
  })

  test('prefetches only its share of a few jobs, and all that it asks for of a backlog', async () => {
    const log = await database.open()
    const { workers } = new ServerAccess(log)
    const both = []
    for (const instance of ['one', 'other']) {
      const worker = await workers.open(
        { id: crypto.randomUUID(), instance },
        { owner: 'ada', topic: 'jobs', consumer: 'worker', options: {} },
        new AbortController().signal,
      )
      await worker!.step({ demand })
      both.push(worker!)
    }
    const counts: number[] = []
    for (const count of [10, 100]) {
      await log.append('jobs', Array<string>(count).fill('job'))
      for (const worker of both)
        counts.push((await worker.step({ demand: { wanted: 1, ahead: 19 } })).deliveries.length)
    }
    expect(counts).toEqual([5, 5, 20, 20])
  })

  test('gives no number twice if a failover has lost its last steps', async () => {
    const { schema, worker } = await open({})
    await worker.step({ demand })
    await database.pool.query(`
      delete from ${schema}.remote_deliveries;
      update ${schema}.remote_workers set last_number = 0;
      update ${schema}.deliveries set lease = null, due_at = null`)
    expect((await worker.step({ demand })).deliveries).toMatchObject([{ number: 2 }])
    const late = await worker.step({ actions: new Map([[1, { action: 'ack' }]]) })
    expect(late.held).toEqual([2])
  })

  test('refuses the ack of a delivery that a failover has lost, also through another server', async () => {
    const { schema, workers, worker } = await open({})
    await worker.step({ demand })
    await database.pool.query(`
      delete from ${schema}.remote_deliveries;
      update ${schema}.remote_workers set last_number = 0, incarnation = 'the lost primary';
      update ${schema}.deliveries set lease = null, due_at = null`)
    const other = (await workers.find(worker.stored.id))!
    const { number } = (await other.step({ demand })).deliveries[0]!
    expect(String(number)).toMatch(/^\d{2,15}$/)
    const late = await other.step({ actions: new Map([[1, { action: 'ack' }]]) })
    expect(late).toMatchObject({ expired: [1], held: [number] })
    const own = await other.step({ actions: new Map([[number, { action: 'ack' }]]) })
    expect(own).toMatchObject({ expired: [], held: [] })
  })

  test('keeps its deliveries through a restart, and accepts an ack that comes again', async () => {
    const { schema, worker } = await open({})
    await worker.step({ demand })
    const ack = { actions: new Map([[1, { action: 'ack' } as const]]) }
    for (const incarnation of ['before the first restart', 'before the second restart']) {
      await database.pool.query(`update ${schema}.remote_workers set incarnation = $1`, [
        incarnation,
      ])
      expect(await worker.step(ack)).toMatchObject({ expired: [], held: [] })
    }
  })

  test('has options that servers of earlier and later releases can read', async () => {
    const options = { maxInFlight: 3, limitEach: { by: 'tenant', concurrency: 1 } }
    const { schema, workers, worker, valueOf } = await open(options)
    const stored = await valueOf('definition::jsonb', 'remote_workers')
    expect(stored.options).toEqual(options)
    const ofOthers = [
      { options: { ...options, ofTheNextRelease: true } },
      { options: { maxInFlight: 3 }, laterOptions: { limitEach: options.limitEach } },
    ]
    for (const parts of ofOthers) {
      const definition = { ...stored, ...parts }
      await database.pool.query(`update ${schema}.remote_workers set definition = $1`, [definition])
      expect((await workers.find(worker.stored.id))!.stored.definition.options).toEqual(options)
    }
  })
})
