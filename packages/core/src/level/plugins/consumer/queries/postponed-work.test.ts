import { MemoryLevel } from 'memory-level'
import { describe, expect, it } from 'vitest'
import { EventLog } from '../../../../index.js'
import { manualClock } from '../../../../testing.js'

describe.each(['jobs', '*'])('an event of %s that was postponed in its first attempt', (topics) => {
  it.each([0, 1000])('for %i ms is not passed over by a narrower query', async (delayMs) => {
    const [level, clock] = [new MemoryLevel(), manualClock()]
    const before = await EventLog.open(level, { clock })
    await before.append('jobs', [{ type: 'Refunded' }, { type: 'Placed' }])
    const [refund] = await before.consumer(topics, 'worker').take(1)
    await refund!.postpone({ delayMs })
    await before.close()
    clock.advance(2000)

    await using log = await EventLog.open(level, { clock })
    const options = { match: { types: ['Placed'] }, maxAttempts: 2, deadLetter: 'dead' }
    const narrow = log.consumer(topics, 'worker', options)
    await (await narrow.take(1))[0]!.ack()
    await narrow.idle()
    expect(await log.read('dead').toArray()).toMatchObject([{ type: 'Refunded' }])
  })

  it('counts as in flight and as retrying, with no attempt', async () => {
    await using log = await EventLog.open(new MemoryLevel(), { clock: manualClock() })
    await log.append('jobs', ['a', 'b', 'c'])
    const [a, , c] = await log.consumer(topics, 'worker').take(3)
    for (const delivery of [a!, c!]) await delivery.postpone({ delayMs: 1000 })
    expect(await log.cursors()).toMatchObject([{ inFlight: 3, retrying: 2, running: 1 }])
    const { delayed } = await log.describeConsumer(topics, 'worker')
    expect(delayed).toMatchObject([{ attempts: 0 }, { attempts: 0 }])
  })
})
