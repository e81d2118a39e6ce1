/** Consumers that keep their unfinished events from trims and retention. */
import type { EventLogApi } from '../src/contract/api/api.js'
import {
  assert,
  assertEqual,
  assertRejects,
  assertRejectsWithArgumentError,
  assertThrowsArgumentError,
} from './assert.js'
import { HeldJobs } from './held-jobs.js'
import type { Suite } from './suite.js'
import { assertSound, eventsOf, texts } from './support.js'

export function consumerHoldTests({ group, test }: Suite): void {
  group('consumer: hold', () => {
    for (const [kind, topics] of [
      ['one topic', 'a'],
      ['a prefix', { prefix: 'a' }],
    ] as const) {
      test(`a trim of ${kind} leaves running, waiting and delayed jobs`, async ({ log }) => {
        await log.append('a', ['done', 'running', 'delayed', 'last'])
        const jobs = new HeldJobs(log)
        const worker = jobs.start(topics, { hold: true })
        await jobs.finish(1)
        const running = await jobs.next()
        assertEqual(await leftByTrim(log), ['running', 'delayed', 'last'])
        await running.end()
        await (await jobs.next()).end(({ nack }) => nack({ delayMs: 3_600_000 }))
        await jobs.finish(1)
        await worker.close()
        assertEqual(await leftByTrim(log), ['delayed', 'last'])
        assertEqual((await log.cursors())[0]!.lost, undefined)
      })
    }

    test('it holds before any worker has run, and leaves the start to `from`', async ({ log }) => {
      await log.append('a', ['a1', 'a2'])
      log.consumer('a', 'worker', { hold: true, from: 2 })
      assertEqual(await log.trim('a', { before: 3 }), {
        count: 0,
        throughSequence: 0,
        heldBy: 'worker',
      })
      await assertSound(log)
      const jobs = new HeldJobs(log)
      jobs.start('a', { from: 2 })
      assertEqual(await jobs.finish(1), ['a2'])
    })

    test('the consumer can be listed and paused before any worker has run', async ({ log }) => {
      await log.append('a', ['a1', 'a2'])
      log.consumer('a', 'worker', { hold: true })
      await log.pauseConsumer('a', 'worker')
      const { hold, waiting, paused } = (await log.cursors())[0]!
      assertEqual([hold, waiting, paused], [true, 2, true])
    })

    test('a log that closes at once has stored it', { needs: ['reopen'] }, async (subject) => {
      subject.log.consumer('a', 'worker', { hold: true })
      subject.log.cursor('a', 'reader', { hold: true })
      await subject.reopen()
      assertEqual(
        (await subject.log.cursors()).map(({ hold }) => hold),
        [true, true],
      )
    })

    test('a worker without the option keeps it, and false releases it', async ({ log }) => {
      await log.append('a', ['a1', 'a2'])
      await log.setHold('a', 'worker', true)
      const jobs = new HeldJobs(log)
      jobs.start('a', { onWarning: () => undefined })
      await jobs.finish(1)
      assertEqual(await leftByTrim(log), ['a2'])
      assertEqual((await log.cursors())[0]!.hold, true)
      log.consumer('a', 'worker', { hold: false })
      assertEqual(await leftByTrim(log), [])
    })

    test('a worker that starts after its cursor was deleted holds again', async ({ log }) => {
      await log.append('a', 'a1')
      const worker = log.consumer('a', 'worker', { hold: true })
      await log.cursor('a', 'worker').delete()
      assertEqual(await log.cursors(), [])
      await worker[Symbol.asyncIterator]().next()
      assertEqual(await leftByTrim(log), ['a1'])
    })

    test('with a query, it holds from its next event on', async ({ log }) => {
      await log.append('a', ['other', { type: 'Job', payload: 'job' }, 'later'])
      const jobs = new HeldJobs(log)
      jobs.start('a', { hold: true, match: { types: ['Job'] } })
      const job = await jobs.next()
      assertEqual(await leftByTrim(log), ['job', 'later'])
      await job.end()
      assertEqual(await leftByTrim(log), [])
    })

    test('a dead letter holds nothing, and can be retried without its event', async ({ log }) => {
      await log.append('a', 'a1')
      const jobs = new HeldJobs(log)
      jobs.start('a', { hold: true, maxAttempts: 1, deadLetter: 'failed' })
      await (await jobs.next()).end(({ nack }) => nack())
      await log.read('failed', { follow: true, limit: 1 }).toArray()
      assertEqual(await leftByTrim(log), [])
      await log.replayDeadLetters('failed')
      assertEqual(await jobs.finish(1), ['a1'])
    })

    test('a cursor holds without a read, and disturbs no worker of its name', async ({ log }) => {
      await log.append('a', ['a1', 'a2', 'a3'])
      const jobs = new HeldJobs(log)
      jobs.start('a')
      await jobs.finish(1)
      const running = await jobs.next()
      log.cursor('a', 'worker', { hold: true })
      assertEqual(await leftByTrim(log), ['a2', 'a3'])
      assertEqual(await log.setHold('a', 'worker', false), true)
      assert(!running.delivery.signal.aborted, 'the job goes on')
      await running.end()
      assertEqual(await jobs.finish(1), ['a3'])
      assertEqual((await log.cursors())[0]!.hold, false)
    })

    test('a read from a position moves a hold with its query', async ({ log }) => {
      const job = { type: 'Job', payload: 'job' }
      await log.append('a', [job, 'other', job])
      const cursor = log.cursor('a', 'reader', { hold: true, match: { types: ['Job'] } })
      await cursor.read({ from: 2, limit: 1 }).toArray()
      assertEqual(await leftByTrim(log), ['job'])
    })

    test('a cursor whose read wants no event holds too', async ({ log }) => {
      await log.append('a', 'a1')
      await log.cursor('a', 'reader', { hold: true }).read({ limit: 0 }).toArray()
      assertEqual(await leftByTrim(log), ['a1'])
    })

    test('deleteTopic with ifUnused sees the hold of a cursor that was just created', async ({
      log,
    }) => {
      await log.append('a', 'old')
      log.cursor('a', 'audit', { hold: true })
      await assertRejects('GOETHE_CONFLICT', log.deleteTopic('a', { ifUnused: true }))
    })

    test('a release creates no cursor, and only booleans count', async ({ log }) => {
      assertEqual(await log.setHold('a', 'wroker', false), false)
      await log.cursor('a', 'reader', { hold: true }).delete()
      await assertRejectsWithArgumentError(() => log.setHold('a', 'worker', undefined as never))
      assertThrowsArgumentError(() => log.consumer('a', 'worker', { hold: 'yes' as never }))
      assertEqual(await log.cursors(), [])
    })
  })
}

/** Tries to trim all events of the topic 'a'. */
async function leftByTrim(log: EventLogApi): Promise<string[]> {
  await log.trim('a', { before: 'end' })
  return texts(await eventsOf(log, 'a'))
}
