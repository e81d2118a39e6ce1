/** The last attempt of a job whose worker may have crashed. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { ConsumerOptions } from '../src/contract/api/consumer-api.js'
import { aloneMsMax } from '../src/contract/limits.js'
import { assertEqual } from './assert.js'
import { HeldJobs } from './held-jobs.js'
import type { Suite } from './suite.js'
import { iterate, takeFrom } from './support.js'

const twice = { maxAttempts: 2, deadLetter: 'failed' }

export function loneJobTests({ group, test }: Suite): void {
  group('consumer: jobs that run alone', () => {
    for (const [kind, options] of [
      ['without a limit', twice],
      ['under a limit', { limit: { name: 'places', concurrency: 5 }, ...twice }],
      ['under limitEach', { limitEach: { by: 'topic', concurrency: 5 }, ...twice }],
    ] as const) {
      test(`a last attempt after an interrupted one has its worker to itself, ${kind}`, async ({
        log,
      }) => {
        await interrupt(log, options)
        await log.append('a', ['3', '4'])
        const jobs = new HeldJobs(log)
        jobs.start('a', options, 5)
        for (const text of ['1', '2']) {
          const job = await jobs.next()
          assertEqual([job.text, job.delivery.attempt], [text, 2])
          await jobs.assertNone()
          await job.end()
        }
        assertEqual(
          (await jobs.take(2)).map(({ text }) => text),
          ['3', '4'],
        )
      })

      test(
        `a long last attempt keeps back only the other suspects, ${kind}`,
        { needs: ['clock'] },
        async ({ log, clock }) => {
          await interrupt(log, options)
          await log.append('a', ['3', '4'])
          const jobs = new HeldJobs(log)
          jobs.start('a', options, 5)
          const long = await jobs.next()
          await jobs.assertNone()
          clock.advance(aloneMsMax)
          const [third, fourth] = await jobs.take(2)
          assertEqual([long.text, third!.text, fourth!.text], ['1', '3', '4'])
          await third!.end()
          // A crash of the long job would make a dead letter of this retry.
          await fourth!.end(({ nack }) => nack({ delayMs: 0 }))
          await jobs.assertNone()
          await log.append('a', '5')
          assertEqual(await jobs.finish(1), ['5'])
          await long.end()
          assertEqual((await jobs.finish(2)).sort(), ['2', '4'])
        },
      )

      test(
        `with the option, a last attempt is alone however long the jobs take, ${kind}`,
        { needs: ['clock'] },
        async ({ log, clock }) => {
          const jobs = new HeldJobs(log)
          let job!: Awaited<ReturnType<HeldJobs['next']>>
          await interrupt(log, options, async () => {
            await log.append('a', 'long')
            jobs.start('a', { lastAttemptAlone: true, ...options }, 5)
            job = await jobs.next()
          })
          await log.append('a', '3')
          for (const text of ['1', '2']) {
            clock.advance(aloneMsMax)
            await jobs.assertNone()
            await job.end()
            job = await jobs.next()
            assertEqual(job.text, text)
          }
          await job.end()
          assertEqual(await jobs.finish(1), ['3'])
        },
      )

      test(
        `suspects take turns beside a long job, and new jobs go on, ${kind}`,
        { needs: ['clock'] },
        async ({ log, clock }) => {
          const jobs = new HeldJobs(log)
          await interrupt(log, options, async () => {
            await log.append('a', 'long')
            jobs.start('a', options, 5)
            await jobs.next()
          })
          await jobs.assertNone()
          clock.advance(aloneMsMax)
          const first = await jobs.next()
          await log.append('a', ['3', '4'])
          assertEqual([first.text, ...(await jobs.finish(2))], ['1', '3', '4'])
          await jobs.assertNone()
          jobs.start('a', options, 5)
          assertEqual(await jobs.finish(1), ['2'])
        },
      )
    }

    for (const lastAttemptAlone of [true, undefined]) {
      test(
        `aloneMs says when other jobs go on, with lastAttemptAlone: ${lastAttemptAlone}`,
        { needs: ['clock'] },
        async ({ log, clock }) => {
          await interrupt(log, twice)
          await log.append('a', '3')
          const jobs = new HeldJobs(log)
          jobs.start('a', { lastAttemptAlone, aloneMs: aloneMsMax + 2000, ...twice }, 5)
          await jobs.next()
          clock.advance(aloneMsMax)
          await jobs.assertNone()
          clock.advance(2000)
          assertEqual(await jobs.finish(1), ['3'])
        },
      )
    }

    test('it waits for the running jobs of a worker, and another worker may take it', async ({
      log,
    }) => {
      const jobs = new HeldJobs(log)
      await interrupt(log, twice, async () => {
        await log.append('a', '3')
        jobs.start('a', twice, 5)
        assertEqual((await jobs.next()).text, '3')
      })
      await jobs.assertNone()
      jobs.start('a', twice, 5)
      assertEqual(await jobs.finish(2), ['1', '2'])
    })

    test('a loop can collect last attempts before it acknowledges them', async ({ log }) => {
      await interrupt(log, twice)
      const worker = log.consumer('a', 'worker', twice)
      const batch = await takeFrom(iterate(worker), 2)
      await Promise.all(batch.map(({ ack }) => ack()))
      await worker.close()
      assertEqual(await log.read('failed').toArray(), [])
    })

    test('a loop can ask for it, and run can do without it', async ({ log }) => {
      await interrupt(log, twice)
      await log.append('a', '3')
      const worker = log.consumer('a', 'worker', { ...twice, lastAttemptAlone: true })
      const deliveries = iterate(worker)
      await takeFrom(deliveries, 1)
      const next = deliveries.next()
      const jobs = new HeldJobs(log)
      jobs.start('a', { ...twice, lastAttemptAlone: false }, 5)
      assertEqual(
        (await jobs.take(2)).map(({ text }) => text),
        ['2', '3'],
      )
      await worker.close()
      assertEqual((await next).done, true)
    })

    test('earlier attempts run together', async ({ log }) => {
      const thrice = { ...twice, maxAttempts: 3 }
      await interrupt(log, thrice)
      const jobs = new HeldJobs(log)
      jobs.start('a', thrice, 5)
      assertEqual(
        (await jobs.take(2)).map(({ delivery }) => delivery.attempt),
        [2, 2],
      )
    })

    test('last attempts after ordinary failures run together', async ({ log }) => {
      await log.append('a', ['1', '2'])
      const jobs = new HeldJobs(log)
      jobs.start('a', twice, 5)
      for (const job of await jobs.take(2)) await job.end(({ nack }) => nack())
      assertEqual(
        (await jobs.take(2)).map(({ delivery }) => delivery.attempt),
        [2, 2],
      )
    })
  })
}

/** A worker begins two jobs, and ends without an answer. */
async function interrupt(
  log: EventLogApi,
  options: ConsumerOptions,
  meanwhile?: () => Promise<void>,
): Promise<void> {
  await log.append('a', ['1', '2'])
  const worker = log.consumer('a', 'worker', { maxInFlight: 2, ...options })
  await takeFrom(iterate(worker), 2)
  await meanwhile?.()
  await worker.close()
}
