import type { Delivery } from '@goethe/core/internal/api'
import { workerReturnMs } from '@goethe/core/internal/basics'
import { manualClock } from '@goethe/core/testing'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { faultyPool, lostConnection } from '../../tests-support/faulty-pool.js'
import { hasPostgres } from '../../tests-support/postgres-server.js'
import { checkQueues } from '../../tests-support/queue-invariants.js'
import { useDatabase } from '../../tests-support/test-database.js'
import { ask, nextOf, numbers, patiently, refusal, untilIdle } from '../../tests-support/workers.js'
import { askAgainMs, slotOfferMs } from '../limits.js'

const one = { name: 'api', concurrency: 1 }

describe.skipIf(!hasPostgres)('a limit that processes share', () => {
  const database = useDatabase(['autovacuum=off'])
  checkQueues(database)
  const valueOf = async (query: string): Promise<number> =>
    (await database.pool.query(`select (${query})::int as value`)).rows[0].value

  /** Waits until the log knows of so many requests for which it has no slot or no event. */
  const untilWanted = (schema: string, count: number): Promise<void> =>
    expect
      .poll(() => valueOf(`select sum(wanted) from ${schema}.limit_workers`), patiently)
      .toBe(count)

  /** Two logs with their own clocks. The statements of the second one can fail. */
  async function twoProcesses() {
    const clock = manualClock()
    const log = await database.open({ clock })
    const { schema } = log
    const pool = faultyPool(database.pool)
    const otherClock = manualClock()
    const other = await database.open({ schema, clock: otherClock }, pool)
    await log.append('paid', numbers(5))
    await log.append('free', numbers(5))
    return { log, clock, schema, other, otherClock, pool }
  }

  test('holds while three consumers race, make dead letters and meet a redaction, without a deadlock', async () => {
    const log = await database.open()
    const limit = { name: 'api', concurrency: 2 }
    const failures: unknown[] = []
    let [running, most] = [0, 0]
    const work = async (topic: string): Promise<void> => {
      const pool = faultyPool(database.pool)
      const own = await database.open({ schema: log.schema }, pool)
      // The log would repeat the victim of a deadlock without a word.
      pool.intercept = (_text, run) =>
        run().catch((error: unknown) => {
          failures.push(error)
          throw error
        })
      await own.append(topic, numbers(30))
      const consumer = own.consumer(topic, 'worker', { limit, maxAttempts: 1, deadLetter: 'dead' })
      const handle = async ({ sequence }: { sequence: number }): Promise<void> => {
        most = Math.max(most, ++running)
        await own.append('people', { tags: ['ada'] })
        if (sequence === 9)
          await own.redact('people', { match: { tags: ['ada'] }, reason: 'asked', keepTags: [] })
        running--
        if (sequence % 3 === 0) throw new Error('failed')
      }
      await untilIdle(consumer, consumer.run(handle, { concurrency: 3, onError: () => undefined }))
    }
    await Promise.all(['a', 'b', 'c'].map(work))
    expect(most).toBeLessThanOrEqual(2)
    expect(failures).toEqual([])
    expect(await log.read('dead').toArray()).toHaveLength(30)
  })

  test('makes a call wait for the call of another consumer', async () => {
    const { log, schema } = await twoProcesses()
    await (await nextOf(log.consumer('paid', 'worker', { limit: one }))).ack()
    const client = await database.newPool().connect()
    await client.query(`begin; select ${schema}.lock_limit('{"limit": {"name": "api"}}')`)
    const next = nextOf(log.consumer('free', 'worker', { limit: one }))
    const waiters = () => valueOf('select count(*) from pg_locks where not granted')
    await expect
      .poll(waiters, patiently)
      .toBe(1)
      .finally(() => client.release(true))
    await next
  })

  test('gets the slot of a dead process back when its lease runs out', async () => {
    const { log, clock, schema, other, pool } = await twoProcesses()
    await nextOf(other.consumer('paid', 'worker', { limit: one }))
    pool.intercept = refusal
    await other.close()
    clock.advance(29_999)
    const next = nextOf(log.consumer('free', 'worker', { limit: one }))
    await untilWanted(schema, 1)
    clock.advance(1)
    expect((await next).event.topic).toBe('free')
  })

  test('keeps a slot for a dead process with a higher priority only for a short time', async () => {
    const { log, clock, schema, other, pool } = await twoProcesses()
    const free = log.consumer('free', 'worker', { limit: one })
    const held = await nextOf(free)
    void ask(other.consumer('paid', 'worker', { limit: one, priority: 1 }))
    await untilWanted(schema, 1)
    pool.intercept = refusal
    await other.close()
    await database.pool.query(`update ${schema}.instances set lives_until = 'infinity'`)
    await held.ack()
    const next = nextOf(free)
    await untilWanted(schema, 2)
    clock.advance(slotOfferMs)
    expect((await next).event.sequence).toBe(2)
    const missed = `select count(*) from ${schema}.limit_workers where offer_until = ${clock.now()}`
    expect(await valueOf(missed)).toBe(1)
  })

  test("keeps a freed slot for a higher priority by the log's clock, even if that is set back", async () => {
    const { log, clock, schema } = await twoProcesses()
    await (await nextOf(log.consumer('paid', 'worker', { limit: one, priority: 1 }))).ack()
    clock.advance(askAgainMs - 1)
    const next = nextOf(log.consumer('free', 'worker', { limit: one }))
    await untilWanted(schema, 1)
    clock.set(clock.now() - 3_600_000_000_000n)
    const offsetSeconds = () => valueOf(`select clock_offset / 1e9 from ${schema}.limits`)
    await expect.poll(offsetSeconds, patiently).toBe(3600)
    await untilWanted(schema, 1)
    clock.advance(1)
    expect((await next).event.topic).toBe('free')
  })

  test('counts a start once if its answer is lost, and remembers it after a crash of the database', async () => {
    const { log, clock, schema, other, pool } = await twoProcesses()
    const limit = { name: 'api', count: 3, perMs: 60_000 }
    let calls = 0
    pool.intercept = async (text, run) => {
      const result = await run()
      if (text.startsWith('call') && calls++ % 2 === 0) throw lostConnection()
      return result
    }
    const paid = other.consumer('paid', 'worker', { limit })
    for (let jobs = 0; jobs < 3; jobs++) await (await nextOf(paid)).ack()
    await other.close()
    await database.server.stop('crash')
    await database.server.resume()
    clock.advance(59_999)
    const next = nextOf(log.consumer('free', 'worker', { limit }))
    await untilWanted(schema, 1)
    clock.advance(1)
    await next
    expect(await valueOf(`select count(*) from ${schema}.limit_starts`)).toBe(1)
  })

  test('keeps the starts of a long rate while only a worker with a short one runs', async () => {
    const { log, clock, schema } = await twoProcesses()
    const hourly = { limit: { name: 'api', count: 1, perMs: 3_600_000 } }
    const burst = { limit: { name: 'api', count: 100, perMs: 200 } }
    for (const options of [hourly, burst, burst]) {
      await using worker = log.consumer('paid', 'worker', options)
      await (await nextOf(worker)).ack()
      clock.advance(1000)
    }
    await database.pool.query(`update ${schema}.log set tidied_at = '-infinity'`)
    await log.appendDue()
    expect(await valueOf(`select count(*) from ${schema}.limit_starts`)).toBe(2)
    void ask(log.consumer('free', 'worker', hourly))
    await untilWanted(schema, 1)
    expect((await log.describeConsumer('free', 'worker')).running).toEqual([])
  })

  test('does not give a repeated call the slot that another consumer has got since', async () => {
    const { log, clock, schema, other, otherClock, pool } = await twoProcesses()
    const paid = other.consumer('paid', 'worker', { limit: one })
    await (await nextOf(paid)).ack()
    const taken = new Promise<Delivery>((resolve) => {
      pool.intercept = async (text, run) => {
        if (!text.startsWith('call')) return run()
        pool.intercept = (_text, again) => again()
        await run()
        for (const each of [clock, otherClock]) each.advance(30_000)
        resolve(await nextOf(log.consumer('free', 'worker', { limit: one })))
        // After this error, the worker repeats its call with the new time.
        throw Object.assign(new Error('No space left'), { code: '53100', severity: 'ERROR' })
      }
    })
    const next = ask(paid)
    const held = await taken
    await untilWanted(schema, 1)
    await held.ack()
    expect((await next).event.sequence).toBe(2)
  })

  describe('and a job whose lease has run out', () => {
    const two = { ...one, concurrency: 2 }
    const onWarning = (): void => undefined

    /** The worker of 'paid' has one job, and has been silent for longer than its lease. */
    async function afterSilence(limit = one) {
      const clock = manualClock()
      const pool = faultyPool(database.pool)
      const log = await database.open({ clock }, pool)
      const { schema } = log
      for (const topic of ['paid', 'free']) await log.append(topic, numbers(2))
      const held = await nextOf(log.consumer('paid', 'worker', { limit, onWarning }))
      await database.pool.query(`
        update ${schema}.deliveries set due_at = ${clock.now()} where lease is not null;
        update ${schema}.instances set lives_until = now();
        delete from ${schema}.floors`)
      const restart = () => database.pool.query(`update ${schema}.cursors set server_start = now()`)
      const runningIn = async (topic: string): Promise<number> =>
        (await log.describeConsumer(topic, 'worker')).running.length
      const running = () => Promise.all(['paid', 'free'].map(runningIn))
      /** Resolves when the log has answered a request of 'free', with or without an event. */
      const askFree = async (own = one): Promise<{ next: Promise<Delivery> }> => {
        const next = ask(log.consumer('free', 'worker', { limit: own, onWarning }))
        const callers = () =>
          valueOf(`select count(*) from ${schema}.limit_workers where cursor in
          (select number from ${schema}.cursors where topics = 'free')`)
        await expect.poll(callers, patiently).toBe(1)
        return { next }
      }
      return { log, clock, schema, pool, held, restart, running, askFree }
    }

    test('keeps the slot and the stricter definition after a restart, until the worker has had time to return', async () => {
      const { clock, schema, restart, running, askFree } = await afterSilence()
      await restart()
      await database.pool.query(`select ${schema}.tidy_limits(${clock.now()})`)
      const { next } = await askFree(two)
      expect(await running()).toEqual([1, 0])
      clock.advance(workerReturnMs)
      await next
      expect(await running()).toEqual([0, 1])
    })

    test('keeps them while the cursor of that job is locked', async () => {
      const { schema, held, restart, running, askFree } = await afterSilence()
      await restart()
      const client = await database.newPool().connect()
      await client.query(`begin; select from ${schema}.cursors for no key update`)
      const { next } = await askFree(two).finally(() => client.release(true))
      expect((await running())[1]).toBe(0)
      await held.ack()
      await next
    })

    test('keeps the slot if the worker of another consumer has been cut off too', async () => {
      const { log, pool, running, askFree } = await afterSilence()
      log.on('error', () => undefined)
      const realNow = performance.now.bind(performance)
      let calls = 0
      pool.intercept = async (text, run) => {
        // The first call joins the consumer.
        if (!text.startsWith('call') || calls++ === 0) return run()
        pool.intercept = (_text, again) => again()
        const now = vi.spyOn(performance, 'now').mockImplementation(() => realNow() + 600_000)
        onTestFinished(() => now.mockRestore())
        throw lostConnection()
      }
      await askFree()
      expect(await running()).toEqual([1, 0])
    })

    test.each([
      ['refuses its extension once another job has its slot', one, 0],
      ['extends it if the other job has got another slot', two, 1],
    ])('%s', async (_, limit, kept) => {
      const { schema, held, running, askFree } = await afterSilence(limit)
      await askFree(limit)
      const calls = () => valueOf(`select sum(last_call) from ${schema}.instances`)
      const before = await calls()
      held.extend()
      await expect.poll(calls, patiently).toBeGreaterThan(before)
      expect(await running()).toEqual([kept, 1])
    })

    test.each([
      ['has no job', 0, one],
      ['asks for two jobs and finds one', 1, two],
    ])('extends it beside a consumer that %s', async (_, jobs, limit) => {
      const { log, schema, held, running } = await afterSilence(limit)
      if (jobs > 0) await log.append('few', numbers(jobs))
      const other = log.consumer('few', 'worker', { limit, onWarning })
      const finish = Promise.withResolvers<void>()
      other.run(() => finish.promise, { concurrency: 2 }).catch(() => undefined)
      const callers = () => valueOf(`select count(*) from ${schema}.limit_workers`)
      await expect.poll(callers, patiently).toBe(2)
      held.extend()
      await expect.poll(running, patiently).toEqual([1, 0])
      expect((await log.describeConsumer('few', 'worker')).running).toHaveLength(jobs)
      finish.resolve()
      await other.close()
    })

    test('does not revive it after a restart once another job has its slot, but takes its ack', async () => {
      const { log, schema, held, restart, running, askFree } = await afterSilence()
      await askFree()
      await restart()
      void ask(log.consumer('paid', 'worker', { limit: one }))
      await untilWanted(schema, 1)
      expect(await running()).toEqual([0, 1])
      await held.ack()
    })
  })

  test('gives no start to a worker that finishes its jobs before it closes', async () => {
    const { log, clock, schema } = await twoProcesses()
    const limit = { name: 'api', count: 1, perMs: 1000 }
    const closing = log.consumer('paid', 'worker', { limit, priority: 1 })
    const { promise: job, resolve: finish } = Promise.withResolvers<void>()
    const running = closing.run(() => job, { concurrency: 3 })
    await untilWanted(schema, 2)
    await closing.close()
    await untilWanted(schema, 0)
    clock.advance(1000)
    expect((await nextOf(log.consumer('free', 'worker', { limit }))).event.sequence).toBe(1)
    finish()
    await running
  })

  test("reads few rows for a call, however long a rival's backlog and the window of starts are", async () => {
    const { log, schema } = await twoProcesses()
    await log.append('paid', numbers(3000))
    const client = await database.pool.connect()
    onTestFinished(() => client.release(true))
    const call = async (operation: string, topics: string, more: object): Promise<any> => {
      const priority = Number(topics === 'paid')
      const limit = { ...one, count: 1e5, perMs: 1e6, priority, offerMs: 1e6, askAgainMs: 0 }
      const bounds = { silenceMs: 1e6, timeoutMs: 1e6, bytesMax: 1e6, stepsMax: 1000 }
      const request = {
        topics,
        consumer: 'worker',
        instance: topics,
        limit,
        now: 1e6,
        ...bounds,
        ...more,
      }
      return (await client.query(`select ${schema}.${operation}($1) as answer`, [request])).rows[0]
        .answer
    }
    const consume = async (topics: string, wanted: number): Promise<object> => {
      const { team } = await call('join_consumer', topics, { from: { id: 0 } })
      return call('consume', topics, {
        team,
        call: 1,
        lease: topics,
        wanted,
        ahead: 0,
        settlements: [],
      })
    }
    await consume('paid', 0)
    // The rival has 1,000 ready events, 1,000 delayed ones, and as many that it has not read.
    await call('catch_up', 'paid', { stepsMax: 2000 })
    await client.query(`
      update ${schema}.deliveries set due_at = 1e18 where sequence <= 1000;
      update ${schema}.limit_workers set wanted = 1;
      update ${schema}.limits set starts = 1000;
      insert into ${schema}.limit_starts select 'api', n, n from generate_series(0, 999) n`)
    await client.query(`vacuum (index_cleanup on) ${schema}.deliveries`)
    const sum = `select sum(pg_stat_get_xact_tuples_returned(oid))::int from pg_class where relnamespace = $1::regnamespace`
    await client.query('begin')
    const before = (await client.query(sum, [schema])).rows[0].sum
    expect(await consume('free', 1)).toMatchObject({ isHeldBack: true, leases: [] })
    expect((await client.query(sum, [schema])).rows[0].sum - before).toBeLessThan(200)
  })

  test('leaves no rows once its workers have gone and its window has passed', async () => {
    const { log, clock, schema } = await twoProcesses()
    const worker = log.consumer('paid', 'worker', { limit: { name: 'api', count: 3, perMs: 1000 } })
    await (await nextOf(worker)).ack()
    await worker.close()
    const rowsAfterTidying = async (): Promise<number[]> => {
      await database.pool.query(`update ${schema}.log set tidied_at = '-infinity'`)
      await log.appendDue()
      const tables = ['limits', 'limit_starts', 'limit_workers']
      return Promise.all(tables.map((table) => valueOf(`select count(*) from ${schema}.${table}`)))
    }
    clock.advance(999)
    expect(await rowsAfterTidying()).toEqual([1, 1, 1])
    clock.advance(1)
    expect(await rowsAfterTidying()).toEqual([0, 0, 0])
  })
})
