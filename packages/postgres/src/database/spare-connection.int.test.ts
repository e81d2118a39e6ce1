import type { Pool } from 'pg'
import { describe, expect, test } from 'vitest'
import { applicationRole } from '../../tests-support/administration.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'
import { nextOf } from '../../tests-support/workers.js'

describe.skipIf(!hasPostgres)('a pool that the application has filled', () => {
  const database = useDatabase()
  const name = 'full pool'

  async function sessions(): Promise<number | null> {
    const text = 'select from pg_stat_activity where application_name = $1'
    return (await database.pool.query(text, [name])).rowCount
  }

  /** Lets each consumer take its job, and acknowledges the jobs while the pool's only connection is in use. Returns the lags. */
  async function finishWhileFull(
    pool: Pool,
    schema: string,
    consumers: string[],
  ): Promise<number[]> {
    const log = await database.open({ schema, createSchema: false }, pool)
    await log.append('jobs', 'report')
    const jobs = await Promise.all(consumers.map((one) => nextOf(log.consumer('jobs', one))))
    const client = await pool.connect()
    try {
      await Promise.all(jobs.map(({ ack }) => ack()))
    } finally {
      client.release()
    }
    return (await log.cursors()).map(({ lag }) => lag)
  }

  test('workers share one connection beside it, which closes afterwards', async () => {
    const { schema } = await database.open()
    const pool = database.newPool({ max: 1, application_name: name })
    const opened = new Set<{ _ending?: boolean }>()
    let openMax = 0
    pool.on('connect', (client) => {
      opened.add(client as object)
      openMax = Math.max(openMax, [...opened].filter(({ _ending }) => !_ending).length)
    })
    expect(await finishWhileFull(pool, schema, ['a', 'b', 'c', 'd'])).toEqual([0, 0, 0, 0])
    expect(openMax).toBe(2)
    await expect.poll(sessions, { timeout: 20_000 }).toBe(1)
  })

  test("that connection gets the role that the pool's hook sets", async () => {
    const { schema } = await database.open()
    const { role } = await applicationRole(database, schema)
    await database.pool.query(`create role switcher login noinherit in role ${role}`)
    const pool = database.newPool({
      max: 1,
      connectionString: database.server.address.replace('postgres@', 'switcher@'),
      // oxlint-disable-next-line typescript/no-misused-promises -- the pool awaits its hook
      onConnect: (client) => client.query(`set role ${role}`),
    })
    expect(await finishWhileFull(pool, schema, ['a'])).toEqual([0])
  })

  test('a worker waits for the pool if the database refuses that connection', async () => {
    const { schema } = await database.open()
    let refuse: (() => void) | undefined
    const pool = database.newPool({
      max: 1,
      onConnect() {
        if (refuse === undefined) return
        refuse()
        throw new Error('too many connections')
      },
    })
    const log = await database.open({ schema }, pool)
    await log.append('jobs', 'report')
    const { ack } = await nextOf(log.consumer('jobs', 'writer'))
    const client = await pool.connect()
    const acknowledged = ack()
    await new Promise<void>((resolve) => (refuse = resolve))
    client.release()
    await acknowledged
    expect(await log.cursors()).toMatchObject([{ lag: 0 }])
  })
})
