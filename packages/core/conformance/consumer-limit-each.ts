/** The option `limitEach`: a concurrency and a rate for each value. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { Delivery } from '../src/contract/api/consumer-api.js'
import { assert, assertEqual } from './assert.js'
import { type HeldJob, HeldJobs } from './held-jobs.js'
import type { Suite } from './suite.js'
import { iterate, nextOf, range } from './support.js'

const one = { by: 'tenant', concurrency: 1 }
const two = { by: 'tenant', concurrency: 2 }
const rate = { by: 'tenant', count: 2, perMs: 4000 }
const onWarning = (): void => undefined

export function consumerLimitEachTests(suite: Suite): void {
  suite.group('consumer: limitEach of concurrency', () => concurrencyTests(suite))
  suite.group('consumer: limitEach of rate', () => rateTests(suite))
  suite.group('consumer: limitEach and turns', () => turnTests(suite))
  suite.group('consumer: limitEach with orderBy', () => orderTests(suite))
  suite.group('consumer: limitEach in a rolling update', () => updateTests(suite))
}

/** The first letter of each text is its tenant. */
function append(log: EventLogApi, texts: string, topic = 'jobs'): Promise<unknown> {
  const events = texts.split(' ').map((payload) => ({ payload, tags: [`tenant:${payload[0]}`] }))
  return log.append(topic, events)
}

/** Waits for exactly these jobs, in any order. Returns them in the order of `texts`. */
async function only(jobs: HeldJobs, texts: string): Promise<HeldJob[]> {
  const expected = texts.split(' ')
  const started = await jobs.take(expected.length)
  assertEqual(started.map(({ text }) => text).sort(), expected.toSorted())
  await jobs.assertNone()
  return expected.map((text) => started.find((job) => job.text === text)!)
}

async function endAll(started: readonly HeldJob[]): Promise<void> {
  for (const job of started) await job.end()
}

function concurrencyTests({ test }: Suite): void {
  test('each value has its own places, across all workers', async ({ log }) => {
    await append(log, 'a1 a2 a3 a4 b1 b2 b3 c1')
    const jobs = new HeldJobs(log)
    for (const concurrency of [4, 4]) jobs.start('jobs', { limitEach: two }, concurrency)
    const [a1, , b1] = await only(jobs, 'a1 a2 b1 b2 c1')
    await a1!.end()
    await only(jobs, 'a3')
    await b1!.end()
    await only(jobs, 'b3')
  })

  test('events without the tag share a value, and only the first tag counts', async ({ log }) => {
    await log.append('jobs', [
      'bare',
      { payload: 'other', tags: ['tenants:1'] },
      { payload: 'both', tags: ['x', 'tenant:b', 'tenant:a'] },
    ])
    await append(log, 'a1 b1')
    const jobs = new HeldJobs(log)
    jobs.start('jobs', { limitEach: one }, 8)
    await endAll(await only(jobs, 'bare both a1'))
    await only(jobs, 'other b1')
  })

  test("'topic' gives each topic its own places", async ({ log }) => {
    await append(log, 'a1 b1', 'jobs-1')
    await append(log, 'a2 b2', 'jobs-2')
    const jobs = new HeldJobs(log)
    jobs.start({ prefix: 'jobs-' }, { limitEach: { ...one, by: 'topic' } }, 8)
    await only(jobs, 'a1 a2')
  })

  const endings: Record<string, (delivery: Delivery) => Promise<void>> = {
    'waits for a retry': ({ nack }) => nack({ delayMs: 60_000 }),
    'is postponed': ({ postpone }) => postpone({ delayMs: 60_000 }),
    'is a dead letter': ({ nack }) => nack({ permanent: true }),
  }
  for (const [state, settle] of Object.entries(endings)) {
    test(`a job that ${state} uses no place, and holds nobody back`, async ({ log }) => {
      await append(log, 'a1 a2')
      const jobs = new HeldJobs(log)
      jobs.start('jobs', { limitEach: one, maxAttempts: 3, deadLetter: 'dead' }, 4)
      await (await only(jobs, 'a1'))[0]!.end(settle)
      await only(jobs, 'a2')
    })
  }

  test('a due retry and a replay wait for a place of their value', async ({ log }) => {
    await append(log, 'a1 a2')
    const jobs = new HeldJobs(log)
    jobs.start('jobs', { limitEach: one, maxAttempts: 3, deadLetter: 'dead' }, 4)
    await (await jobs.next()).end(endings['is a dead letter'])
    const [a2] = await only(jobs, 'a2')
    await log.replayDeadLetters('dead')
    await append(log, 'b1')
    await only(jobs, 'b1')
    await a2!.end(({ nack }) => nack({ delayMs: 0 }))
    const next = await jobs.next()
    await jobs.assertNone()
    await next.end()
    assertEqual([next.text, ...(await jobs.finish(1))].sort(), ['a1', 'a2'])
  })

  test('a worker that closes frees its places', async ({ log }) => {
    await append(log, 'a1 a2')
    const jobs = new HeldJobs(log)
    const first = log.consumer('jobs', 'worker', { limitEach: one })
    await nextOf(iterate(first))
    jobs.start('jobs', { limitEach: one }, 4)
    await jobs.assertNone()
    await first.close()
    assertEqual((await jobs.finish(2)).sort(), ['a1', 'a2'])
  })

  test('a worker takes no place for an event that it cannot start', async ({ log }) => {
    await append(log, 'a1 b1')
    const jobs = new HeldJobs(log)
    jobs.start('jobs', { limitEach: one })
    await only(jobs, 'a1')
    jobs.start('jobs', { limitEach: one })
    await only(jobs, 'b1')
  })

  test('a seek frees the places', async ({ log }) => {
    await append(log, 'a1 a2')
    const jobs = new HeldJobs(log)
    jobs.start('jobs', { limitEach: one }, 4)
    await only(jobs, 'a1')
    await log.cursor('jobs', 'worker').seek(2)
    await only(jobs, 'a2')
  })

  test('a trim removes the jobs that wait', async ({ log }) => {
    await append(log, 'a1 a2 a3 a4')
    const jobs = new HeldJobs(log)
    jobs.start('jobs', { hold: false, limitEach: one }, 4)
    const [a1] = await only(jobs, 'a1')
    await log.trim('jobs', { before: 4 })
    await a1!.end()
    await only(jobs, 'a4')
  })

  test('a waiting job loses its content and its value in a redaction', async ({ log }) => {
    await append(log, 'a1')
    await log.append('jobs', { payload: 'secret', tags: ['tenant:a', 'person:1'] })
    await append(log, 'a3')
    const jobs = new HeldJobs(log)
    jobs.start('jobs', { limitEach: one }, 4)
    const [a1] = await only(jobs, 'a1')
    await log.redact('jobs', {
      match: { tags: ['person:1'] },
      reason: 'asked',
      keepTags: ['person'],
    })
    await a1!.end()
    await only(jobs, ' a3')
  })
}

