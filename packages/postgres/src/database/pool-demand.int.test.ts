import { setImmediate } from 'node:timers/promises'
import { runBatches } from '@goethe/core/engine'
import { Pool } from 'pg'
import { describe, expect, test } from 'vitest'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'

describe.skipIf(!hasPostgres)('handlers on a small pool', () => {
  const database = useDatabase()

  test.each([
    [
      'get a warning if they take all connections',
      2,
      2,
      true,
      [expect.stringContaining('GOETHE_SMALL_POOL')],
    ],
    ["get none after the advised rise of 'max'", 3, 2, true, []],
    ['get none if they leave one', 2, 1, true, []],
    ['get none if they call only the log', 2, 8, false, []],
  ])('%s', async (_, max, concurrency, usesPool, expected) => {
    const pool = new Pool({ ...database.pool.options, max })
    const log = await database.open({}, pool)
    await log.append('jobs', Array<string>(concurrency).fill('report'))
    const warnings: string[] = []
    const worker = log.consumer('jobs', 'writer', { onWarning: (text) => warnings.push(text) })
    let started = 0
    let finish!: () => void
    const allStarted = new Promise<void>((resolve) => (finish = resolve))
    const handle = async (): Promise<void> => {
      if (++started === concurrency) finish()
      const client = usesPool ? await pool.connect() : void (await log.describe('jobs'))
      await allStarted
      client?.release()
    }
    const running = worker.run(handle, { concurrency })
    await worker.idle()
    await worker.close()
    await running
    await log.close()
    await pool.end()
    expect(warnings).toEqual(expected)
  })

  test('count as one if they share a batch', async () => {
    const pool = new Pool({ ...database.pool.options, max: 2 })
    const log = await database.open({}, pool)
    await log.append('jobs', 'report')
    const warnings: string[] = []
    const worker = log.consumer('jobs', 'writer', { onWarning: (text) => warnings.push(text) })
    await runBatches(worker, async () => {
      // Another part of the program has the second connection.
      const clients = [await pool.connect(), await pool.connect()]
      const described = log.describe('jobs')
      await setImmediate()
      for (const client of clients) client.release()
      await described
      await worker.close()
    })
    await log.close()
    await pool.end()
    expect(warnings).toEqual([])
  })
})
