/** `retryNow`, which ends the delays of a consumer's jobs. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { ConsumerOptions, Delivery } from '../src/contract/api/consumer-api.js'
import type { ReadTopics } from '../src/contract/api/read-api.js'
import type { RetryNowOptions } from '../src/contract/api/retry-api.js'
import { assert, assertEqual, assertRejectsWithArgumentError } from './assert.js'
import { HeldJobs } from './held-jobs.js'
import type { Suite } from './suite.js'
import { abortController, assertSound, range } from './support.js'

const delayMs = 3_600_000
const fail = ({ nack }: Delivery): Promise<void> => nack({ delayMs })
const postpone = (delivery: Delivery): Promise<void> => delivery.postpone({ delayMs })
const of = (tenant: string): RetryNowOptions => ({ match: { tags: [`tenant:${tenant}`] } })

export function retryNowTests(suite: Suite): void {
  suite.group('consumer: retryNow of one topic', () => selectionTests(suite, 'jobs'))
  suite.group('consumer: retryNow of several topics', () => selectionTests(suite, ['jobs', 'more']))
  suite.group('consumer: retryNow', () => ruleTests(suite))
}

/** The first letter of each text is its tenant. */
function append(log: EventLogApi, texts: string): Promise<unknown> {
  const events = texts.split(' ').map((payload) => ({ payload, tags: [`tenant:${payload[0]}`] }))
  return log.append('jobs', events)
}

async function retry(
  log: EventLogApi,
  topics: ReadTopics,
  options?: RetryNowOptions,
): Promise<number> {
  return (await log.retryNow(topics, 'worker', options)).count
}

/** Appends jobs, and starts a worker that delays each of them. */
async function delayAll(
  log: EventLogApi,
  topics: ReadTopics,
  texts: string,
  options: ConsumerOptions = {},
): Promise<{ jobs: HeldJobs; stop(): Promise<void> }> {
  await append(log, texts)
  const jobs = new HeldJobs(log)
  const worker = jobs.start(topics, options)
  for (const _ of texts.split(' ')) await (await jobs.next()).end(fail)
  return { jobs, stop: () => worker.close({ timeoutMs: 1000 }) }
}

/** Asserts that a new worker gets exactly these jobs. */
async function assertDue(log: EventLogApi, topics: ReadTopics, texts: string[]): Promise<void> {
  const jobs = new HeldJobs(log)
  jobs.start(topics)
  assertEqual(await jobs.finish(texts.length), texts)
  await jobs.assertNone()
}

function selectionTests({ test }: Suite, topics: ReadTopics): void {
  test('retries and postponed jobs start at once, and keep their attempts', async ({ log }) => {
    await append(log, 'a1 b1 c1')
    const jobs = new HeldJobs(log)
    jobs.start(topics, {}, 3)
    const [a1, b1, c1] = await jobs.take(3)
    await a1!.end(fail)
    await b1!.end(postpone)
    assertEqual(await retry(log, topics), 2)
    const again = (await jobs.take(2)).map(({ text, delivery }) => [text, delivery.attempt])
    assertEqual(again, [
      ['a1', 2],
      ['b1', 1],
    ])
    assertEqual(await retry(log, topics), 0)
    await jobs.assertNone()
    assert(!c1!.delivery.signal.aborted, 'the running job goes on')
  })

  test('match and id select jobs, and the others keep their delays', async ({ log }) => {
    const { jobs } = await delayAll(log, topics, 'a1 b1 a2 c1 b2')
    assertEqual(await retry(log, topics, of('a')), 2)
    assertEqual(await jobs.finish(2), ['a1', 'a2'])
    const { delayed } = await log.describeConsumer(topics, 'worker')
    const { id } = delayed[2]!
    assertEqual(await retry(log, topics, { id, ...of('c') }), 0)
    assertEqual(await retry(log, topics, { id }), 1)
    assertEqual(await jobs.finish(1), ['b2'])
    await jobs.assertNone()
    assertEqual((await log.cursors({ topic: 'jobs' }))[0]!.retrying, 2)
    await assertSound(log)
  })

  test('it works while no worker runs, and a second call counts nothing', async ({ log }) => {
    await (await delayAll(log, topics, 'a1 b1 a2')).stop()
    assertEqual([await retry(log, topics, of('a')), await retry(log, topics, of('a'))], [2, 0])
    const { lag, retrying } = (await log.cursors({ topic: 'jobs' }))[0]!
    assertEqual([lag, retrying], [3, 3])
    await assertDue(log, topics, ['a1', 'a2'])
  })

  test('a worker that has just started or stopped does not undo it', async ({ log }) => {
    const { stop } = await delayAll(log, topics, 'a1 b1 c1')
    await log.pauseConsumer(topics, 'worker')
    assertEqual((await Promise.all([retry(log, topics, of('a')), stop()]))[0], 1)
    const jobs = new HeldJobs(log)
    const retried = retry(log, topics, of('b'))
    jobs.start(topics)
    assertEqual(await retried, 1)
    await log.resumeConsumer(topics, 'worker')
    assertEqual(await jobs.finish(2), ['a1', 'b1'])
    await jobs.assertNone()
  })

  test('it finds a replayed dead letter by the id of its event', async ({ log }) => {
    await append(log, 'a1 b1 c1')
    const jobs = new HeldJobs(log)
    const worker = jobs.start(topics, { maxAttempts: 3, deadLetter: 'dead' })
    for (const _ of range(1, 3)) await (await jobs.next()).end((d) => d.nack({ permanent: true }))
    assertEqual(await retry(log, topics), 0)
    await log.replayDeadLetters('dead')
    for (const _ of range(1, 3)) await (await jobs.next()).end(fail)
    assertEqual(await retry(log, topics, { id: (await log.seek('jobs', 2))!.id }), 1)
    assertEqual(await jobs.finish(1), ['b1'])
    await worker.close({ timeoutMs: 1000 })
    assertEqual(await retry(log, topics, of('c')), 1)
    await assertDue(log, topics, ['c1'])
  })

  test('it survives a restart', { needs: ['reopen'] }, async (s) => {
    await delayAll(s.log, topics, 'a1 b1')
    await s.log.pauseConsumer(topics, 'worker')
    await retry(s.log, topics, of('b'))
    await s.reopen()
    await s.log.resumeConsumer(topics, 'worker')
    await assertDue(s.log, topics, ['b1'])
  })

  test('an export carries it', { needs: ['transfer'] }, async (s) => {
    await (await delayAll(s.log, topics, 'a1 b1 c1')).stop()
    await retry(s.log, topics, of('b'))
    const { log } = await s.another()
    const chunks: Uint8Array[] = []
    await s.log.exportTo((chunk) => void chunks.push(chunk.slice()))
    await log.importFrom(
      (async function* () {
        yield* chunks
      })(),
    )
    assertEqual([await retry(log, topics, of('b')), await retry(log, topics, of('c'))], [0, 1])
    await assertDue(log, topics, ['b1', 'c1'])
  })

  test('it finds jobs that are far apart, and counts no trimmed one', async ({ log }) => {
    const others = range(1, 1200).map(() => ({ payload: 'x', tags: ['other'] }))
    const match = ['a', 'b'].map((tenant) => ({ tags: [`tenant:${tenant}`] }))
    const { jobs } = await delayAll(log, topics, 'a1 a2', {
      hold: false,
      match,
      onWarning: () => undefined,
    })
    await log.append('jobs', others)
    await append(log, 'b1')
    await (await jobs.next()).end(fail)
    await log.trim('jobs', { before: 2 })
    assertEqual(await retry(log, topics), 2)
    assertEqual(await jobs.finish(2), ['a2', 'b1'])
  })
}

