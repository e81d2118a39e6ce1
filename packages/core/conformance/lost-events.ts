/** Consumers without a hold, from which trims and retention take unfinished events. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { ConsumerOptions } from '../src/contract/api/consumer-api.js'
import { assert, assertEqual } from './assert.js'
import { HeldJobs } from './held-jobs.js'
import type { Suite } from './suite.js'
import { assertSound, copyLog, numbered } from './support.js'

const job = { type: 'Job' }
const match = { types: ['Job'] }

export function lostEventTests({ group, test }: Suite): void {
  group('consumer: lost events', () => {
    for (const [kind, topics, options, lost] of [
      ['one topic', 'a', {}, 3],
      ['one topic with a query', 'a', { match }, 2],
      ['several topics', ['a', 'b'], {}, 3],
      ['several topics with a query', '*', { match }, 2],
    ] as const) {
      test(`the delayed and waiting events of ${kind} count, and no others`, async ({ log }) => {
        await log.append('a', [job, job, job])
        const jobs = new HeldJobs(log)
        const worker = jobs.start(topics, { hold: false, ...options })
        await jobs.finish(1)
        await (await jobs.next()).end(({ nack }) => nack({ delayMs: 3_600_000 }))
        await jobs.finish(1)
        await worker.close({ timeoutMs: 60_000 })
        await log.append('b', job)
        await log.append('a', ['other', job, job])
        await log.trim('a', { before: 2 })
        assertEqual(await lostOf(log), [undefined])
        await log.trim('a', { before: 5 })
        await log.trim('a', { before: 6 })
        assertEqual(await lostOf(log), [lost])
        await assertSound(log)
      })
    }

    test('a busy worker gets no trimmed event, neither a new one nor a retry', async ({ log }) => {
      await log.append('a', numbered('a', 4))
      const worker = log.consumer('a', 'worker', {
        hold: false,
        maxInFlight: 1,
        onWarning: () => undefined,
      })
      const seen: number[] = []
      for await (const { event, ack, nack } of worker) {
        seen.push(event.sequence)
        if (seen.length === 1) await log.trim('a', { before: 4 })
        await (seen.length === 1 ? nack({ delayMs: 0 }) : ack())
        if (event.sequence === 4) break
      }
      assertEqual(seen, [1, 4])
    })

    test('the next worker warns with their number, and no later one', async ({ log }) => {
      await loseTwo(log)
      assertEqual(await warningsOfOneJob(log), ['2'])
      assertEqual(await warningsOfOneJob(log), [])
      const { lost, lastLostAt, updatedAt } = (await log.cursors())[0]!
      assertEqual(lost, 2)
      assert(
        Math.abs(lastLostAt!.getTime() - updatedAt.getTime()) < 600_000,
        'the loss has its time',
      )
    })

    test('a running worker warns once', async ({ log }) => {
      const warnings: string[] = []
      const jobs = new HeldJobs(log)
      jobs.start('a', {
        hold: false,
        maxInFlight: 1,
        onWarning: (text) => warnings.push(countIn(text)),
      })
      for (const sequence of [1, 2, 3]) {
        await log.append('a', job)
        const running = await jobs.next()
        if (sequence < 3) await log.trim('a', { before: sequence + 1 })
        await running.end()
      }
      assertEqual([warnings, await lostOf(log)], [['1'], [2]])
    })

    test('skipped or redacted events, plain cursors and deleted consumers do not count', async ({
      log,
    }) => {
      await loseTwo(log)
      await log.cursor('a', 'worker').delete()
      assertEqual(await warningsOfOneJob(log), [])
      await log.cursor('a', 'reader').seek('start')
      await log.append('a', job)
      await log.cursor('a', 'worker').seek('end')
      await log.append('a', { tags: ['job:1'] })
      await log.redact('a', { match: { tags: ['job:1'] }, reason: 'cancelled', keepTags: [] })
      await log.trim('a', { before: 'end' })
      assertEqual(await lostOf(log), [undefined, undefined])
    })

    test('the executor of workflows loses nothing, unlike its namesake elsewhere', async ({
      log,
    }) => {
      for (const topic of ['a', 'journal']) {
        await log.append(topic, job)
        for await (const _ of log.consumer(topic, 'executor', { hold: false })) break
        if (topic === 'journal') await log.cursor(topic, 'keeper', { hold: true }).seek('end')
        await log.trim(topic, { before: 2 })
      }
      assertEqual(await lostOf(log), [1, undefined, undefined])
    })

    test('a consumer of all topics does not lose its own dead letters', async ({ log }) => {
      await log.append('a', [job, job])
      const jobs = new HeldJobs(log)
      const worker = jobs.start('*', { hold: false, maxAttempts: 1, deadLetter: 'failed' })
      const first = await jobs.next()
      await log.pauseConsumer('*', 'worker')
      await first.end(({ nack }) => nack())
      await log.read('failed', { follow: true, limit: 1 }).toArray()
      await worker.close({ timeoutMs: 60_000 })
      await log.trim('failed', { before: 2 })
      assertEqual(await lostOf(log), [undefined])
    })

    test(
      'retention takes them unless the consumer holds them',
      { needs: ['inProcess', 'reopen'] },
      async (subject) => {
        for (const topic of ['a', 'b']) {
          await subject.log.setRetention(topic, { count: 100 })
          await warningsOfOneJob(subject.log, topic, { hold: topic === 'b' })
          await subject.log.append(topic, numbered('job', 1200))
        }
        await subject.inProcess.enforceRetention()
        await subject.reopen()
        assertEqual(await lostOf(subject.log), [1100, undefined])
        assertEqual((await subject.log.describe('b')).count, 1200)
      },
    )

    test('a restored log still tells of them', { needs: ['transfer'] }, async (subject) => {
      await loseTwo(subject.log)
      const copy = (await subject.another()).log
      await copyLog(subject.log, copy)
      assertEqual([await lostOf(copy), await warningsOfOneJob(copy)], [[2], ['2']])
    })
  })
}

async function loseTwo(log: EventLogApi): Promise<void> {
  await warningsOfOneJob(log)
  await log.append('a', [job, job])
  await log.trim('a', { before: 'end' })
}

/** Runs a worker for one new job. Resolves with the counts in its warnings. */
async function warningsOfOneJob(
  log: EventLogApi,
  topic = 'a',
  options: ConsumerOptions = {},
): Promise<string[]> {
  const warnings: string[] = []
  const onWarning = (text: string): void => void warnings.push(countIn(text))
  await log.append(topic, job)
  for await (const { ack } of log.consumer(topic, 'worker', {
    hold: false,
    onWarning,
    ...options,
  })) {
    await ack()
    break
  }
  return warnings
}

function countIn(warning: string): string {
  return /lost (\d+) unfinished .*\[GOETHE_EVENTS_LOST\]$/.exec(warning)?.[1] ?? warning
}

async function lostOf(log: EventLogApi): Promise<(number | undefined)[]> {
  return (await log.cursors()).map(({ lost }) => lost)
}
