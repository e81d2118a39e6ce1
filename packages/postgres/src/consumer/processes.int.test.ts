import { once } from 'node:events'
import type { Delivery } from '@goethe/core/internal/api'
import { manualClock } from '@goethe/core/testing'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { anyMatch } from '../../../core/src/contract/consumer/open-workers.js'
import { faultyPool, lostConnection } from '../../tests-support/faulty-pool.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { ignoreIfLate, untilInTime } from '../../tests-support/short-deadlines.js'
import { checkQueues } from '../../tests-support/queue-invariants.js'
import { useDatabase } from '../../tests-support/test-database.js'
import { nextOf, numbers, patiently, refusal, untilIdle } from '../../tests-support/workers.js'
import { openPostgresLog } from '../index.js'
import { dueLookMsMax, instanceCallMs } from '../limits.js'

const dead = { maxAttempts: 2, deadLetter: 'dead' }

describe.skipIf(!hasPostgres)('a consumer in PostgreSQL', () => {
  const database = useDatabase()
  checkQueues(database)
  const count = async (schema: string, where: string): Promise<number> =>
    (await database.pool.query(`select count(*)::int from ${schema}.deliveries where ${where}`))
      .rows[0].count

  test('fences a silent worker whose cursor stays after another one has inherited from it', async () => {
    const log = await database.open()
    await log.append('mails', ['first', 'second'])
    const held = await nextOf(log.consumer(['mails', 'texts'], 'mailer', { maxInFlight: 1 }))
    await database.pool.query(`update ${log.schema}.instances set lives_until = now()`)
    const heir = log.consumer('mails', 'mailer', { inheritProgress: true, ...anyMatch })
    expect((await nextOf(heir)).event.text()).toBe('first')
    await expect(held.ack()).rejects.toMatchObject({ code: 'GOETHE_FENCED' })
  })

  test('keeps its order in three processes, also for events in two lanes', async () => {
    const log = await database.open()
    const events = numbers(600).map((payload, index) => ({
      payload,
      tags: [`account:${index % 20}`, ...(index % 7 === 0 ? [`account:${(index + 3) % 20}`] : [])],
    }))
    await log.append('transfers', events)
    const handled = new Map<string, string[]>()
    const running = new Set<string>()
    const overlaps: string[] = []
    const work = async (): Promise<void> => {
      const own = await database.open({ schema: log.schema })
      const consumer = own.consumer('transfers', 'books', { orderBy: 'account', retryDelayMs: 0 })
      const handle = async ({ event, attempt }: Delivery): Promise<void> => {
        if (event.sequence % 31 === 0 && attempt < 3) throw new Error('not yet')
        overlaps.push(...event.tags.filter((tag) => running.has(tag)))
        for (const tag of event.tags) running.add(tag)
        await own.topics()
        for (const tag of event.tags) {
          running.delete(tag)
          handled.set(tag, [...(handled.get(tag) ?? []), event.text()])
        }
      }
      const options = { concurrency: 4, onError: () => undefined }
      await untilIdle(
        consumer,
        consumer.run((_, delivery) => handle(delivery), options),
      )
    }
    await Promise.all([work(), work(), work()])
    expect([overlaps, handled.size]).toEqual([[], 20])
    for (const [tag, texts] of handled)
      expect(texts).toEqual(
        events.filter(({ tags }) => tags.includes(tag)).map((one) => one.payload),
      )
    const { rows } = await database.pool.query(`table ${log.schema}.lanes`)
    expect([rows, await count(log.schema, 'true')]).toEqual([[], 0])
  })

  test('repeats no attempt and no dead letter after lost answers', async () => {
    const pool = faultyPool(database.pool)
    await using log = await openPostgresLog(pool, { schema: database.newSchema() })
    await log.append('jobs', numbers(30))
    let calls = 0
    pool.intercept = async (text, run) => {
      const result = await run()
      if (text.startsWith('call') && calls++ % 2 === 0) throw lostConnection()
      return result
    }
    const seen: string[] = []
    const errors: unknown[] = []
    const consumer = log.consumer('jobs', 'worker', dead)
    const running = consumer.run(
      async (event, { attempt, nack }) => {
        seen.push(`${event.text()} ${attempt}`)
        if (event.sequence === 20) await nack({ error: 'a NUL \0 and half a pair \ud800' })
      },
      { onError: (error) => void errors.push(error) },
    )
    await untilIdle(consumer, running)
    expect(errors).toEqual([])
    expect(seen.sort()).toEqual([...numbers(30).map((text) => `${text} 1`), '19 2'].sort())
    const letters = await log.read('dead').toArray()
    expect(letters.map(({ metadata }) => metadata!.deadLetter)).toMatchObject([
      { sequence: 20, attempts: 2, error: 'a NUL \0 and half a pair \ud800' },
    ])
  })

  test('loses no attempt of the events that a crashed process had leased ahead', async () => {
    const clock = manualClock()
    const log = await database.open({ clock })
    const { schema } = log
    await log.append('jobs', numbers(200))
    const pool = faultyPool(database.pool)
    // The program seems to take no time, however slow the machine is.
    const now = vi.spyOn(performance, 'now').mockReturnValue(0)
    await using crashing = await openPostgresLog(pool, { schema, clock, holdScheduled: true })
    const first = crashing.consumer('jobs', 'worker', dead)
    for (let taken = 0; taken < 8; taken++) await (await nextOf(first)).ack()
    pool.intercept = async (_text, run) => {
      pool.intercept = refusal
      return run()
    }
    const last = await nextOf(first)
    now.mockRestore()
    await first.close()
    expect(await count(schema, 'lease is not null and attempts = 0')).toBeGreaterThan(5)

    clock.advance(30_000)
    const repeated: string[] = []
    const second = log.consumer('jobs', 'worker', dead)
    const running = second.run((event, { attempt }) => {
      if (attempt > 1) repeated.push(event.text())
    })
    await untilIdle(second, running)
    expect(repeated).toEqual([last.event.text()])
    expect(await log.cursor('jobs', 'worker').lag()).toBe(0)
  })

  test('gives other processes the events that its program does not reach', async () => {
    const log = await database.open()
    await log.append('jobs', numbers(40))
    const stalling = log.consumer('jobs', 'worker', { ackTimeoutMs: 3_600_000 })
    for (let taken = 0; taken < 20; taken++) await (await nextOf(stalling)).ack()
    const other = (await database.open({ schema: log.schema })).consumer('jobs', 'worker')
    const seen: string[] = []
    await untilIdle(
      other,
      other.run((event) => void seen.push(event.text())),
    )
    expect(seen.sort()).toEqual(numbers(40).slice(20))
  })

  test('waits without writing while another consumer works', async () => {
    const log = await database.open()
    const pool = faultyPool(database.pool)
    const holdScheduled = vi.fn<() => boolean>(() => true)
    const openedMs = performance.now()
    const options = { schema: log.schema, pollIntervalMs: 1, holdScheduled }
    await using idle = await openPostgresLog(pool, options)
    const writes = (): number => pool.statements.filter((text) => text.startsWith('call')).length
    const checks = (): number => pool.statements.filter((text) => text.includes('wakes_of')).length
    const startMs = performance.now()
    const mail = nextOf(idle.consumer('mails', 'mailer'))
    const busy = log.consumer('jobs', 'worker')
    for (let round = 0; round < 5; round++) {
      const before = checks()
      await log.append('jobs', 'job')
      await (await nextOf(busy)).ack()
      await vi.waitUntil(() => checks() > before, { interval: 1, ...patiently })
    }
    // It has joined and asked once. Besides, it shows at intervals that it lives.
    const signsOfLife = Math.ceil((performance.now() - startMs) / instanceCallMs)
    expect(writes()).toBeLessThanOrEqual(2 + signsOfLife)
    // A check for scheduled events is a write too, so only the timer may start one here.
    const timerTicks = Math.ceil((performance.now() - openedMs) / dueLookMsMax)
    expect(holdScheduled.mock.calls.length).toBeLessThanOrEqual(timerTicks)
    await log.append('mails', 'mail')
    expect((await mail).event.text()).toBe('mail')
  })

  test('gives up the query of a process that has stayed away for ten minutes', async () => {
    const clock = manualClock()
    const log = await database.open({ clock })
    const narrowed = vi.fn<(report: object) => void>()
    log.on('consumerNarrowed', narrowed)
    await log.append('jobs', [{ type: 'Old', payload: 'begun' }])
    const wide = (await database.open({ schema: log.schema, clock })).consumer('jobs', 'worker')
    await nextOf(wide)
    await log.append('jobs', [{ type: 'Old' }, { type: 'New' }])
    const narrow = log.consumer('jobs', 'worker', { match: { types: ['New'] }, ...dead })
    await (await nextOf(narrow)).ack()
    await wide.close()
    for (const [waitMs, lag] of [
      [599_999, 2],
      [1, 0],
    ] as const) {
      clock.advance(waitMs)
      await log.append('jobs', { type: 'New' })
      await (await nextOf(narrow)).ack()
      expect(await log.cursor('jobs', 'worker').lag()).toBe(lag)
    }
    expect((await log.read('dead').toArray()).map((event) => event.text())).toEqual(['begun'])
    expect(narrowed.mock.calls).toEqual([[{ topic: 'jobs', consumer: 'worker', after: 0n }]])
  })

  test('counts a postponed event as in flight, although it has no attempt', async () => {
    const log = await database.open()
    await log.append('jobs', 'busy')
    for await (const { postpone } of log.consumer('jobs', 'worker')) {
      await postpone({ delayMs: 3_600_000 })
      break
    }
    expect(await log.cursors()).toMatchObject([{ inFlight: 1, retrying: 1 }])
  })

  test('makes a dead letter of a postponed event that a narrower query leaves out', async () => {
    const clock = manualClock()
    const log = await database.open({ clock })
    await log.append('jobs', [{ type: 'Old' }, { type: 'New' }])
    const wide = log.consumer('jobs', 'worker')
    await (await nextOf(wide)).postpone({ delayMs: 1000 })
    await wide.close()
    clock.advance(1000)
    await nextOf(log.consumer('jobs', 'worker', { match: { types: ['New'] }, ...dead }))
    expect((await log.read('dead').toArray()).map(({ type }) => type)).toEqual(['Old'])
  })

  test('gives up the order of an earlier release after ten minutes, and keeps its leases', async () => {
    const clock = manualClock()
    const log = await database.open({ clock })
    await log.append('jobs', ['earlier', 'later'])
    const earlier = log.consumer('jobs', 'worker', { orderBy: 'topic' })
    await (await nextOf(earlier)).ack()
    const options = { orderBy: 'account', ackTimeoutMs: 3_600_000 }
    const later = log.consumer('jobs', 'worker', options)
    await (await nextOf(later)).ack()
    await earlier.close()
    await log.append(
      'jobs',
      ['a1', 'a2', 'b1'].map((payload) => ({ payload, tags: [`account:${payload[0]}`] })),
    )
    const held = await nextOf(later)
    // One more instance of the later release must not make the log forget the earlier one too soon.
    const next = nextOf(log.consumer('jobs', 'worker', options))
    await expect.poll(() => count(log.schema, 'blockers > 0')).toBe(2)

    clock.advance(600_000)
    held.extend()
    expect((await next).event.text()).toBe('b1')
    expect(await count(log.schema, 'blockers > 0')).toBe(1)
    await held.ack()
    expect((await nextOf(later)).event.text()).toBe('a2')
  })

  test('keeps what another process has redacted out of errors and dead letters', async () => {
    const log = await database.open()
    const secret = { tags: ['person:ada'], payload: 'secret', metadata: { name: 'secret' } }
    await log.append('jobs', [secret, secret])
    const consumer = log.consumer('jobs', 'worker', dead)
    const [buried, delayed] = [await nextOf(consumer), await nextOf(consumer)]
    const other = await database.open({ schema: log.schema })
    await other.redact('jobs', { match: { tags: ['person:ada'] }, reason: 'asked', keepTags: [] })
    await buried.nack({ permanent: true, error: new Error('secret') })
    await delayed.nack({ delayMs: 60_000, error: 'secret' })
    const letters = await log.read('dead').toArray()
    const description = await log.describeConsumer('jobs', 'worker')
    expect(letters.map((letter) => [letter.text(), letter.redacted?.reason])).toEqual([
      ['', 'asked'],
    ])
    expect(description.delayed).toHaveLength(1)
    expect(JSON.stringify([letters, description])).not.toMatch(/secret|ada"/)
  })

  test.each(['seek', 'delete'] as const)(
    'aborts a signal after a %s in another process',
    async (change) => {
      const log = await database.open({ clock: manualClock() })
      await log.append('jobs', 'job')
      const { signal } = await nextOf(log.consumer('jobs', 'worker'))
      const aborted = once(signal, 'abort')
      await (await database.open({ schema: log.schema })).cursor('jobs', 'worker')[change]('end')
      await aborted
      expect(signal.reason.code).toBe(
        change === 'seek' ? 'GOETHE_DELIVERY_EXPIRED' : 'GOETHE_FENCED',
      )
    },
  )

  test('aborts a signal if no extension reaches the database in time, and refuses the ack of the stopped job', async () => {
    const clock = manualClock()
    const pool = faultyPool(database.pool)
    const log = await database.open({ clock }, pool)
    await log.append('jobs', 'job')
    const { signal, extend, ack } = await nextOf(
      log.consumer('jobs', 'worker', { ackTimeoutMs: 90 }),
    )
    const aborted = once(signal, 'abort')
    pool.intercept = (_text, run) => aborted.then(run)
    clock.advance(60)
    extend()
    clock.advance(30)
    await aborted
    expect(signal.reason.message).toMatch(/no extension .* within 90 ms/)
    await expect(ack()).rejects.toBe(signal.reason)
    expect((await nextOf(log.consumer('jobs', 'worker'))).attempt).toBe(2)
  })

  test('gives back the events that it has leased ahead when another process pauses it', async () => {
    const log = await database.open({ clock: manualClock() })
    const other = await database.open({ schema: log.schema })
    await log.append('jobs', numbers(200))
    const consumer = log.consumer('jobs', 'worker')
    // The program seems to take no time, however slow the machine is.
    const now = vi.spyOn(performance, 'now').mockReturnValue(0)
    for (let taken = 0; taken < 8; taken++) await (await nextOf(consumer)).ack()
    const running = await nextOf(consumer)
    now.mockRestore()
    expect((await log.describeConsumer('jobs', 'worker')).running).toMatchObject([{ sequence: 9 }])
    await other.pauseConsumer('jobs', 'worker')
    await running.ack()
    const next = nextOf(consumer)
    await expect.poll(() => count(log.schema, 'lease is not null'), patiently).toBe(0)
    await other.resumeConsumer('jobs', 'worker')
    expect(await next).toMatchObject({ event: { sequence: 10 }, attempt: 1 })
  })

  test('takes no finished job back when it returns from an outage of a pooler', async () => {
    const clock = manualClock()
    const pool = faultyPool(database.pool)
    const log = await database.open({ clock }, pool)
    const other = await database.open({ clock, schema: log.schema })
    log.on('error', () => undefined)
    await log.append('jobs', ['held', 'new'])
    const options = { maxAttempts: 1, deadLetter: 'dead' }
    await nextOf(other.consumer('jobs', 'worker', { ...options, ackTimeoutMs: 3_600_000 }))
    const consumer = log.consumer('jobs', 'worker', options)
    const own = await nextOf(consumer)
    await other.append('jobs', 'next')

    const realNow = performance.now.bind(performance)
    pool.intercept = async (text, run) => {
      if (!text.startsWith('call')) return run()
      pool.intercept = (_text, next) => next()
      await database.pool.query(`update ${log.schema}.deliveries set due_at = 0`)
      const now = vi.spyOn(performance, 'now').mockImplementation(() => realNow() + 600_000)
      onTestFinished(() => now.mockRestore())
      throw lostConnection()
    }
    expect((await nextOf(consumer)).event.text()).toBe('next')
    await own.ack()
    expect(await other.read('dead').toArray()).toEqual([])
  })

  test('goes on after an outage, and keeps the leases that it could not extend', async () => {
    const clock = manualClock()
    const other = await database.open({ clock })
    const options = { schema: other.schema, clock: manualClock(), deadlineMs: 1000 }
    const log = await untilInTime(() => database.open(options))
    const lag = (): Promise<number> => other.cursor('jobs', 'worker').lag()
    await other.append('jobs', ['held', 'unanswered'])
    const consumer = log.consumer('jobs', 'worker')
    const [held, unanswered] = [await nextOf(consumer), await nextOf(consumer)]
    const next = nextOf(consumer)
    await database.server.stop('crash')
    await expect(unanswered.ack()).rejects.toMatchObject({
      code: expect.stringMatching(/UNAVAILABLE|OUTCOME_UNKNOWN/),
    })
    await database.server.resume()
    await other.append('jobs', 'next')
    await (await next).ack().catch(ignoreIfLate)
    await held.ack().catch(ignoreIfLate)
    await expect.poll(lag).toBe(0)

    await other.append('jobs', ['kept', 'new'])
    const kept = await nextOf(consumer)
    await database.server.stop()
    clock.advance(60_000)
    await database.server.resume()
    expect((await nextOf(other.consumer('jobs', 'worker'))).event.text()).toBe('new')
    await kept.ack().catch(ignoreIfLate)
    await expect.poll(lag).toBe(1)
  })
})
