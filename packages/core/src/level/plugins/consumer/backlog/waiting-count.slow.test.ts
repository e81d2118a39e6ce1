import { MemoryLevel } from 'memory-level'
import { expect, test } from 'vitest'
import { countedEventsMax } from '../../../../contract/limits.js'
import { EventLog } from '../../../event-log.js'

function openLog(): Promise<EventLog> {
  return EventLog.open(new MemoryLevel({ keyEncoding: 'view', valueEncoding: 'view' }))
}

const many = countedEventsMax + 500

test.each(['a', { prefix: 'a' }])(
  'the count for %j passes more delayed retries than it may read',
  async (topics) => {
    await using log = await openLog()
    await log.append(
      'a',
      Array.from({ length: many + 2 }, () => ({ type: 'Job' })),
    )
    const options = { match: { types: ['Job'] }, maxInFlight: 10_000 }
    const nacks: Promise<void>[] = []
    for await (const { event, nack } of log.consumer(topics, 'worker', options)) {
      // The first event stays open, so that the count begins before the retries.
      if (event.sequence > 1) nacks.push(nack({ delayMs: 3_600_000 }))
      if (nacks.length === many) break
    }
    await Promise.all(nacks)
    const [listed] = await log.cursors()
    expect([listed!.waiting, listed!.isWaitingPartial]).toEqual([2, undefined])
  },
)

test('a worker finds its jobs by their tags, and without one the count stops at a bound', async () => {
  await using log = await openLog()
  const job = { tags: ['for:worker'] }
  await log.append('a', job)
  const worker = log.consumer('a', 'worker', { match: job })
  void worker.run(() => undefined)
  await worker.idle()
  await log.pauseConsumer('a', 'worker')
  await log.append('a', Array<string>(many).fill('other'))
  await log.append('a', job)
  const counts = async (): Promise<unknown[]> => {
    const [listed] = await log.cursors()
    return [listed!.waiting, listed!.isWaitingPartial]
  }
  expect(await counts()).toEqual([1, undefined])
  await worker.close()
  expect(await counts()).toEqual([0, true])
})

test('the lag in a list stops at a bound of topics, and that of a cursor does not', async () => {
  await using log = await openLog()
  const cursor = log.cursor({ prefix: 'order-' }, 'reader')
  await cursor.seek('start')
  await Promise.all(Array.from({ length: many }, (_, at) => log.append(`order-${at}`, 'placed')))
  expect(await log.cursors()).toMatchObject([{ lag: countedEventsMax, isLagPartial: true }])
  expect(await cursor.lag()).toBe(many)
})
