import { describe, expect, test } from 'vitest'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'
import type { PostgresLog } from '../index.js'

type Log = PostgresLog & { schema: string }

describe.skipIf(!hasPostgres)('the cost of looking at consumers', () => {
  const database = useDatabase(['autovacuum=off', 'track_functions=all'])

  /** Calls an operation on a new connection, and adds up a statistic of the schema's objects. */
  async function costOf(
    { schema }: Log,
    operation: string,
    request: object,
    sum: string,
  ): Promise<number> {
    await database.pool.query('vacuum analyze')
    const client = await database.newPool({ max: 1 }).connect()
    try {
      await client.query('begin')
      await client.query(`select ${schema}.${operation}($1)`, [request])
      return (await client.query(sum, [schema])).rows[0].sum
    } finally {
      client.release(true)
    }
  }

  const pages = `select sum(pg_stat_get_xact_blocks_fetched(oid))::int from pg_class where relnamespace = $1::regnamespace`
  const entries = `select sum(pg_stat_get_xact_tuples_returned(oid))::int from pg_class where relnamespace = $1::regnamespace`
  const calls = `select sum(calls)::int from pg_stat_xact_user_functions where schemaname = $1`

  const pagesOf = (log: Log, operation: string, request: object): Promise<number> =>
    costOf(log, operation, request, pages)

  const pagesOfList = (log: Log): Promise<number> => pagesOf(log, 'list_cursors', { limit: 10 })

  /** Stores events without the cost of appends. `topic` and `sequence` are SQL over the number `n`. */
  async function addEvents(
    log: Log,
    count: number,
    topic: string,
    sequence: string,
  ): Promise<void> {
    const { schema } = log
    await database.pool.query(`
      with added as (
        insert into ${schema}.stored_events (id, sequence, topic_bytes, topic, type, tags, payload)
        select (select ${schema}.last_id()) + n, ${sequence}, 0, ${topic}, 'Other', '{}', ''
        from generate_series(1, ${count}) n returning topic, id)
      insert into ${schema}.topics (topic, first_id) select topic, min(id) from added group by topic
        on conflict do nothing;
      select ${schema}.mark()`)
  }

  /** Lets the consumer 'worker' with a query for the type Job delay or finish one job. */
  async function handleOne(
    log: Log,
    topic: string,
    topics: string | { prefix: string },
    action: 'ack' | 'nack',
  ): Promise<void> {
    await log.append(topic, { type: 'Job' })
    for await (const { ack, nack } of log.consumer(topics, 'worker', {
      match: { types: ['Job'] },
    })) {
      await (action === 'ack' ? ack() : nack({ delayMs: 3_600_000 }))
      break
    }
  }

  test('does not grow with the topics of a prefix, while one event fails', async () => {
    const log = await database.open()
    await handleOne(log, 'order-0', { prefix: 'order-' }, 'nack')
    await addEvents(log, 12_000, `'order-' || n`, '1')
    const worker = log.consumer({ prefix: 'order-' }, 'worker', { match: { types: ['Job'] } })
    const running = worker.run(() => undefined)
    await worker.idle()
    await worker.close().then(() => running)
    expect(await log.cursors()).toMatchObject([{ lag: 1, waiting: 0, acknowledgedAhead: 12_000 }])
    expect(await pagesOfList(log)).toBeLessThan(1000)
  })

  test('does not scan far through other topics for a prefix with few topics', async () => {
    const log = await database.open()
    await log.append('order-1', ['trimmed', 'kept'])
    await log.cursor({ prefix: 'order-' }, 'reader').seek('start')
    await addEvents(log, 5000, `'others'`, 'n')
    await log.append('order-2', ['first', 'second'])
    await addEvents(log, 1, `'order-2/dead-letters'`, 'n')
    await log.trim('order-1', { before: 2 })
    expect(await log.cursors()).toMatchObject([{ lag: 3, waiting: 3 }])
    expect(await costOf(log, 'list_cursors', { limit: 10 }, entries)).toBeLessThan(2500)
  })

  test('calls no more functions for a cursor if others have its name', async () => {
    const callsWith = async (nameOf: (tenant: number) => string): Promise<number> => {
      const log = await database.open()
      await log.append('others', 'first')
      for (let tenant = 0; tenant < 10; tenant++)
        await log.cursor({ prefix: `tenant-${tenant}/` }, nameOf(tenant)).seek('end')
      return costOf(log, 'list_cursors', { limit: 10 }, calls)
    }
    const withOwnNames = await callsWith((tenant) => `reader-${tenant}`)
    expect(await callsWith(() => 'reader')).toBeLessThanOrEqual(withOwnNames)
  })

  test('stops at a bound with a long backlog in many topics, and says so', async () => {
    const log = await database.open()
    await log.cursor({ prefix: 'order-' }, 'reader').seek('start')
    await addEvents(log, 100_500, `'order-' || n % 1500`, '(n - 1) / 1500 + 1')
    expect(await log.cursors()).toMatchObject([
      { lag: 100_000, isLagPartial: true, waiting: 1000, isWaitingPartial: true },
    ])
    expect(await pagesOfList(log)).toBeLessThan(3000)
    expect(await log.cursor({ prefix: 'order-' }, 'reader').lag()).toBe(100_500)
  })

  test('does not grow with the events that do not match', async () => {
    const log = await database.open()
    await handleOne(log, 'jobs', 'jobs', 'ack')
    await addEvents(log, 20_000, `'jobs'`, 'n + 1')
    await log.append('jobs', [{ type: 'Job' }, { type: 'Job' }])
    const [listed] = await log.cursors()
    expect([listed!.lag, listed!.waiting, listed!.isWaitingPartial]).toEqual([20_002, 2, undefined])
    expect(await pagesOfList(log)).toBeLessThan(100)
  })

  test('stops at a bound where no index separates the jobs from other events', async () => {
    const log = await database.open()
    await log
      .cursor('jobs', 'reader', { match: { types: ['Other'] }, hold: true })
      .read()
      .toArray()
    await addEvents(log, 15_000, `'others'`, 'n')
    await log.append('jobs', Array<string>(5000).fill('no job'))
    expect(await log.cursors()).toMatchObject([{ waiting: 0, isWaitingPartial: true }])
  })

  test('fetches no event for a delayed retry, however the retries are scattered', async () => {
    const log = await database.open()
    const { schema } = log
    await handleOne(log, 'jobs', 'jobs', 'nack')
    await addEvents(log, 10_000, `'jobs'`, 'n + 1')
    await database.pool.query(`
      insert into ${schema}.deliveries (cursor, id, topic, sequence, rank, attempts, due_at)
      select d.cursor, e.id, e.topic, e.sequence, e.id, 1, d.due_at
      from ${schema}.deliveries d, ${schema}.stored_events e where e.id > d.id order by md5(e.id::text);
      update ${schema}.cursors set read_id = ${schema}.last_id(), read_sequence = 10001`)
    expect(await log.cursors()).toMatchObject([{ lag: 10_001, retrying: 10_001, waiting: 0 }])
    expect(await pagesOfList(log)).toBeLessThan(400)
    const request = { topics: 'jobs', consumer: 'worker', limit: 10 }
    expect(await pagesOf(log, 'describe_consumer', request)).toBeLessThan(500)
  })

  test('the backlog fetches only the events that it lists', async () => {
    const log = await database.open()
    await log.append('jobs', 'first')
    await log.cursor('jobs', 'worker').seek('start')
    await addEvents(log, 50_000, `'jobs'`, 'n + 1')
    const request = { topics: 'jobs', consumer: 'worker', limit: 25, backlog: true }
    expect(await pagesOf(log, 'describe_consumer', request)).toBeLessThan(150)
  })
})
