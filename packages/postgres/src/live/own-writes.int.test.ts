import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { faultyPool } from '../../tests-support/faulty-pool.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'
import type { PostgresLogOptions } from '../index.js'
import { Watcher } from './watcher.js'

// No timer fires unless a test lets it, so each statement has a write as its cause.
describe.skipIf(!hasPostgres)("a process's own writes", () => {
  const database = useDatabase()

  async function open(options?: PostgresLogOptions) {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] })
    const waits = vi.spyOn(Watcher.prototype, 'wait')
    onTestFinished(() => {
      waits.mockRestore()
      vi.useRealTimers()
    })
    const pool = faultyPool(database.newPool())
    const log = await database.open({ holdScheduled: true, ...options }, pool)
    pool.statements.length = 0
    const sent = (name: string) =>
      pool.statements.filter((text) => text.includes(`.${name}(`)).length
    const waited = (count: number) => until(() => waits.mock.calls.length >= count)
    return { log, pool, sent, waited }
  }

  /** `expect.poll` would turn the fake clock. */
  async function until(condition: () => boolean): Promise<void> {
    while (!condition()) await database.pool.query('select')
  }

  const one = { follow: true, limit: 1 }

  test('wake only the readers whose topic and query they fit, without a poll', async () => {
    const { log, pool, waited } = await open()
    const paid = log.read('a', { ...one, match: { types: ['Paid'] } }).toArray()
    const other = log.read('b', one).toArray()
    await waited(2)
    pool.statements.length = 0
    await log.append('a', { type: 'Placed' })
    await log.append('a', 'plain')
    await log.append('a', [{ type: 'Placed' }, { type: 'Paid' }])
    expect(await paid).toMatchObject([{ sequence: 4 }])
    await log.append('b', '1')
    expect(await other).toHaveLength(1)
    expect(pool.statements).toHaveLength(4 + 2)
  })

  test('do not make a reader skip the earlier event of another process', async () => {
    const { log, waited } = await open()
    const read = log.read('a', { follow: true, limit: 2 }).toArray()
    await waited(1)
    await (await database.open({ schema: log.schema })).append('a', 'theirs')
    await log.append('a', 'ours')
    expect((await read).map((event) => event.text())).toEqual(['theirs', 'ours'])
  })

  test('reach a reader whose statement began before them', async () => {
    const { log, pool } = await open()
    pool.intercept = async (_, run) => {
      pool.intercept = (_next, runNext) => runNext()
      const page = await run()
      await log.append('a', '1')
      return page
    }
    expect(await log.read('a', one).toArray()).toHaveLength(1)
  })

  test('cause one poll if they are too many to compare', async () => {
    const { log, sent, waited } = await open()
    const read = log.read('a', one).toArray()
    await waited(1)
    await log.append(
      'a',
      Array.from({ length: 300 }, () => ({ type: 'Placed' })),
    )
    expect(await read).toHaveLength(1)
    expect(sent('news')).toBe(1)
  })

  test('do not put off the regular poll', async () => {
    const { log, sent, waited } = await open({ pollIntervalMs: 100 })
    const read = log.read('a', { follow: true, limit: 2 }).toArray()
    for (const count of [1, 2]) {
      await waited(count)
      vi.advanceTimersByTime(60)
      await log.append('a', '1')
    }
    await read
    await until(() => sent('news') > 0)
    expect(sent('news')).toBe(1)
  })

  test("cause no poll by their notification, as another process's do", async () => {
    const { log, sent, waited } = await open({ listen: database.server.address })
    const pokes = vi.spyOn(Watcher.prototype, 'poke')
    onTestFinished(() => pokes.mockRestore())
    const read = log.read('b', one).toArray()
    await waited(1)
    await until(() => sent('news') === 1)
    await log.append('a', '1')
    await (
      await database.open({ schema: log.schema, listen: database.server.address })
    ).append('b', '1')
    await read
    expect(pokes.mock.calls.length).toBeLessThanOrEqual(2)
  })

  test('give a worker its jobs without a statement for the other consumers', async () => {
    const { log, sent } = await open()
    let handled = 0
    const workers = ['Placed', 'Paid'].map((type) =>
      log.consumer('a', type, { match: { types: [type] } }),
    )
    const running = workers.map((worker) => worker.run(() => void handled++))
    await Promise.all(workers.map((worker) => worker.idle()))
    const looks = () => sent('news') + sent('wakes_of')
    const before = looks()
    const jobs = 20
    for (let count = 1; count <= jobs; count++) {
      await log.append('a', { type: 'Paid' })
      await until(() => handled === count)
      while ((await log.cursor('a', 'Paid').position())?.sequence !== count);
    }
    // The last looks of the start may still have been under way.
    expect(looks() - before).toBeLessThan(jobs / 2)
    await Promise.all([...workers.map((worker) => worker.close()), ...running])
  })
})
