import { describe, expect, test } from 'vitest'
import { problemsOf } from '../../tests-support/exports.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'
import { nextOf } from '../../tests-support/workers.js'

const byTenant = { by: 'tenant', concurrency: 1 }
const byRegion = { by: 'region', concurrency: 1 }

describe.skipIf(!hasPostgres)('a backlog under limitEach in PostgreSQL', () => {
  const database = useDatabase()
  const count = async (rows: string): Promise<number> =>
    (await database.pool.query(`select count(*)::int from ${rows}`)).rows[0].count

  function callerOf(schema: string) {
    const name = { topics: 'jobs', consumer: 'worker', silenceMs: 1e6, stepsMax: 1000 }
    return async (operation: string, request: object): Promise<any> => {
      const text = `select ${schema}.${operation}($1) as answer`
      return (await database.pool.query(text, [{ ...name, ...request }])).rows[0].answer
    }
  }

  /** A consumer without workers has read all jobs of one tenant. Only the last job is of another region. */
  async function openBacklog(limitEach: object | undefined, length = 2500) {
    const log = await database.open()
    const job = { payload: 'north', tags: ['tenant:a', 'region:north'] }
    await log.append('jobs', Array<object>(length - 1).fill(job))
    await log.append('jobs', { payload: 'south', tags: ['tenant:a', 'region:south'] })
    const call = callerOf(log.schema)
    const first = { instance: 'first', limitEach }
    const { team } = await call('join_consumer', { ...first, from: { id: 0 } })
    const nothing = { team, wanted: 0, ahead: 0, settlements: [], call: 1 }
    await call('consume', { ...first, ...nothing })
    await call('catch_up', { stepsMax: length + 1 })
    await call('consume', { ...first, ...nothing, call: 2, leaves: true })

    /** Another worker joins, asks once for an event, and leaves. Returns the answer to its request. */
    async function visit(limitEach: object | undefined): Promise<object> {
      const second = { instance: 'second', limitEach, timeoutMs: 1e6, bytesMax: 1e6 }
      await call('join_consumer', second)
      const answer = await call('consume', { ...second, ...nothing, wanted: 1, lease: 'lease' })
      await database.pool.query(`delete from ${log.schema}.instances`)
      return answer
    }
    const hash = `${log.schema}.hash_of('tenant:a')`
    const countKeys = () => count(`${log.schema}.deliveries where limit_key = ${hash}`)
    return { log, call, visit, countKeys }
  }

  test.each([
    ['added', undefined, byTenant, 1000, ['north']],
    ['changed', byTenant, byRegion, 1500, ['north', 'south']],
    ['removed', byTenant, undefined, 1500, ['north', 'north']],
  ])('gets its keys in steps when the option is %s', async (_, before, limitEach, keys, texts) => {
    const { log, visit, countKeys } = await openBacklog(before)
    expect(await visit(limitEach)).toMatchObject({ leases: [], hasMore: true })
    expect([await countKeys(), await problemsOf(log)]).toEqual([keys, []])
    const limit = { name: 'api', concurrency: 2 }
    const consumer = log.consumer('jobs', 'worker', { limitEach, limit })
    for (const text of texts) expect((await nextOf(consumer)).event.text()).toBe(text)
    expect([await countKeys(), await problemsOf(log)]).toEqual([before ? 0 : 2500, []])
  })

  test.each([
    ['a trim', 300, undefined],
    ['a narrower match', 1, { tags: ['region:south'] }],
  ])('needs no turn for each job that it loses by %s', async (_, before, match) => {
    const { log } = await openBacklog(byTenant, 300)
    await log.trim('jobs', { before })
    const { event } = await nextOf(log.consumer('jobs', 'worker', { limitEach: byTenant, match }))
    const { rows } = await database.pool.query(
      `select last_value::int as turn from ${log.schema}.numbers`,
    )
    expect([event.text(), await problemsOf(log)]).toEqual(['south', []])
    expect(rows[0].turn).toBeLessThan(30)
  })

  test.each([
    ['all are full', { wanted: 1000, bytesMax: 1e6 }, 300],
    ['it has what it wants', { wanted: 200, bytesMax: 1e6 }, 200],
    ['it has enough bytes', { wanted: 1000, bytesMax: 140 }, 140],
  ])('gives one call the jobs of many tenants in turn, until %s', async (_, demand, length) => {
    const log = await database.open()
    const jobOf = (_: unknown, index: number) => ({ payload: 'x', tags: [`tenant:${index % 150}`] })
    await log.append('jobs', Array.from({ length: 450 }, jobOf))
    const call = callerOf(log.schema)
    const worker = { instance: 'first', limitEach: { ...byTenant, concurrency: 2 } }
    const { team } = await call('join_consumer', { ...worker, from: { id: 0 } })
    const request = { team, ahead: 0, settlements: [], call: 1, lease: 'lease', timeoutMs: 1e6 }
    const consume = async (): Promise<number[]> => {
      const { lines } = await call('consume', { ...worker, ...request, ...demand })
      return lines.split('\n').map((line: string) => Number(line.split('\t')[1]))
    }
    const sequences = Array.from({ length }, (_, index) => index + 1)
    const [first, repeated] = [await consume(), await consume()]
    expect([first, repeated, await problemsOf(log)]).toEqual([sequences, sequences, []])
  })

  test('keeps no hash after a redaction between those steps', async () => {
    const { log, visit, countKeys } = await openBacklog(byTenant)
    await visit(undefined)
    await log.trim('jobs', { before: 2400 })
    await log.redact('jobs', { match: { tags: ['tenant:a'] }, reason: 'asked', keepTags: [] })
    expect([await countKeys(), await count(`${log.schema}.limited_keys`)]).toEqual([0, 0])
  })

  test('loses the keys of removed events in steps of an erasure', async () => {
    const { log, call, countKeys } = await openBacklog(byTenant, 1100)
    // A trim leaves the keys behind if its process dies.
    const throughId = String((await log.seek('jobs', 1099))!.id)
    const trim = { topic: 'jobs', throughId, producerExpiryMs: 1e6 }
    for (const count of [1000, 99]) expect(await call('trim', trim)).toMatchObject({ count })
    const options = JSON.stringify({ match: { tags: ['tenant:b'] }, reason: 'asked' })
    const erasure = { name: 'erasure', topics: { topic: 'jobs' }, options, isCaller: true }
    const begun = await call('begin_erasure', erasure)
    const last = { ...erasure, ...(await call('pass_waiting', { ...erasure, ...begun })) }
    for (const expected of [
      ['content', 100, []],
      ['done', 1, []],
    ]) {
      const { stage } = await call('end_erasure', last)
      expect([stage, await countKeys(), await problemsOf(log)]).toEqual(expected)
    }
  })

  test('costs the end of an erasure no look at its events', async () => {
    const { log } = await openBacklog(byTenant)
    const client = await database.newPool({ max: 1 }).connect()
    try {
      await client.query('begin')
      await client.query(`select ${log.schema}.sweep_removals(1000)`)
      await client.query(`select ${log.schema}.forget_gone_starts('{"topic": "jobs"}', 1000)`)
      const scans = `select (idx_scan + seq_scan)::int as count from pg_stat_xact_user_tables where relid = $1::regclass`
      const { rows } = await client.query(scans, [`${log.schema}.stored_events`])
      expect(rows[0].count).toBeLessThan(10)
    } finally {
      client.release(true)
    }
  })
})