function rateTests({ test }: Suite): void {
  const needs = ['clock'] as const

  test('no window of a value has more starts than the count', { needs }, async ({ log, clock }) => {
    await append(log, 'a1')
    const jobs = new HeldJobs(log)
    for (const concurrency of [4, 4]) jobs.start('jobs', { limitEach: rate }, concurrency)
    await jobs.finish(1)
    await untilWorkers(log, 2)
    await jobs.assertNone()
    clock.advance(2000)
    await append(log, 'a2 a3 a4 a5 b1 b2 b3')
    await endAll(await only(jobs, 'a2 b1 b2'))
    clock.advance(1999)
    await jobs.assertNone()
    clock.advance(301)
    await endAll(await only(jobs, 'a3'))
    clock.advance(2000)
    await only(jobs, 'a4 b3')
  })

  test('a retry counts as a start of its value', { needs }, async ({ log }) => {
    await append(log, 'a1')
    const jobs = new HeldJobs(log)
    jobs.start('jobs', { limitEach: rate })
    await (await jobs.next()).end(({ nack }) => nack({ delayMs: 0 }))
    await jobs.finish(1)
    await append(log, 'a2 b1')
    await only(jobs, 'b1')
  })

  test('each consumer has its own rates', { needs }, async ({ log }) => {
    await append(log, 'a1 a2 a3')
    await append(log, 'a4 a5 a6', 'mails')
    const jobs = new HeldJobs(log)
    for (const topic of ['jobs', 'mails']) jobs.start(topic, { limitEach: rate }, 4)
    await only(jobs, 'a1 a2 a4 a5')
  })

  test('idle waits for the jobs that the rate holds back', { needs }, async ({ log, clock }) => {
    await append(log, 'a1 a2 a3')
    const jobs = new HeldJobs(log)
    const worker = jobs.start('jobs', { limitEach: rate })
    await jobs.finish(2)
    let isIdle = false
    const idle = worker.idle().then(() => (isIdle = true))
    await jobs.assertNone()
    assert(!isIdle, 'the consumer is not idle')
    clock.advance(4300)
    await jobs.finish(1)
    await idle
  })

  for (const restarts of ['worker', 'log']) {
    test(`the starts outlast their ${restarts}`, { needs: ['clock', 'reopen'] }, async (s) => {
      await append(s.log, 'a1 a2 a3')
      const before = new HeldJobs(s.log)
      const worker = before.start('jobs', { limitEach: rate })
      await before.finish(2)
      await worker.close({ timeoutMs: 1000 })
      if (restarts === 'log') await s.reopen()
      s.clock.advance(3000)
      await append(s.log, 'b1')
      const jobs = new HeldJobs(s.log)
      jobs.start('jobs', { limitEach: rate }, 4)
      await only(jobs, 'b1')
      s.clock.advance(1300)
      await only(jobs, 'a3')
    })
  }
}

