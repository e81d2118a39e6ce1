/** What a log tells of the events that workers are handling. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { RunningEvent } from '../src/contract/api/consumer-api.js'
import type { ReadTopics } from '../src/contract/api/read-api.js'
import { dateOf } from '../src/contract/clock.js'
import { assertEqual } from './assert.js'
import { HeldJobs } from './held-jobs.js'
import type { Suite } from './suite.js'
import { numbered } from './support.js'

export function runningEventTests({ group, test }: Suite): void {
  group('consumer: running events', () => {
    test(
      'each has its attempt and its start, the oldest first',
      { needs: ['clock'] },
      async (s) => {
        const { log, clock } = s
        const topics = ['a', 'b']
        const jobs = new HeldJobs(log)
        jobs.start(topics, {}, 2)
        const early = dateOf(clock.now())
        await log.append('a', 'a1')
        const a = await jobs.next()
        await log.append('b', 'b1')
        const b = await jobs.next()
        await runningOf(log, topics, 2)
        clock.advance(2000)
        await a.end(({ nack }) => nack({ delayMs: 0 }))
        await jobs.next()
        const late = dateOf(clock.now())
        const expected = [
          { topic: 'b', id: b.delivery.event.id, sequence: 1, attempt: 1, startedAt: early },
          { topic: 'a', id: a.delivery.event.id, sequence: 1, attempt: 2, startedAt: late },
        ]
        assertEqual(await runningOf(log, topics, 2), expected)
        const { running } = await log.describeConsumer(topics, 'worker', { limit: 1 })
        assertEqual(running, expected.slice(0, 1))
      },
    )

    test('prefetched and finished events are not among them', async ({ log }) => {
      await log.append('a', numbered('a', 5))
      const jobs = new HeldJobs(log)
      jobs.start('a')
      const first = await jobs.next()
      await jobs.assertNone()
      assertEqual(
        (await runningOf(log, 'a', 1)).map(({ sequence }) => sequence),
        [1],
      )
      assertEqual((await log.cursors())[0]!.running, 1)
      await first.end()
      await jobs.finish(4)
      assertEqual(await runningOf(log, 'a', 0), [])
      assertEqual((await log.cursors())[0]!.running, undefined)
    })
  })
}

/** Waits for at least so many, because a worker in another process reports a start after it. */
async function runningOf(
  log: EventLogApi,
  topics: ReadTopics,
  count: number,
): Promise<RunningEvent[]> {
  for (;;) {
    const { running } = await log.describeConsumer(topics, 'worker')
    if (running.length >= count) return running
  }
}
