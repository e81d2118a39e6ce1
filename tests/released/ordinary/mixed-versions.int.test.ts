/** Today's clients call a server of the last release, and its clients call today's server. */
import type { BasicLogApi } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { MemoryLevel } from 'memory-level'
import { afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { hasLastRelease } from '../../../scripts/programs/released-engine.ts'
import { Logs } from './logs.js'
import { type Goethe, loadLastRelease, today } from './versions.js'

const cases = [
  { way: 'grpc', newer: 'client' },
  { way: 'http', newer: 'client' },
  { way: 'grpc', newer: 'server' },
  { way: 'http', newer: 'server' },
] as const

const match = { tags: ['large'] }

describe.skipIf(!hasLastRelease()).each(cases)('a newer $newer over $way', ({ way, newer }) => {
  let release: Goethe
  /** The version of the client. */
  let goethe: Goethe
  let logs: Logs
  let log: BasicLogApi

  beforeAll(async () => void (release = await loadLastRelease()))
  beforeEach(async () => {
    goethe = newer === 'client' ? today : release
    const { EventLog, serve } = newer === 'server' ? today : release
    logs = new Logs({ ...goethe, EventLog, serve }, way)
    log = await logs.open(new MemoryLevel())
    await log.append('orders', ['1', { payload: '2', ...match }, '3'], { idempotencyKey: 'first' })
  })
  afterEach(() => logs[Symbol.asyncDispose]())

  test('checks the conditions of appends and deletions', async () => {
    const conflict = { code: 'GOETHE_CONFLICT' }
    const unless = { in: ['orders', 'bills'], match }
    await expect(log.append('bills', '4', { unless })).rejects.toMatchObject(conflict)
    await expect(log.append('bills', '4', { expect: 'exists' })).rejects.toMatchObject(conflict)
    const { lastId } = await log.append('orders', '4', { expect: 'exists' })
    await expect(log.deleteTopic('orders', { lastId: lastId - 1n })).rejects.toMatchObject(conflict)
    await log.deleteTopic('orders', { lastId })
    await log.waitForErasure()
    expect(await log.topics()).toEqual([])
  })

  test('applies the options of reads and lists', async () => {
    const found = await log.read(['orders', 'bills'], { match }).toArray()
    expect(found.map((event) => event.text())).toEqual(['2'])
    expect(await log.topics({ trimmedAfter: 0n })).toEqual([])
    const buckets = await log.histogram('orders', { since: found[0]!.id, interval: '1d' })
    expect(buckets).toMatchObject([{ count: 2 }])
    const { point } = await log.history()
    expect(await log.history({ of: 'orders', includes: point })).toMatchObject({ includes: true })
  })

  test('lists and exports dead letters as it does with a server of its own release', async () => {
    const letters = 'orders/dead-letters'
    for await (const { nack } of log.consumer('orders', 'mailer')) {
      await nack({ permanent: true })
      break
    }
    expect(await log.topics()).toEqual(newer === 'client' ? ['orders'] : ['orders', letters])
    if (newer === 'client') expect(await log.topics({ deadLetters: true })).toContain(letters)
    const exported = await log.read('*', { deadLetters: true }).toArray()
    expect(exported.map(({ topic }) => topic)).toContain(letters)
  })

  test('expires the dead letters under a prefix', async () => {
    for await (const { nack } of log.consumer('orders', 'mailer', { hold: false })) {
      await nack({ permanent: true })
      break
    }
    const { last } = await log.describe('orders/dead-letters')
    const clock = manualClock(new Date(last.time.getTime() + 1000))
    await goethe.expireTopics(log, 'order', { ageMs: 1, clock })
    expect(await log.describe('orders/dead-letters')).toMatchObject({ count: 0 })
  })

  test('moves a cursor with a query', async () => {
    const cursor = log.cursor('orders', 'reader', { match })
    expect(await cursor.lag()).toBe(1)
    const [event] = await cursor.read({ limit: 1 }).toArray()
    await cursor.commit(event!)
    expect(await log.cursors()).toMatchObject([{ consumer: 'reader', sequence: 2, waiting: 0 }])
  })

  test('retries the jobs of a worker that wants no dead letters', async () => {
    const worker = log.consumer('orders', 'relay', {
      match,
      retryDelayMs: 0,
      maxAttempts: Infinity,
    })
    const attempts: number[] = []
    for await (const delivery of worker) {
      if (attempts.push(delivery.attempt) === 3) break
      await delivery.nack()
    }
    expect(attempts).toEqual([1, 2, 3])
  })

  test('runs a worker with limits, a postponement and a dead letter', async () => {
    const worker = log.consumer('orders', 'shipper', {
      limit: { name: 'shipping', concurrency: 1 },
      maxAttempts: 5,
      deadLetter: 'failed',
      lastAttemptAlone: true,
    })
    const handled: string[] = []
    const running = worker.run(
      async (event, delivery) => {
        if (handled.push(`${event.text()}, attempt ${delivery.attempt}`) === 1)
          await delivery.postpone({ delayMs: 0 })
        if (event.text() === '2') throw new goethe.PermanentError('It is too large')
      },
      { onError: () => undefined },
    )
    await worker.idle()
    await worker.close()
    await running
    expect(handled.toSorted()).toEqual(['1', '1', '2', '3'].map((text) => `${text}, attempt 1`))
    expect(await log.describe('failed')).toMatchObject({ count: 1 })
    expect(await log.retryNow('orders', 'shipper')).toMatchObject({ count: 0 })
    expect(await log.describeConsumer('orders', 'shipper', { backlog: true })).toMatchObject({
      running: [],
      backlog: { waiting: [] },
    })
  })
})
