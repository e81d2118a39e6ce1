/** A call for many topics reads each cursor once, and searches only where one is behind; see finished-topics.sql. */
import { describe, expect, test, vi } from 'vitest'
import { pagesVisited, requireCounters } from '../../tests-support/pages-visited.js'
import { begin } from '../../tests-support/pending.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'
import { patiently } from '../../tests-support/workers.js'

describe.skipIf(!hasPostgres)('topics whose readers have finished their old events', () => {
  const database = useDatabase(['autovacuum=off'])

  /** The pages of a run of retention over 40 topics. `topics` is SQL over the number `n` of a consumer. */
  async function pagesOfRun(consumers: number, topics: string): Promise<number> {
    const pool = database.newPool({ max: 1 })
    const log = await database.open({ holdScheduled: true }, pool)
    const { schema } = log
    const names = Array.from({ length: 40 }, (_, n) => `tenant-${n}/orders`)
    await log.appendAll(names.map((topic) => ({ topic, payloads: ['old', 'new'] })))
    for (const topic of names) await log.setRetention(topic, { count: 1 })
    await pool.query(`
      insert into ${schema}.cursors (topics, consumer, read_id, updated_at, team, hold, bounded_hold)
      select ${topics}, 'worker-' || n, ${schema}.last_id(), 1, 1, n % 2 = 0, n % 2 = 1
      from generate_series(1, ${consumers}) n`)
    const pages = await pagesVisited(pool, schema, () => log.enforceRetention())
    expect(await log.read({ prefix: 'tenant-' }).toArray()).toHaveLength(names.length)
    return pages
  }

  test.for([
    ['their own prefixes', `'*:tenant-' || n || '/'`],
    ['one prefix', `'*:tenant-'`],
    ['lists', `'*::tenant-' || n || '/orders:other'`],
  ] as const)(
    'cost retention little more beside 100 consumers of %s',
    async ([, topics], context) => {
      await requireCounters(database.pool, context)
      expect(await pagesOfRun(100, topics)).toBeLessThan((await pagesOfRun(0, topics)) * 1.3)
    },
  )

  /** Each topic has three events, and one cursor of each combination of these properties. */
  const cases = ['%/a', '*:%/', '*::%/a:%/b'].flatMap((topics) =>
    ['hold', 'bounded', 'none', 'plain'].flatMap((kind) =>
      ['finished', 'behind', 'open'].map((state) => ({ topics, kind, state })),
    ),
  )

  async function outcomesOfTrims(areShared: boolean): Promise<unknown> {
    const log = await database.open({ holdScheduled: true })
    const { schema } = log
    const names = cases.map((_, n) => `t${n}/a`)
    const receipts = await log.appendAll(
      names.map((topic) => ({ topic, payloads: ['1', '2', '3'] })),
    )
    const rows = cases.map(({ topics, kind, state }, n) => ({
      topics: topics.replaceAll('%', `t${n}`),
      consumer: String(n),
      topic: names[n],
      kind,
      state,
      second_id: String(receipts[n]!.firstId + 1n),
    }))
    await database.pool.query(
      `with given as (
        select * from jsonb_to_recordset($1) as (topics text, consumer text, topic text, kind text, state text, second_id bigint)),
      added as (
        insert into ${schema}.cursors (topics, consumer, read_id, updated_at, team, hold, bounded_hold)
        select topics, consumer, second_id - (state = 'behind')::int, 1,
          case when kind <> 'plain' then 1 end, kind = 'hold', kind = 'bounded'
        from given returning number, consumer)
      insert into ${schema}.deliveries (cursor, id, topic, sequence, rank)
      select number, second_id, topic, 2, second_id from given join added using (consumer)
      where state = 'open' and kind <> 'plain'`,
      [JSON.stringify(rows)],
    )
    // A trim by sequence would first ask for the id, and so miss the shared call.
    const trim = async (topic: string, n: number): Promise<unknown> => {
      const { count, heldBy } = await log.trim(topic, { before: receipts[n]!.lastId })
      return { count, heldBy }
    }
    const trims = areShared
      ? await Promise.all(names.map(trim))
      : await Array.fromAsync(names, trim)
    const losses = await database.pool.query(`
      select consumer, count, missed_to is not null as has_missed
      from ${schema}.losses join ${schema}.cursors on number = cursor order by number`)
    return { trims, losses: losses.rows }
  }

  test('get from shared trims the holds and losses that single trims find', async () => {
    const single = await outcomesOfTrims(false)
    expect(single).toMatchObject({
      trims: expect.arrayContaining([{ count: 1, heldBy: '1' }]),
      losses: { length: 9 },
    })
    expect(await outcomesOfTrims(true)).toEqual(single)
  })

  test('keep the holds, and count the losses, of cursors that begin while the trims wait for the lock', async () => {
    const log = await database.open({ holdScheduled: true })
    const { schema } = log
    const names = ['held/a', 'lost/a', 'free/a']
    const receipts = await log.appendAll(
      names.map((topic) => ({ topic, payloads: ['1', '2', '3'] })),
    )
    const client = await begin(database.pool)
    await client.query(`select ${schema}.lock_log()`)
    const trims = Promise.all(
      names.map((topic, n) => log.trim(topic, { before: receipts[n]!.lastId })),
    )
    const waiting = "select from pg_locks where locktype = 'advisory' and not granted"
    await vi.waitUntil(async () => (await database.pool.query(waiting)).rowCount, patiently)
    await client.query(`
      insert into ${schema}.cursors (topics, consumer, updated_at, team, hold)
      values ('*:held/', 'audit', 1, 1, true), ('*:lost/', 'mailer', 1, 1, false);
      commit`)
    expect(await trims).toMatchObject([{ count: 0, heldBy: 'audit' }, { count: 2 }, { count: 2 }])
    expect(await log.cursors({ topic: 'lost/a' })).toMatchObject([{ lost: 2 }])
  })
})
