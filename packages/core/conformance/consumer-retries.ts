/** Postponements, the delays of the first retry and after a close, and what a failed attempt leaves behind. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { ConsumerOptions } from '../src/contract/api/consumer-api.js'
import type { DeadLetterOrigin } from '../src/contract/api/dead-letter-api.js'
import { assert, assertEqual, assertRejectsWithArgumentError } from './assert.js'
import type { Suite } from './suite.js'
import { appendTexts, eventsOf, iterate, nextOf } from './support.js'

const oneAttempt = { maxAttempts: 1, deadLetter: 'dead' }
const hourMs = 3_600_000

export function consumerRetryTests({ group, test }: Suite): void {
  group('consumer: a close before the ack', () => {
    const delays = { retryDelayMs: hourMs, retryDelayMsMax: hourMs }
    const cases: [string, ConsumerOptions, delayed: number[][]][] = [
      ['delays the job from its second attempt on', delays, [[1, 2]]],
      ['does so with a given number of attempts', { maxAttempts: 3, ...delays }, [[1, 2]]],
      ['delays no job with endless attempts', { maxAttempts: Infinity, ...delays }, []],
    ]
    for (const [title, options, delayed] of cases) {
      test(title, async ({ log }) => {
        await appendTexts(log, 'jobs', 'mail')
        for (const attempt of [1, 2]) {
          const worker = log.consumer('jobs', 'worker', options)
          assertEqual((await nextOf(iterate(worker))).attempt, attempt)
          await worker.close()
        }
        assertEqual(await delayedOf(log), delayed)
      })
    }
  })

  group('consumer: postpone', () => {
    test('uses no attempt, not even the last one', async ({ log }) => {
      await appendTexts(log, 'jobs', 'busy')
      const worker = log.consumer('jobs', 'worker', oneAttempt)
      const attempts: number[] = []
      await worker.run((_, { attempt, postpone }) =>
        attempts.push(attempt) < 4 ? postpone({ delayMs: 0 }) : worker.close(),
      )
      assertEqual([attempts, await eventsOf(log, 'dead')], [[1, 1, 1, 1], []])
      assertEqual(await log.cursor('jobs', 'worker').lag(), 0)
    })

    test('holds back the events with the same key, also from the next worker', async ({ log }) => {
      await log.append(
        'jobs',
        [1, 1, 2].map((video) => ({ type: 'Encode', tags: [`video:${video}`] })),
      )
      const options = { orderBy: 'video', ...oneAttempt }
      const first = log.consumer('jobs', 'worker', options)
      await (await nextOf(iterate(first))).postpone({ delayMs: hourMs })
      await first.close()
      const { event } = await nextOf(iterate(log.consumer('jobs', 'worker', options)))
      assertEqual([event.sequence, await delayedOf(log)], [3, [[1, 0]]])
    })

    test(
      'keeps its delay and the attempt over a restart',
      { needs: ['clock', 'reopen'] },
      async (subject) => {
        await appendTexts(subject.log, 'jobs', 'busy')
        const before = iterate(subject.log.consumer('jobs', 'worker'))
        await (await nextOf(before)).nack()
        await (await nextOf(before)).postpone({ delayMs: hourMs })
        await subject.reopen()
        await appendTexts(subject.log, 'jobs', 'other')
        const after = iterate(subject.log.consumer('jobs', 'worker'))
        const other = await nextOf(after)
        await other.ack()
        subject.clock.advance(hourMs + 1000)
        const { event, attempt } = await nextOf(after)
        assertEqual([other.event.text(), event.text(), attempt], ['other', 'busy', 2])
      },
    )

    test('accepts a delay with a fraction', async ({ log }) => {
      await appendTexts(log, 'jobs', 'busy')
      const { postpone } = await nextOf(iterate(log.consumer('jobs', 'worker', oneAttempt)))
      await postpone({ delayMs: hourMs + 0.25 })
      assertEqual(await delayedOf(log), [[1, 0]])
    })

    test('refuses an invalid delay, and leaves the delivery open', async ({ log }) => {
      await appendTexts(log, 'jobs', 'busy')
      const { postpone, ack } = await nextOf(iterate(log.consumer('jobs', 'worker')))
      for (const options of [undefined, 1000, {}, { delayMs: NaN }, { delayMs: -1 }]) {
        await assertRejectsWithArgumentError(() => postpone(options as never))
      }
      await ack()
    })
  })

  group('consumer: failed attempts', () => {
    test('nack accepts a delay with a fraction', async ({ log }) => {
      await appendTexts(log, 'jobs', 'bad')
      const { nack } = await nextOf(iterate(log.consumer('jobs', 'worker')))
      await nack({ delayMs: hourMs + 0.25 })
      assertEqual(await delayedOf(log), [[1, 1]])
    })

    test('the first retry waits with delayFirstRetry', async ({ log }) => {
      await appendTexts(log, 'jobs', 'bad', 'good')
      const options = {
        delayFirstRetry: true,
        retryDelayMs: hourMs,
        retryDelayMsMax: hourMs,
        maxInFlight: 1,
      }
      const deliveries = iterate(log.consumer('jobs', 'worker', options))
      await (await nextOf(deliveries)).nack()
      assertEqual(
        [(await nextOf(deliveries)).event.text(), await delayedOf(log)],
        ['good', [[1, 1]]],
      )
    })

    test('a dead letter keeps a bounded stack, until its event is redacted', async ({ log }) => {
      await log.append('jobs', { type: 'Encode', tags: ['user:1'] })
      const error = new Error('secret')
      error.stack = `Error: ${'secret '.repeat(1000)}${'\n    at encode (video.js:1:1)'.repeat(1000)}`
      await (await nextOf(iterate(log.consumer('jobs', 'worker', oneAttempt)))).nack({ error })
      const { error: text, stack = '' } = await originIn(log)
      assertEqual([text, stack.length], ['Error: secret', 4000])
      assert(stack.includes('at encode (video.js:1:1)'), 'the message has pushed the frames out')
      await log.redact('*', { match: { tags: ['user:1'] }, reason: 'request 7', keepTags: [] })
      assertEqual((await originIn(log)).stack, undefined)
    })
  })
}

/** The sequence and the attempts of each event that waits. */
async function delayedOf(log: EventLogApi): Promise<number[][]> {
  const { delayed } = await log.describeConsumer('jobs', 'worker')
  return delayed.map(({ sequence, attempts }) => [sequence, attempts])
}

async function originIn(log: EventLogApi): Promise<DeadLetterOrigin> {
  const [letter] = await eventsOf(log, 'dead')
  return letter!.metadata!['deadLetter'] as DeadLetterOrigin
}
