import { setImmediate as nextTurn } from 'node:timers/promises'
import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { FaultyLevel } from '../../../tests-support/faulty-level.js'
import { dateOf } from '../../contract/clock.js'
import { EventLog, type TopicDescription } from '../../index.js'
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

const times = ['2019-05-03', '2019-05-01', '2019-05-02'].map((day) => new Date(day))

/** A log with three late events, each in a block of its own. It has none of them in memory. */
async function withLateEvents() {
  const level = new FaultyLevel(new MemoryLevel())
  {
    await using log = await EventLog.open(level)
    for (const [at, time] of times.entries())
      await log.append('scans', `scan ${at + 1}`.padEnd(70_000), { time })
  }
  return { level, log: await EventLog.open(level, { cacheBytesMax: 0 }) }
}

it('a description that meets the write of a trim has the time of the next event', async () => {
  const { level, log } = await withLateEvents()
  await using _ = log
  let described: Promise<TopicDescription> | undefined
  level.faults.write = async (operations, write) => {
    level.faults.write = undefined
    await write(operations)
    // The store lacks the first event now, but the log's state of the topic still has it.
    described = log.describe('scans')
    for (let turn = 0; turn < 50; turn++) await nextTurn()
  }
  await log.trim('scans', { before: 2 })
  expect((await described)?.first).toMatchObject({ sequence: 2, time: times[1] })
})

it('only the event that a failed trim has hidden has the time of its id', async () => {
  const { level, log } = await withLateEvents()
  await using _ = log
  level.faults.write = async (operations, write) => {
    await write(operations)
    throw new Error('The disk has failed')
  }
  await expect(log.trim('scans', { before: 2 })).rejects.toThrow('The disk has failed')
  const { first, last } = await log.describe('scans')
  expect(first).toMatchObject({ sequence: 1, time: dateOf(first!.id) })
  expect(last.time).toEqual(times[2])
})

it('a damaged event has the time of its id', async () => {
  const { level, log } = await withLateEvents()
  await using _ = log
  level.faults.value = (_key, value) => {
    const at = Buffer.from(value).indexOf('scan 3')
    return at < 0 ? value : Buffer.from(value).fill('?', at, at + 1)
  }
  const { first, last } = await log.describe('scans')
  expect([first?.time, last.time]).toEqual([times[0], dateOf(last.id)])
})
