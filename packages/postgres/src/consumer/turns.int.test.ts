import { once } from 'node:events'
import type { ConsumerApi, EventLogApi } from '@goethe/core/internal/api'
import { manualClock } from '@goethe/core/testing'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { faultyPool } from '../../tests-support/faulty-pool.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { hasReleasedEngine, releaseWithSchema } from '../../tests-support/released-engine.js'
import { checkQueues } from '../../tests-support/queue-invariants.js'
import { useDatabase } from '../../tests-support/test-database.js'
import { ask, nextOf, numbers, patiently } from '../../tests-support/workers.js'

const dead = { maxAttempts: 9, deadLetter: 'dead' }
const ordered = { orderBy: 'lane', ...dead }

/** Each letter of a text names a lane. */
const inLanes = (...texts: string[]) =>
  texts.map((payload) => ({
    payload,
    tags: payload.match(/[a-z]/g)!.map((name) => `lane:${name}`),
  }))

async function finish(consumers: ConsumerApi[], count: number): Promise<string> {
  const texts: string[] = []
  while (texts.length < count) {
    const { event, ack } = await nextOf(consumers[texts.length % consumers.length]!)
    texts.push(event.text())
    await ack()
  }
  return texts.join(' ')
}

describe.skipIf(!hasPostgres)('the turns of jobs in PostgreSQL', () => {
  const database = useDatabase()
  checkQueues(database)

  /** Postpones so many jobs. The last one is due first. */
  async function postpone(log: EventLogApi, count: number, options = {}): Promise<void> {
    await using consumer = log.consumer('jobs', 'worker', { maxInFlight: 1, ...options })
    for (let delayMs = count; delayMs > 0; delayMs--)
      await (await nextOf(consumer)).postpone({ delayMs })
  }

  test.each([{}, { limit: { name: 'api', concurrency: 1 } }])(
    'alternate across two processes, with %j',
    async (options) => {
      const clock = manualClock()
      const log = await database.open({ clock })
      await log.append('jobs', numbers(8))
      await postpone(log, 3)
      clock.advance(3)
      const logs = [log, log, await database.open({ schema: log.schema, clock })]
      const workers = logs.map((own) => own.consumer('jobs', 'worker', options))
      expect(await finish(workers, 8)).toBe('2 3 1 4 0 5 6 7')
    },
  )

  test('alternate among leases ahead, also if those go back', async () => {
    const clock = manualClock()
    const log = await database.open({ clock })
    await log.append('jobs', numbers(40))
    await postpone(log, 20)
    clock.advance(20)
    // The program seems to take no time, however slow the machine is.
    const now = vi.spyOn(performance, 'now').mockReturnValue(0)
    onTestFinished(() => now.mockRestore())
    const texts: string[] = []
    for (const count of [11, 12, 17]) {
      await using consumer = log.consumer('jobs', 'worker')
      texts.push(await finish([consumer], count))
    }
    const pairs = numbers(20).map((_, index) => `${19 - index} ${20 + index}`)
    expect(texts.join(' ')).toBe(pairs.join(' '))
  })

  test('reach a new event behind a long lane, although a retry is always due', async () => {
    const log = await database.open()
    await log.append('jobs', inLanes(...Array<string>(500).fill('a'), 'b'))
    const consumer = log.consumer('jobs', 'worker', ordered)
    for (let round = 0; round < 2; round++) await (await nextOf(consumer)).postpone({ delayMs: 0 })
    expect(await finish([consumer], 1)).toBe('b')
  })

  test('let replays pass a running job only when that goes back, in each of its lanes', async () => {
    const log = await database.open()
    await log.append('jobs', inLanes('a1', 'b2', 'ab3', 'a4', 'c5'))
    const consumer = log.consumer('jobs', 'worker', ordered)
    for (let round = 0; round < 2; round++) await (await nextOf(consumer)).nack({ permanent: true })
    const running = await nextOf(consumer)
    await log.replayDeadLetters('dead')
    expect(await finish([consumer], 1)).toBe('c5')
    await running.nack()
    expect(await finish([consumer], 4)).toBe('a1 b2 ab3 a4')
    expect((await database.pool.query(`table ${log.schema}.lanes`)).rows).toEqual([])
  })

  test.skipIf(!hasReleasedEngine)(
    'let a replay pass a job that was postponed on version 1 of the schema',
    async () => {
      const schema = database.newSchema()
      const { openPostgresLog } = await releaseWithSchema(1)
      await using earlier = await openPostgresLog(database.pool, { schema })
      await earlier.append('jobs', inLanes('a1', 'a2'))
      const consumer = earlier.consumer('jobs', 'worker', ordered)
      await (await nextOf(consumer)).nack({ permanent: true })
      await (await nextOf(consumer)).postpone({ delayMs: 3_600_000 })
      await earlier.close()
      const log = await database.open({ schema })
      await log.replayDeadLetters('dead')
      expect(await finish([log.consumer('jobs', 'worker', ordered)], 1)).toBe('a1')
    },
  )

  test('end with a dead letter if the last attempt keeps its extensions from the database', async () => {
    const clock = manualClock()
    const pool = faultyPool(database.pool)
    const log = await database.open({ clock }, pool)
    await log.append('jobs', 'job')
    const buried = once(log as never, 'deadLetter')
    const options = { ...dead, maxAttempts: 1, ackTimeoutMs: 15_000 }
    const consumer = log.consumer('jobs', 'worker', options)
    const attempts: number[] = []
    const running = consumer.run(
      async (_, delivery) => {
        if (attempts.push(delivery.attempt) > 1) return
        const now = vi.spyOn(performance, 'now').mockReturnValue(performance.now() + 15_000)
        const aborted = once(delivery.signal, 'abort')
        now.mockRestore()
        pool.intercept = (_text, run) => aborted.then(run)
        clock.advance(10_000)
        delivery.extend()
        clock.advance(5000)
        await aborted
      },
      { onError: () => undefined },
    )
    await buried
    await consumer.close()
    await running
    expect(attempts).toEqual([1])
  })

  test('cost a waiting worker no write for the events that its query leaves out', async () => {
    const log = await database.open()
    const pool = faultyPool(database.pool)
    const options = { schema: log.schema, pollIntervalMs: 1, holdScheduled: true }
    const waiting = await database.open(options, pool)
    const count = (part: string): number =>
      pool.statements.filter((text) => text.includes(part)).length
    const mail = ask(waiting.consumer('jobs', 'mailer', { match: { types: ['Mail'] } }))
    for (let round = 0; round < 8; round++) {
      const before = count('wakes_of')
      await log.append('jobs', { type: 'Other' })
      await vi.waitUntil(() => count('wakes_of') > before, { interval: 1, ...patiently })
    }
    // It has joined and asked once. On a slow machine, it may also have shown that it lives.
    expect(count('call ')).toBeLessThanOrEqual(4)
    await log.append('jobs', { type: 'Mail' })
    expect((await mail).event.sequence).toBe(9)
  })
})
