import { describe, expect, test } from 'vitest'
import { faultyPool } from '../../tests-support/faulty-pool.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'
import { decide } from '../index.js'
import { manualClock } from '@goethe/core/testing'

const range = (count: number) => Array.from({ length: count }, (_, index) => index)

describe.skipIf(!hasPostgres)('several processes', () => {
  const database = useDatabase()

  async function processes(count: number) {
    const schema = await database.unusedSchema()
    return Promise.all(
      range(count).map(() => database.open({ schema }, database.newPool({ max: 1 }))),
    )
  }

  test('one of them gets each seat, and all see one order', async () => {
    const logs = await processes(3)
    const live = logs.map((log) => log.read('*', { follow: true, limit: 21 }).toArray())
    await Promise.all(
      range(60).map((at) => {
        const tags = [`seat:${Math.floor(at / 3)}`]
        const seat = { match: { tags }, initial: () => false, evolve: () => true }
        return decide(logs[at % 3]!, 'bookings', seat, (isTaken) => (isTaken ? [] : { tags }))
      }),
    )
    await logs[0]!.append('end', 'x')
    const stored = await logs[1]!.read('*').toArray()
    expect(stored.map(({ sequence }) => sequence)).toEqual([...range(20).map((at) => at + 1), 1])
    expect(new Set(stored.map(({ tags }) => tags[0])).size).toBe(21)
    for (const events of await Promise.all(live)) expect(events).toEqual(stored)
  })

  test('a condition sees an event that came while its append waited for the lock', async () => {
    const log = await database.open()
    const other = await database.pool.connect()
    const request = {
      parts: [{ topic: 'a', events: [[null, 'seat:1', null, 0, 0]], shift: 0 }],
      counts: [1],
    }
    await other.query('begin')
    await other.query(`select ${log.schema}.write('other', $1, '')`, [request])
    const appended = log
      .append('a', 'x', { unless: { match: { tags: ['seat:1'] } } })
      .catch((error) => error)
    const waiting = "select from pg_locks where locktype = 'advisory' and not granted"
    await expect.poll(async () => (await database.pool.query(waiting)).rowCount).toBe(1)
    await other.query('commit')
    other.release()
    expect(await appended).toMatchObject({ code: 'GOETHE_CONFLICT' })
  })

  test.each(['log', 'cursor'])(
    "a %s's read from 'end' gets the append that follows it, however long it takes to find that end",
    async (kind) => {
      const pool = faultyPool(database.pool)
      const log = await database.open({}, pool)
      pool.intercept = async (text, run) => {
        // An append that did not wait would end during these round trips.
        if (/\.(news|change)\(/.test(text)) for (const _ of range(20)) await log.topics()
        return run()
      }
      const options = { from: 'end', follow: true, limit: 1 } as const
      const live = (
        kind === 'log' ? log.read('a', options) : log.cursor('a', 'reader').read(options)
      ).toArray()
      await log.append('a', 'first')
      await log.append('a', 'second')
      expect((await live)[0]!.text()).toBe('first')
    },
  )

  test('a notification wakes a reader long before its next poll', async () => {
    const options = {
      schema: database.newSchema(),
      listen: database.server.address,
      pollIntervalMs: 3_600_000,
    }
    const [writer, reader] = [await database.open(options), await database.open(options)]
    const live = reader.read('a', { follow: true, limit: 1 }).toArray()
    const listening = "select from pg_stat_activity where query like 'listen %' and state = 'idle'"
    await expect.poll(async () => (await database.pool.query(listening)).rowCount).toBe(1)
    await writer.append('a', 'x')
    expect(await live).toHaveLength(1)
  })

  test('the views show events to SQL, with data where it is JSON', async () => {
    const time = new Date('2020-02-03T04:05:06.789Z')
    const log = await database.open({ clock: manualClock(time) })
    const first = {
      type: 'Placed',
      data: { item: 'Faust' },
      tags: ['order:1'],
      metadata: { by: 'ada' },
    }
    await log.append('orders', first, { idempotencyKey: 'k' })
    await log.append('orders', [new Uint8Array([255, 0]), { data: '\0' }, 'text'])
    const { rows } = await database.pool.query(`select * from ${log.schema}.events order by id`)
    expect(rows[0]).toMatchObject({ ...first, time, topic: 'orders', sequence: '1' })
    expect(rows.slice(1).map(({ data }) => data)).toEqual([null, null, null])
    expect([...rows[1].payload]).toEqual([255, 0])
    const tagged = await database.pool.query(
      `select tag from ${log.schema}.event_tags where id = ${log.schema}.id_at($1)`,
      [time],
    )
    expect(tagged.rows).toEqual([{ tag: 'order:1' }])
  })

  test('toArray rejects at a row that SQL has deleted, and does not read again for ever', async () => {
    const log = await database.open()
    await log.append('orders', ['a', 'b', 'c'])
    await database.pool.query(`delete from ${log.schema}.stored_events where sequence = 2`)
    await expect(log.read('orders').toArray()).rejects.toThrow('has missed events')
    expect(await log.read('orders', { skipTrimmed: true }).toArray()).toHaveLength(2)
  })
})
