/** Consumers that are paused and resumed. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { ReadTopics } from '../src/contract/api/read-api.js'
import { assert, assertEqual, assertRejectsWithArgumentError } from './assert.js'
import { HeldJobs } from './held-jobs.js'
import type { Suite } from './suite.js'
import { assertSound, numbered } from './support.js'

export function consumerPauseTests({ group, test }: Suite): void {
  group('consumer: pause', () => {
    for (const [kind, topics] of [
      ['one topic', 'a'],
      ['several topics', ['a', 'b']],
    ] as const) {
      test(`the running job of ${kind} finishes, and the next waits`, async ({ log }) => {
        await log.append('a', 'a1')
        const jobs = new HeldJobs(log)
        jobs.start(topics, {}, 2)
        const first = await jobs.next()
        await log.pauseConsumer(topics, 'worker')
        await log.append('a', 'a2')
        await jobs.assertNone()
        assert(!first.delivery.signal.aborted, 'a pause does not abort a running job')
        await first.end()
        await jobs.assertNone()
        await log.resumeConsumer(topics, 'worker')
        const { text, delivery } = await jobs.next()
        assertEqual([text, delivery.attempt], ['a2', 1])
      })

      test(`a pause and a seek empty the queue of ${kind}, keep its hold, and lose no job`, async ({
        log,
      }) => {
        const { lastId } = await log.append('a', ['retries', 'runs', 'waits'])
        const jobs = new HeldJobs(log)
        jobs.start(topics, { hold: true, maxInFlight: 1 })
        await (await jobs.next()).end(({ nack }) => nack({ delayMs: 3_600_000 }))
        const running = await jobs.next()
        await log.pauseConsumer(topics, 'worker')
        const later = await log.append('a', 'later')
        await running.end()
        await log.cursor(topics, 'worker').seek({ after: lastId })
        const { count, heldBy } = await log.trim('a', { before: later.lastId + 1n })
        assertEqual([count, heldBy], [3, 'worker'])
        const { waiting, retrying, lost } = (await log.cursors())[0]!
        assertEqual([waiting, retrying, lost], [1, undefined, undefined])
        await log.resumeConsumer(topics, 'worker')
        assertEqual(await jobs.finish(1), ['later'])
      })
    }

    test('descriptions show it, and both calls are idempotent', async ({ log }) => {
      const shown = async (): Promise<unknown[]> => [
        (await log.describeConsumer('a', 'worker', { limit: 0 })).paused,
        (await log.cursors())[0]!.paused,
      ]
      await pauseWithBacklog(log)
      await log.pauseConsumer('a', 'worker')
      assertEqual(await shown(), [true, true])
      await assertSound(log)
      await log.resumeConsumer('a', 'worker')
      await log.resumeConsumer('a', 'worker')
      assertEqual(await shown(), [undefined, undefined])
    })

    test('a consumer that does not exist is refused', async ({ log }) => {
      await log.append('a', 'a1')
      await assertRejectsWithArgumentError(() => log.pauseConsumer('a', 'wroker'))
      await assertRejectsWithArgumentError(() => log.resumeConsumer('a', 'wroker'))
      assertEqual(await log.cursors(), [])
    })

    test('it survives a restart', { needs: ['reopen'] }, async (s) => {
      await pauseWithBacklog(s.log)
      await s.reopen()
      await assertPaused(s.log)
    })

    test('it survives a seek', async ({ log }) => {
      await pauseWithBacklog(log)
      await log.cursor('a', 'worker').seek('start')
      await assertPaused(log)
    })

    test('an export carries it', { needs: ['transfer'] }, async (s) => {
      await pauseWithBacklog(s.log)
      const { log } = await s.another()
      const chunks: Uint8Array[] = []
      await s.log.exportTo((chunk) => void chunks.push(chunk.slice()))
      await log.importFrom(
        (async function* () {
          yield* chunks
        })(),
      )
      await assertPaused(log)
    })

    test('a consumer that inherits the progress inherits it too', async ({ log }) => {
      await pauseWithBacklog(log)
      await assertPaused(log, ['a', 'b'])
    })

    test('it ends with the deletion of the cursor', async ({ log }) => {
      await pauseWithBacklog(log)
      await log.cursor('a', 'worker').delete()
      const jobs = new HeldJobs(log)
      jobs.start('a')
      assertEqual(await jobs.finish(2), ['a1', 'a2'])
    })

    test('idle() waits for the backlog', async ({ log }) => {
      await pauseWithBacklog(log)
      const jobs = new HeldJobs(log)
      let isIdle = false
      const idle = jobs
        .start('a')
        .idle()
        .then(() => (isIdle = true))
      await jobs.assertWaits('a')
      assertEqual(isIdle, false, 'that a paused consumer with a backlog is idle')
      await log.resumeConsumer('a', 'worker')
      await jobs.finish(2)
      await idle
    })
  })
}

async function pauseWithBacklog(log: EventLogApi): Promise<void> {
  await log.append('a', numbered('a', 2))
  await log.cursor('a', 'worker').seek('start')
  await log.pauseConsumer('a', 'worker')
}

/** Asserts that a new worker gets the backlog only after `resumeConsumer`. */
async function assertPaused(log: EventLogApi, topics: ReadTopics = 'a'): Promise<void> {
  const jobs = new HeldJobs(log)
  jobs.start(topics, { inheritProgress: topics !== 'a' })
  do await jobs.assertWaits(topics)
  while ((await log.describeConsumer(topics, 'worker')).paused !== true)
  await jobs.assertNone()
  await log.resumeConsumer(topics, 'worker')
  assertEqual(await jobs.finish(2), ['a1', 'a2'])
}
