import type { ConsumerOptions, ReadTopics } from '@goethe/core/internal/api'
import { manualClock } from '@goethe/core/testing'
import { afterEach, describe, expect, test, vi } from 'vitest'
import { faultyPool } from '../../tests-support/faulty-pool.js'
import { begin } from '../../tests-support/pending.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { useDatabase } from '../../tests-support/test-database.js'
import { ask, nextOf, patiently, refusal } from '../../tests-support/workers.js'
import { Database } from '../database/database.js'
import type { PostgresPool } from '../index.js'
import { instanceCallMs } from '../limits.js'
import { Heartbeat } from './heartbeat.js'
import { WakeUps } from './wake-ups.js'

const schema = 'resting'
const job = { type: 'Job', tags: ['tenant:a'], payload: 'job' }

describe.skipIf(!hasPostgres)('workers that wait for events', () => {
  const database = useDatabase()
  const clock = manualClock()
  afterEach(() => void vi.restoreAllMocks())

  /** Opens a log whose heartbeats the test starts, and counts its transactions. Each of them is one flush. */
  async function open(pool?: PostgresPool) {
    const reviews = vi.spyOn(Database.prototype, 'reviewSchema')
    const rests = vi.spyOn(Heartbeat.prototype, 'add')
    const log = await database.open({ schema, clock }, pool)
    const own = reviews.mock.contexts.at(-1) as Database
    const changes = vi.spyOn(own, 'change')
    const heartClock = manualClock()
    const setTimer = own.realClock.setTimer.bind(own.realClock)
    vi.spyOn(own.realClock, 'setTimer').mockImplementation((run, delayMs, kind) =>
      Math.abs(delayMs / instanceCallMs - 1) < 0.1 && kind === 'background'
        ? heartClock.setTimer(run, delayMs)
        : setTimer(run, delayMs, kind),
    )
    return {
      log,
      questions: vi.spyOn(own, 'ask'),
      count: (operation: string) =>
        changes.mock.calls.filter(([name]) => name === operation).length,
      untilRests: (count: number) =>
        vi.waitUntil(() => rests.mock.calls.length >= count, patiently),
      /** Resolves to whether the heartbeat was enough for each worker. */
      async beat(): Promise<unknown> {
        changes.mockClear()
        heartClock.advance(instanceCallMs)
        const answer = await changes.mock.results[0]!.value
        await log.topics()
        return answer
      },
    }
  }

  const kinds: [ReadTopics, ConsumerOptions][] = [
    ['plain', {}],
    ['matched', { match: { types: ['Job'] } }],
    ['ordered', { orderBy: 'tenant' }],
    ['rated', { limitEach: { by: 'tenant', count: 1, perMs: 1000 } }],
    [['listed', 'unused'], {}],
  ]

  test.each(kinds)('make no empty call after the last job of %s', async (topics, options) => {
    const { log, count, untilRests } = await open()
    const topic = [topics].flat()[0] as string
    await log.append(topic, job)
    await log.append('other', job)
    const consumer = log.consumer(topics, 'worker', options)
    await nextOf(consumer)
    const next = ask(consumer)
    await untilRests(1)
    expect(count('consume')).toBe(1)
    await log.append(topic, { ...job, tags: ['tenant:b'] })
    expect((await next).event.sequence).toBe(2)
  })

  test('share one heartbeat, also with a limit or a delayed retry', async () => {
    const { log, count, beat, untilRests } = await open()
    await log.append('retried', job)
    const retrying = log.consumer('retried', 'idle')
    await (await nextOf(retrying)).nack({ delayMs: 3_600_000 })
    void ask(retrying)
    void ask(log.consumer('limited', 'idle', { limit: { name: 'api', count: 1, perMs: 1000 } }))
    for (const [topics, options] of kinds)
      void ask(log.consumer(topics, 'idle', { from: 'end', ...options }))
    await untilRests(7)
    await log.append('other', job)
    const { now } = (await database.pool.query('select now()::text')).rows[0]
    for (let round = 0; round < 2; round++) {
      expect(await beat()).toEqual(Array(7).fill(true))
      expect([count('heartbeat'), count('consume')]).toEqual([1, 0])
    }
    const renewed = `select from ${schema}.instances where lives_until - interval '30 s' > $1`
    expect((await database.pool.query(renewed, [now])).rowCount).toBe(7)
  })

  test.each([
    ['a restart', `update ${schema}.cursors set server_start = now()`],
    [
      'a silent worker',
      `insert into ${schema}.instances (cursor, instance, lives_until) select number, 'dead', now() from ${schema}.cursors`,
    ],
    ['their own absence', `delete from ${schema}.instances`],
    ['a loss', `insert into ${schema}.losses select number, 1, 1 from ${schema}.cursors`],
    ['an event that they pass over', undefined],
  ])('call after a heartbeat that finds %s', async (name, change) => {
    const { log, count, beat, untilRests } = await open()
    void ask(
      log.consumer('quiet', name, { match: { types: ['Other'] }, onWarning: () => undefined }),
    )
    await untilRests(1)
    await (change === undefined ? log.append('quiet', job) : database.pool.query(change))
    expect(await beat()).toEqual([false])
    await untilRests(2)
    expect([count('consume'), await beat()]).toEqual([1, [true]])
  })

  test('show that they live while another cursor is locked', async () => {
    const { log, beat, untilRests } = await open()
    for (const [index, name] of ['locked', 'free'].entries()) {
      void ask(log.consumer('empty', name))
      await untilRests(index + 1)
    }
    const client = await begin(database.pool)
    await client.query(`select from ${schema}.cursors where consumer = 'locked' for update`)
    const answer = await beat()
    await client.query('commit')
    expect(answer).toEqual([false, true])
  })

  test('make no call for a job that another has taken, until its lease runs out', async () => {
    // If the worker's regular check of its cursor learns of the change before the poll does, the worker makes one call.
    // So this test delays that check by an hour.
    const { untilChange } = WakeUps.prototype
    vi.spyOn(WakeUps.prototype, 'untilChange').mockImplementation(function (
      this: WakeUps,
      interest,
      stop,
    ) {
      return untilChange.call(this, interest, stop, 3_600_000)
    })
    const pool = faultyPool(database.pool)
    const { log, count, questions, untilRests } = await open(pool)
    const next = ask(log.consumer('taken', 'worker'))
    await untilRests(1)
    const otherPool = faultyPool(database.pool)
    const other = await database.open({ schema, clock }, otherPool)
    const { promise: resumed, resolve: resume } = Promise.withResolvers<void>()
    await new Promise<void>((resolve) => {
      pool.intercept = (text, run) => {
        if (text.includes('.news(')) resolve()
        return resumed.then(run)
      }
    })
    await other.append('taken', job)
    await nextOf(other.consumer('taken', 'worker', { ackTimeoutMs: 60_000 }))
    resume()
    await expect
      .poll(() => JSON.stringify(questions.mock.settledResults), patiently)
      .toContain('"dueMs":[60000]')
    expect(count('consume')).toBe(1)
    // The other worker dies, so it does not give the job back.
    otherPool.intercept = refusal
    clock.advance(60_000)
    expect((await next).attempt).toBe(2)
  })
})
