import { beforeAll, describe, expect, test } from 'vitest'
import { requireCounters } from '../../tests-support/pages-visited.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'
import type { PostgresLog } from '../index.js'

const carts = { prefix: 'cart-' }
const rounds = 20

describe.skipIf(!hasPostgres)('with five times as many other events', () => {
  const database = useDatabase(['autovacuum=off'])
  const sizes = { small: 1000, large: 5000 }

  /** On each of 20 days, 101 carts, an account and the topic 'other' get events. Only the last differs between the sizes. */
  beforeAll(async () => {
    for (const [schema, others] of Object.entries(sizes)) {
      await database.open({ schema, holdScheduled: true })
      await database.pool.query(`
        insert into ${schema}.stored_events (id, sequence, topic_bytes, topic, type, tags, payload)
        select id, row_number() over (partition by topic order by id), 0, topic, type, tags, ''
        from generate_series(1, ${rounds}) day, generate_series(1, 201 + ${others}) n, lateral (select
          (19000 + day) * 86400000000000 + n as id,
          case when n <= 101 then 'cart-' || n when n <= 201 then 'account' else 'other' end as topic,
          case when n > 201 or n % 5 = 0 then 'Paid' else 'Noted' end as type,
          case when n between 102 and 201 then '{company,customer}' else array['company', 't' || n % 2] end as tags) e
        order by id;
        insert into ${schema}.tags select unnest(tags), id from ${schema}.stored_events;
        insert into ${schema}.topics (topic, first_id) select topic, min(id) from ${schema}.stored_events group by topic;
        select ${schema}.mark()`)
    }
    await database.pool.query('vacuum analyze')
  })

  /** The index entries and the rows of events that `work` reads. Pages would hide a walk through a compact index. */
  async function costOf(
    schema: string,
    work: (log: PostgresLog) => Promise<unknown>,
  ): Promise<number> {
    const total = async (): Promise<number> => {
      const sum = `select sum(pg_stat_get_tuples_returned(c.oid))::int from pg_class c
        where relnamespace = $1::regnamespace and relname ~ '^(stored_events|tags|topics)'`
      return (await database.pool.query(sum, [schema])).rows[0].sum
    }
    const pool = database.newPool({ max: 1 })
    const before = await total()
    const log = await database.open({ schema, holdScheduled: true }, pool)
    await work(log)
    await log.close()
    await pool.query('select pg_stat_force_next_flush()')
    await pool.query('select')
    return (await total()) - before
  }

  async function consumeAll(log: PostgresLog): Promise<void> {
    let left = 3 * rounds
    for await (const { ack } of log.consumer({ prefix: 'cart-10' }, 'worker', { maxInFlight: 5 })) {
      await ack()
      if (--left === 0) break
    }
  }

  const unless = { match: { types: ['Paid'], tags: ['company', 'customer'] } }
  const cases: [string, (log: PostgresLog) => Promise<unknown>][] = [
    ...[false, true].flatMap((reverse): typeof cases => [
      [
        `a type in a topic (reverse: ${reverse})`,
        (log) => log.read('account', { match: { types: ['Paid'] }, reverse }).toArray(),
      ],
      [
        `two tags (reverse: ${reverse})`,
        (log) => log.read('*', { match: { tags: ['company', 'customer'] }, reverse }).toArray(),
      ],
      [`a prefix (reverse: ${reverse})`, (log) => log.read(carts, { reverse }).toArray()],
      [
        `a type in a prefix (reverse: ${reverse})`,
        (log) => log.read(carts, { match: { types: ['Paid'] }, reverse }).toArray(),
      ],
    ]),
    [
      'a page of a query with an item that finds nothing',
      (log) =>
        log
          .read('other', { match: [{ tags: ['t0', 't1'] }, { types: ['Paid'] }], limit: 10 })
          .toArray(),
    ],
    [
      'a live reader of a prefix',
      (log) => log.read(carts, { follow: true, limit: 101 * rounds }).toArray(),
    ],
    ['a new consumer of a prefix', consumeAll],
    ['a condition', (log) => log.append('cart-1', 'x', { unless: { ...unless, in: carts } })],
    ['a redaction', (log) => log.redact(carts, { ...unless, reason: 'test', keepTags: [] })],
    ['the histogram of a long topic', (log) => log.histogram('other')],
    ['the histogram of a prefix', (log) => log.histogram({ prefix: 'oth' }, { interval: 'month' })],
    ['the histogram of the whole log', (log) => log.histogram('*', { interval: 'year' })],
  ]
  test.for(cases)('%s costs about the same', async ([, work], context) => {
    await requireCounters(database.pool, context)
    const [small, large] = [await costOf('small', work), await costOf('large', work)]
    expect(small).toBeGreaterThan(0)
    expect(large).toBeLessThan(1.5 * small)
  })
})
