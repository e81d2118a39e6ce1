import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { checkQueues } from '../../tests-support/queue-invariants.js'
import { useDatabase } from '../../tests-support/test-database.js'
import { nextOf, numbers } from '../../tests-support/workers.js'
import { Database } from '../database/database.js'
import { busyWaitMs } from '../limits.js'

const schema = 'shared'

/** Each letter of a text names a tenant. */
const jobsOf = (texts: string) =>
  texts.split(' ').map((text) => ({
    type: text,
    payload: text,
    tags: (text.match(/[a-z]/g) ?? []).map((name) => `tenant:${name}`),
  }))

describe.skipIf(!hasPostgres)('the jobs of one call in PostgreSQL', () => {
  const database = useDatabase(['track_functions=pl'])
  checkQueues(database)

  /** A worker whose calls of `consume` the test makes, on a topic of its own. */
  async function workerOf(texts: string, options: object = {}) {
    const log = await database.open({ schema })
    const topics = crypto.randomUUID()
    await log.append(topics, jobsOf(texts))
    const client = await database.pool.connect()
    onTestFinished(() => client.release())
    const limits = { silenceMs: 1e6, timeoutMs: 1e6, bytesMax: 1e6, stepsMax: 1000 }
    const common = { topics, consumer: 'worker', instance: 'one', ...limits, ...options }
    const ask = async (operation: string, request: object): Promise<any> => {
      const values = [{ ...common, ...request }]
      return (await client.query(`select ${schema}.${operation}($1) as a`, values)).rows[0].a
    }
    const { team } = await ask('join_consumer', { from: { id: 0 } })
    const acks = new Map<string, object>()
    let calls = 0

    async function consume(demand: object, settlements: object[] = [], call = ++calls) {
      const lease = `lease ${call}`
      const answer = await ask('consume', { team, call, lease, ahead: 0, settlements, ...demand })
      const events: string[][] = answer.lines?.split('\n').map((line: string) => line.split('\t'))
      const texts = (events ?? []).map(([id, , , , type]) => {
        acks.set(type!, { id, lease, action: 'ack' })
        return type
      })
      return { ...answer, texts: texts.join(' ') }
    }

    /** By how much a call raises one of PostgreSQL's counters. */
    async function growthOf(counter: string, call: () => Promise<unknown>): Promise<number> {
      const read = async () => Number((await client.query(`select (${counter}) as n`)).rows[0].n)
      await client.query('begin')
      try {
        const before = await read()
        await call()
        return (await read()) - before
      } finally {
        await client.query('commit')
      }
    }

    const acksOf = (own: string): object[] => own.split(' ').map((text) => acks.get(text)!)
    return { consume, growthOf, acksOf }
  }

  test('are stored once if they are new', async () => {
    const { consume, growthOf } = await workerOf('1 2 3')
    const updates = `pg_stat_get_xact_tuples_updated('${schema}.deliveries'::regclass)`
    expect(await growthOf(updates, () => consume({ wanted: 3 }))).toBe(0)
  })

  test.each([{}, { orderBy: 'tenant' }])(
    'begin an attempt only if the program waits for them, also in a repeated call, with %j',
    async (options) => {
      const { consume } = await workerOf('1 2 3 4', options)
      const begun = [1, true, false, null, false]
      const expected = { texts: '1 2 3', leases: [begun, begun, [0, false, false, null, false]] }
      expect(await consume({ wanted: 2, ahead: 1 })).toMatchObject(expected)
      expect(await consume({ wanted: 2, ahead: 1 }, [], 1)).toMatchObject(expected)
    },
  )

  test('are not leased ahead for their only attempt', async () => {
    const { consume } = await workerOf('1 2 3', { maxAttempts: 1 })
    expect((await consume({ wanted: 1, ahead: 2 })).texts).toBe('1')
  })

  test('end with the event that reaches the bound on bytes, and the next call goes on there', async () => {
    const { consume } = await workerOf('11 22 33333 4', { bytesMax: 3 })
    expect(await consume({ wanted: 9 })).toMatchObject({ texts: '11 22', hasMore: true })
    expect(await consume({ wanted: 9 })).toMatchObject({ texts: '33333', hasMore: true })
    expect(await consume({ wanted: 9 })).toMatchObject({ texts: '4', hasMore: false })
  })

  test('are acknowledged only with their own leases', async () => {
    const { consume, acksOf } = await workerOf('1 2 3')
    await consume({ wanted: 3 })
    const [first, second, third] = acksOf('1 2 3')
    const stale = await consume({ wanted: 0 }, [first!, { ...second, lease: 'other' }, third!])
    expect(stale.refused).toEqual({ 1: 'ended' })
    const again = await consume({ wanted: 0 }, acksOf('1 2 3'))
    expect(again.refused).toEqual({ 0: 'ended', 2: 'ended' })
  })

  test.each([{ concurrency: 3 }, { count: 3, perMs: 1e6 }])(
    'go round their tenants, and stop at %j',
    async (limit) => {
      const limitEach = { by: 'tenant', ...limit }
      const { consume } = await workerOf('a1 a2 a3 a4 a5 b1 c1 c2 c3 c4', { limitEach })
      expect((await consume({ wanted: 6 })).texts).toBe('a1 b1 c1 a2 c2 a3')
      expect((await consume({ wanted: 20 })).texts).toBe('c3')
      expect((await consume({ wanted: 20 })).texts).toBe('')
    },
  )

  test('free an event that waits for two of them', async () => {
    const { consume, acksOf } = await workerOf('a1 b2 ab3 a4 5 b6', { orderBy: 'tenant' })
    expect((await consume({ wanted: 9 })).texts).toBe('a1 b2 5')
    // These calls raise the floors above the events that wait.
    for (let call = 0; call < 8; call++) await consume({ wanted: 0 })
    expect((await consume({ wanted: 9 }, acksOf('a1 b2 5'))).texts).toBe('ab3')
    expect((await consume({ wanted: 9 }, acksOf('ab3'))).texts).toBe('a4 b6')
  })

  test('enter and leave their lanes with about one routine for each', async () => {
    const tenants = 'abcdefghijklmnopqrstuvwxyz'.split('')
    const round = (n: string): string => tenants.map((name) => name + n).join(' ')
    const routines = 'select coalesce(sum(calls), 0) from pg_stat_xact_user_functions'
    const { consume, growthOf, acksOf } = await workerOf(numbers(3).map(round).join(' '), {
      orderBy: 'tenant',
    })
    expect((await consume({ wanted: 52 })).texts).toBe(round('0'))
    const count = await growthOf(routines, () => consume({ wanted: 52 }, acksOf(round('0'))))
    expect(count).toBeGreaterThan(26)
    expect(count).toBeLessThan(26 + 90)
  })

  test('line up behind a replay of a later event', async () => {
    const log = await database.open({ schema })
    await log.append('rewound', jobsOf('a1 a2 a3'))
    const options = { orderBy: 'tenant', maxAttempts: 9, deadLetter: 'dead' }
    const first = log.consumer('rewound', 'worker', options)
    await (await nextOf(first)).ack()
    await (await nextOf(first)).nack({ permanent: true })
    await first.close()
    await log.cursor('rewound', 'worker').seek('start')
    await log.replayDeadLetters('dead')
    const second = log.consumer('rewound', 'worker', options)
    const texts: string[] = []
    for await (const { event, ack } of second) {
      await ack()
      if (texts.push(event.text()) === 4) break
    }
    expect(texts).toEqual(['a2', 'a1', 'a2', 'a3'])
  })

  test('cost idle() no look of its own while the worker holds another job', async () => {
    const log = await database.open({ schema })
    await log.append('busy', numbers(41))
    const consumer = log.consumer('busy', 'worker')
    const held = await nextOf(consumer)
    const asks = vi.spyOn(Database.prototype, 'ask')
    onTestFinished(() => asks.mockRestore())
    const startMs = performance.now()
    const idle = consumer.idle()
    for (let job = 0; job < 40; job++) await (await nextOf(consumer)).ack()
    const looks = asks.mock.calls.filter(([name]) => name === 'consumer_rest').length
    expect(looks).toBeLessThanOrEqual(2 + (performance.now() - startMs) / busyWaitMs)
    await held.ack()
    await idle
  })
})