function ruleTests({ test }: Suite): void {
  test('the order and the limit of a tenant still hold', async ({ log }) => {
    const options = { orderBy: 'tenant', limitEach: { by: 'tenant', count: 2, perMs: delayMs } }
    const { jobs } = await delayAll(log, 'jobs', 'a1', options)
    await append(log, 'a2')
    await jobs.assertNone()
    assertEqual(await retry(log, 'jobs', of('a')), 1)
    const again = await jobs.next()
    assertEqual(again.text, 'a1')
    await again.end(fail)
    assertEqual(await retry(log, 'jobs', of('a')), 1)
    await jobs.assertNone()
  })

  test('it ends the delay of a job that waits behind a replay', async ({ log }) => {
    const options = { orderBy: 'tenant', maxAttempts: 3, deadLetter: 'dead' }
    await append(log, 'a1 a2 a3')
    const before = new HeldJobs(log)
    const worker = before.start('jobs', options)
    await (await before.next()).end(({ nack }) => nack({ permanent: true }))
    await (await before.next()).end(fail)
    await worker.close({ timeoutMs: 1000 })
    await log.replayDeadLetters('dead')
    const jobs = new HeldJobs(log)
    jobs.start('jobs', options, 2)
    const replay = await jobs.next()
    await jobs.assertNone()
    assertEqual(await retry(log, 'jobs'), 1)
    await jobs.assertNone()
    await replay.end()
    assertEqual([replay.text, ...(await jobs.finish(2))], ['a1', 'a2', 'a3'])
  })

  test('a pause still holds', async ({ log }) => {
    const { jobs } = await delayAll(log, 'jobs', 'a1')
    await log.pauseConsumer('jobs', 'worker')
    assertEqual(await retry(log, 'jobs'), 1)
    await jobs.assertNone()
    await log.resumeConsumer('jobs', 'worker')
    assertEqual(await jobs.finish(1), ['a1'])
  })

  test('it leaves scheduled events and other consumers', async ({ log }) => {
    await log.schedule('jobs', 'later', { key: 'later', delayMs })
    const { jobs } = await delayAll(log, 'jobs', 'a1')
    await log.setHold('jobs', 'other', true)
    assertEqual(await log.retryNow('jobs', 'other'), { count: 0 })
    await jobs.assertNone()
    assertEqual(await retry(log, 'jobs'), 1)
    assertEqual((await log.scheduled('jobs')).length, 1)
  })

  test('it refuses wrong arguments, and a consumer that does not exist', async ({ log }) => {
    await assertRejectsWithArgumentError(() => retry(log, 'jobs'))
    assertEqual(await log.cursors(), [])
    const { jobs } = await delayAll(log, 'jobs', 'a1')
    for (const options of [{ id: 1 }, { id: null }, { id: -1n }, { tags: ['a'] }, { match: 'a' }])
      await assertRejectsWithArgumentError(() => retry(log, 'jobs', options as RetryNowOptions))
    const controller = abortController()
    controller.abort()
    const aborted = await retry(log, 'jobs', { signal: controller.signal }).catch(
      ({ code }: { code: string }) => code,
    )
    assertEqual(aborted, 'GOETHE_ABORTED')
    await jobs.assertNone()
  })
}
