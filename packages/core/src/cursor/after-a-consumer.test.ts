import { MemoryLevel } from 'memory-level'
import { expect, test } from 'vitest'
import { iterate, nextOf } from '../../conformance/support.js'
import { EventLog } from '../index.js'
import { manualClock } from '../testing.js'

const topics = ['A', 'B']
const onlyA = { match: { types: ['A'] }, maxAttempts: 5, deadLetter: 'dead' }

/** Leaves three delayed events of A. The consumer has passed or handled two of B between them. */
async function delay(log: EventLog, options: Partial<typeof onlyA>): Promise<void> {
  for (const type of 'ABABA') await log.append(type, { type })
  const deliveries = iterate(log.consumer(topics, 'worker', options))
  for (let left = options.match ? 3 : 5; left > 0; left--) {
    const delivery = await nextOf(deliveries)
    await (delivery.event.type === 'A' ? delivery.nack({ delayMs: 5000 }) : delivery.ack())
  }
  await deliveries.return!()
}

test.each(['query', 'hold', 'deletion'])(
  'the lag is exact after a commit, with a %s',
  async (how) => {
    await using log = await EventLog.open(new MemoryLevel(), { clock: manualClock() })
    await delay(log, how === 'deletion' ? {} : onlyA)
    const cursor = log.cursor(topics, 'worker', { hold: how === 'hold' })
    await cursor.commit((await log.read('A').toArray())[0]!)
    if (how === 'deletion') await log.deleteTopic('B')
    expect(await log.cursors()).toMatchObject([{ lag: 2, retrying: 2, inFlight: 2 }])
    expect(await cursor.lag()).toBe(2)
  },
)

test.each([undefined, { types: ['B'] }])(
  'a hold for %j leaves passed events undelivered',
  async (match) => {
    const clock = manualClock()
    await using log = await EventLog.open(new MemoryLevel(), { clock })
    await delay(log, onlyA)
    for (const query of [{ types: topics }, match])
      await log.cursor(topics, 'worker', { hold: true, match: query }).read().toArray()
    await log.trim('B', { before: 3 })
    expect(await log.read('B').toArray()).toHaveLength(2)
    expect(await log.cursors()).toMatchObject([{ retrying: 3 }])
    clock.advance(5000)
    const worker = log.consumer(topics, 'worker', onlyA)
    const attempts: number[] = []
    const running = worker.run((_, { attempt }) => attempts.push(attempt))
    await worker.idle()
    await worker.close()
    await running
    expect(attempts).toEqual([2, 2, 2])
    expect(await log.read('dead').toArray()).toEqual([])
  },
)
