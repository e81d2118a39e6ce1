import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { EventLog } from '../../index.js'
import { manualClock } from '../../testing.js'

it.for([
  { topics: 200, hours: 3, readsMax: 20 },
  { topics: 10, hours: 50, readsMax: 30 },
])(
  'describes $topics topics of $hours hours at once as it does one by one',
  async ({ topics, hours, readsMax }) => {
    const [database, clock] = [new MemoryLevel(), manualClock()]
    const first = await EventLog.open(database, { clock })
    const names = Array.from({ length: topics }, (_, at) => `order-${at}`)
    for (let hour = 0; hour < hours; hour++) {
      await first.appendAll(names.map((topic) => ({ topic, payloads: [topic, 'x'] })))
      clock.advance(3_600_000)
    }
    await first.trim('order-1', { before: 2 })
    await first.trim('order-2', { before: 'end' })
    const describe = (log: EventLog) => Promise.all(names.map((topic) => log.describe(topic)))
    const expected = await describe(first)
    await first.close()
    await using log = await EventLog.open(database, { readOnly: true })
    const { storeReads } = log.status()
    expect(await describe(log)).toEqual(expected)
    expect(log.status().storeReads - storeReads).toBeLessThan(readsMax)
  },
)
