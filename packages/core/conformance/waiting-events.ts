/** The length of a consumer's queue, and the time of its oldest event. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { ConsumerApi, ConsumerOptions } from '../src/contract/api/consumer-api.js'
import type { CursorDescription } from '../src/contract/api/cursor-api.js'
import type { ReadTopics } from '../src/contract/api/read-api.js'
import { waitingCountMax } from '../src/contract/limits.js'
import { assertEqual } from './assert.js'
import { HeldJobs } from './held-jobs.js'
import type { Suite } from './suite.js'

const hourMs = 3_600_000

export function waitingEventTests({ group, test }: Suite): void {
  group('consumer: waiting events', () => {
    for (const [kind, topics] of [
      ['one topic', 'a'],
      ['several topics', { prefix: 'a' }],
    ] as const) {
      for (const match of [{ types: ['Job'] }, { tags: ['job:yes'] }]) {
        test(`only the events of ${kind} that match ${JSON.stringify(match)} wait`, async ({
          log,
        }) => {
          const worker = await pausedWorker(log, topics, { match })
          const events = Array.from({ length: 303 }, (_, index) =>
            index % 101 === 1
              ? { type: 'Job', tags: ['job:yes'] }
              : { type: 'Other', tags: ['job:no'] },
          )
          await log.append('a', events)
          await log.append('other', events)
          assertEqual(await countsOf(log), { waiting: 3 })
          await worker.close({ timeoutMs: hourMs })
          assertEqual(await countsOf(log), { waiting: 3 })
        })
      }

      test(
        `running, retrying and finished events of ${kind} do not wait`,
        { needs: ['clock'] },
        async (s) => {
          const { log, clock } = s
          for (const text of ['retries', 'is done', 'runs', 'waits', 'waits too']) {
            await log.append('a', text)
            clock.advance(1000)
          }
          const jobs = new HeldJobs(log)
          jobs.start(topics, { maxInFlight: 1 })
          await (await jobs.next()).end(({ nack }) => nack({ delayMs: hourMs }))
          await jobs.finish(1)
          await jobs.next()
          const { waiting, retrying, oldestWaitingAt } = await listed(
            log,
            ({ running }) => running === 1,
          )
          assertEqual([waiting, retrying], [2, 1])
          assertEqual(oldestWaitingAt, (await log.seek('a', 4))!.time)
        },
      )

      test(`trimmed events of ${kind} do not wait`, async ({ log }) => {
        await log.append('a', ['1', '2', '3'])
        const ended = log.consumer(topics, 'worker', { hold: false, maxInFlight: 1 })
        await ended[Symbol.asyncIterator]().next()
        await ended.close()
        assertEqual(await countsOf(log), { waiting: 3 })
        await log.trim('a', { before: (await log.seek('a', 3))!.id })
        assertEqual(await countsOf(log), { waiting: 1 })
        await log.trim('a', { before: (await log.seek('a', 3))!.id + 1n })
        const { waiting, oldestWaitingAt } = await listed(log)
        assertEqual([waiting, oldestWaitingAt], [0, undefined])
      })

      test(`redacted events of ${kind} do not wait`, async ({ log }) => {
        const events = ['gone', 'gone', 'kept', 'gone', 'kept'].map((tag) => ({ tags: [tag] }))
        await log.append('a', events)
        await log.append('other', events)
        const ended = log.consumer(topics, 'worker', { maxInFlight: 1 })
        await ended[Symbol.asyncIterator]().next()
        await ended.close()
        await log.redact('*', { match: { tags: ['gone'] }, reason: 'Cancelled', keepTags: [] })
        assertEqual(await countsOf(log), { waiting: 2 })
        const { backlog } = await log.describeConsumer(topics, 'worker', {
          backlog: true,
          limit: 2,
        })
        assertEqual(
          backlog!.waiting.map(({ sequence }) => sequence),
          [3, 5],
        )
        await log.redact('a', { match: { tags: ['kept'] }, reason: 'Cancelled', keepTags: [] })
        const { waiting, oldestWaitingAt } = await listed(log)
        assertEqual([waiting, oldestWaitingAt], [0, undefined])
      })

      test(`a dead letter of ${kind} waits only after its replay`, async ({ log }) => {
        await log.append('a', 'fails')
        const options = { maxAttempts: 1, deadLetter: 'a-failed' }
        for await (const { nack } of log.consumer(topics, 'worker', options)) {
          await nack()
          break
        }
        assertEqual(await countsOf(log), { waiting: 0 })
        await log.replayDeadLetters('a-failed')
        const { waiting, oldestWaitingAt } = await listed(log)
        assertEqual([waiting, oldestWaitingAt], [1, (await log.seek('a-failed', 1))!.time])
      })

      test(`a count of ${kind} with a query stops at its bound, and says so`, async ({ log }) => {
        await pausedWorker(log, topics, { match: { types: ['Job'] } })
        await log.append(
          'a',
          Array.from({ length: waitingCountMax }, () => ({ type: 'Job' })),
        )
        assertEqual(await countsOf(log), { waiting: waitingCountMax })
        await log.append('a', { type: 'Job' })
        assertEqual(await countsOf(log), { waiting: waitingCountMax, isWaitingPartial: true })
      })
    }

    test('the count of one topic without a query has no bound', async ({ log }) => {
      await pausedWorker(log, 'a', {})
      await log.append('a', Array<string>(waitingCountMax + 5).fill('job'))
      assertEqual(await countsOf(log), { waiting: waitingCountMax + 5 })
    })

    test('no events wait for the cursors of workflows and replays that only mark a place', async ({
      log,
    }) => {
      await log.append('a', ['1', '2'])
      await log.append('b', ['1', '2'])
      await log.cursor('a', 'dead-letter-replay').seek('start')
      await log.cursor('a', 'keeper', { hold: true }).seek('start')
      await log.cursor('b', 'keeper').seek('start')
      const queues = (await log.cursors()).map(({ lag, waiting, oldestWaitingAt }) => ({
        lag,
        waiting,
        hasAge: oldestWaitingAt !== undefined,
      }))
      const marker = { lag: 2, waiting: 0, hasAge: false }
      assertEqual(queues, [marker, marker, { lag: 2, waiting: 2, hasAge: true }])
    })

    test('a new query replaces the earlier one', async ({ log }) => {
      await log.append('a', { type: 'Old' })
      // The log remembers the earlier query for this retry.
      for await (const { nack } of log.consumer('a', 'worker', { match: { types: ['Old'] } })) {
        await nack({ delayMs: hourMs })
        break
      }
      await pausedWorker(log, 'a', { match: { types: ['New'] } })
      await log.append('a', [{ type: 'Old' }, { type: 'Old' }, { type: 'New' }])
      assertEqual(await countsOf(log), { waiting: 1 })
    })
  })
}

/** Returns a worker that has finished one job, so that the log knows its query. */
async function pausedWorker(
  log: EventLogApi,
  topics: ReadTopics,
  options: Pick<ConsumerOptions, 'match'> & { match?: { types?: string[]; tags?: string[] } },
): Promise<ConsumerApi> {
  const { types = ['Job'], tags = [] } = options.match ?? {}
  await log.append('a', { type: types[0]!, tags })
  const jobs = new HeldJobs(log)
  const worker = jobs.start(topics, options)
  await jobs.finish(1)
  await log.pauseConsumer(topics, 'worker')
  return worker
}

/** A client tells its server a little later that a job has begun. */
async function listed(
  log: EventLogApi,
  isReady: (cursor: CursorDescription) => boolean = () => true,
): Promise<CursorDescription> {
  for (;;) {
    const cursor = (await log.cursors()).find(({ consumer }) => consumer === 'worker')!
    if (isReady(cursor)) return cursor
  }
}

async function countsOf(log: EventLogApi): Promise<object> {
  const { waiting, isWaitingPartial } = await listed(log)
  return { waiting, ...(isWaitingPartial && { isWaitingPartial }) }
}