function turnTests({ test }: Suite): void {
  test('values with work take turns', async ({ log }) => {
    await append(log, 'a1 a2 a3 a4 b1 b2 c1')
    const jobs = new HeldJobs(log)
    jobs.start('jobs', { limitEach: two })
    assertEqual(await jobs.finish(7), ['a1', 'b1', 'c1', 'a2', 'b2', 'a3', 'a4'])
  })

  test('a value starts although another has a long backlog', async ({ log }) => {
    const backlog = range(1, 2000).map((number) => `a${number}`)
    await append(log, backlog.join(' '))
    await append(log, 'b1')
    const jobs = new HeldJobs(log)
    jobs.start('jobs', { limitEach: two }, 4)
    await only(jobs, 'a1 a2 b1')
  })

  test('the retries of a value starve neither its new events nor other values', async (s) => {
    await append(s.log, 'a1 a2 b1 b2 b3')
    const jobs = new HeldJobs(s.log)
    jobs.start('jobs', { limitEach: two })
    const texts: string[] = []
    while (texts.length < 6) {
      const job = await jobs.next()
      texts.push(job.text)
      await job.end(job.text === 'a1' ? ({ nack }) => nack({ delayMs: 0 }) : undefined)
    }
    assertEqual(texts.filter((text) => text !== 'a1').sort(), ['a2', 'b1', 'b2', 'b3'])
  })

  test('values take turns for the places of a limit', async ({ log }) => {
    await append(log, 'a1 a2 a3 b1 b2')
    const jobs = new HeldJobs(log)
    jobs.start('jobs', { limitEach: two, limit: { name: 'api', concurrency: 1 } }, 4)
    await (await only(jobs, 'a1'))[0]!.end()
    assertEqual(await jobs.finish(4), ['b1', 'a2', 'b2', 'a3'])
  })

  test('a priority whose values are full leaves the limit to others', async ({ log }) => {
    const limit = { name: 'api', concurrency: 2 }
    await append(log, 'a1 a2', 'high')
    await append(log, 'b1 c1', 'low')
    const jobs = new HeldJobs(log)
    jobs.start('high', { limitEach: one, limit, priority: 1 }, 4)
    const a1 = await jobs.next()
    jobs.start('low', { limitEach: one, limit }, 4)
    await only(jobs, 'b1')
    await a1.end()
    await only(jobs, 'a2')
  })
}

function orderTests({ test }: Suite): void {
  /** The first letter of each text is its tenant, and the second one its order. */
  const appendOrders = (log: EventLogApi, texts: string): Promise<unknown> =>
    log.append(
      'jobs',
      texts
        .split(' ')
        .map((payload) => ({ payload, tags: [`tenant:${payload[0]}`, `order:${payload[1]}`] })),
    )

  test('one tag has an order and a rate', { needs: ['clock'] }, async ({ log, clock }) => {
    await append(log, 'a1 a2 a3 b1')
    const jobs = new HeldJobs(log)
    jobs.start('jobs', { orderBy: 'tenant', limitEach: rate }, 4)
    const [a1] = await only(jobs, 'a1 b1')
    await a1!.end(({ nack }) => nack({ delayMs: 1000 }))
    await jobs.assertNone()
    clock.advance(1000)
    await endAll(await only(jobs, 'a1'))
    await jobs.assertNone()
    clock.advance(4300)
    assertEqual(await jobs.finish(2), ['a2', 'a3'])
  })

  test('the orders of a tenant share its places, and a blocked job uses none', async ({ log }) => {
    await appendOrders(log, 'ax1 ax2 ay1 az1 bx3 bw1')
    const jobs = new HeldJobs(log)
    for (const concurrency of [4, 4])
      jobs.start('jobs', { orderBy: 'order', limitEach: two }, concurrency)
    const [ax1, ay1] = await only(jobs, 'ax1 ay1 bw1')
    await ay1!.end()
    await only(jobs, 'az1')
    await ax1!.end()
    await endAll(await only(jobs, 'ax2'))
    await only(jobs, 'bx3')
  })

  test('a delayed retry holds up its order, but not its tenant', async ({ log }) => {
    await appendOrders(log, 'ax1 ax2 ay1')
    const jobs = new HeldJobs(log)
    jobs.start('jobs', { orderBy: 'order', limitEach: one }, 4)
    await (await only(jobs, 'ax1'))[0]!.end(({ nack }) => nack({ delayMs: 60_000 }))
    await only(jobs, 'ay1')
    const { backlog } = await log.describeConsumer('jobs', 'worker', { backlog: true })
    assertEqual(backlog?.limitEach?.busiest, [{ value: 'tenant:a', running: 1, waiting: 1 }])
    const [{ running, retrying, waiting } = {}] = await log.cursors({ topic: 'jobs' })
    assertEqual({ running, retrying, waiting }, { running: 1, retrying: 1, waiting: 1 })
  })

  test('a replay returns to its order, and waits for its tenant', async ({ log }) => {
    await appendOrders(log, 'ax1 ay1')
    const jobs = new HeldJobs(log)
    const options = { orderBy: 'order', limitEach: one, maxAttempts: 1, deadLetter: 'dead' }
    jobs.start('jobs', options, 4)
    await (await only(jobs, 'ax1'))[0]!.end(({ nack }) => nack())
    const [ay1] = await only(jobs, 'ay1')
    await log.replayDeadLetters('dead')
    await appendOrders(log, 'bx2')
    await jobs.assertNone()
    await ay1!.end()
    assertEqual(await jobs.finish(2), ['ax1', 'bx2'])
  })

  test('both hold after a restart', { needs: ['clock', 'reopen'] }, async (s) => {
    const options = { orderBy: 'order', limitEach: rate }
    await appendOrders(s.log, 'ax1 bx2')
    const before = new HeldJobs(s.log)
    const worker = before.start('jobs', options)
    await (await before.next()).end(({ nack }) => nack({ delayMs: 60_000 }))
    await worker.close({ timeoutMs: 1000 })
    await s.reopen()
    await appendOrders(s.log, 'ay1 az1')
    const jobs = new HeldJobs(s.log)
    jobs.start('jobs', options, 4)
    await endAll(await only(jobs, 'ay1'))
    s.clock.advance(4300)
    await endAll(await only(jobs, 'az1'))
    s.clock.advance(60_000)
    assertEqual(await jobs.finish(2), ['ax1', 'bx2'])
  })
}

function updateTests({ test }: Suite): void {
  test('it applies to all workers from the first that has it to the last', async ({ log }) => {
    await append(log, 'a1')
    const jobs = new HeldJobs(log)
    jobs.start('jobs', {}, 4)
    const a1 = await jobs.next()
    const limited = jobs.start('jobs', { limitEach: one })
    await untilWorkers(log, 2)
    await append(log, 'a2 a3')
    await jobs.assertNone()
    assert(!a1.delivery.signal.aborted, 'the running job goes on')
    await limited.close()
    await only(jobs, 'a2 a3')
  })

  test('the strictest numbers hold while their worker runs, with a warning', async ({ log }) => {
    const jobs = new HeldJobs(log)
    const strict = jobs.start('jobs', { limitEach: one, onWarning })
    await append(log, 'b1')
    const b1 = await jobs.next()
    await append(log, 'a1 a2 a3')
    const warning = await new Promise<string>((resolve) =>
      jobs.start('jobs', { limitEach: two, onWarning: resolve }, 4),
    )
    assert(warning.includes("'limitEach' differently"), 'the warning names the option')
    await only(jobs, 'a1')
    await b1.end()
    await strict.close()
    await only(jobs, 'a2')
  })

  test("the first 'by' holds until its last worker has left", async ({ log }) => {
    const tagged = (payload: string, region: string) => ({
      payload,
      tags: [`tenant:${payload[0]}`, `region:${region}`],
    })
    await log.append('jobs', tagged('c1', 'south'))
    const jobs = new HeldJobs(log)
    const old = jobs.start('jobs', { limitEach: one, onWarning })
    const c1 = await jobs.next()
    jobs.start('jobs', { limitEach: { ...one, by: 'region' }, onWarning }, 4)
    await untilWorkers(log, 2)
    await log.append('jobs', [tagged('a1', 'east'), tagged('a2', 'east'), tagged('a3', 'west')])
    const [a1] = await only(jobs, 'a1')
    await c1.end()
    await old.close()
    await only(jobs, 'a3')
    await a1!.end()
    await only(jobs, 'a2')
  })

  test('the order of an earlier worker holds beside it', async ({ log }) => {
    await append(log, 'c1')
    const jobs = new HeldJobs(log)
    jobs.start('jobs', { orderBy: 'tenant' }, 4)
    await jobs.finish(1)
    jobs.start('jobs', { limitEach: two }, 4)
    await untilWorkers(log, 2)
    await append(log, 'a1 a2 b1')
    await (await only(jobs, 'a1 b1'))[0]!.end()
    await only(jobs, 'a2')
  })
}

async function untilWorkers(log: EventLogApi, count: number): Promise<void> {
  for (let instances = 0; instances < count;)
    ({ instances } = await log.describeConsumer('jobs', 'worker'))
}
