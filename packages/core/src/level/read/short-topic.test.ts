import { MemoryLevel } from 'memory-level'
import { describe, expect, it, vi } from 'vitest'
import { FaultyLevel, holdNextWrite } from '../../../tests-support/faulty-level.js'
import { EventLog, type LogEvent } from '../../index.js'
import { blockBytesMax } from '../append/tuning.js'
import { views } from '../store/database.js'
import { keyspaces } from '../store/keyspace.js'
import { manualClock } from '../../testing.js'

const texts = Array.from({ length: 10 }, (_, step) => `step ${step}`)
const textsOf = (events: LogEvent[]): string[] => events.map((event) => event.text())
const open = (level: MemoryLevel): Promise<EventLog> =>
  EventLog.open(level, { clock: manualClock() })

async function stored(): Promise<MemoryLevel> {
  const level = new MemoryLevel()
  await using log = await open(level)
  for (const text of texts) await log.append('order-1', text)
  return level
}

describe('the first load of a short topic, on a database without an index,', () => {
  it.for([{}, { limit: 20 }])(
    'with %o reads two keys and two ranges, and its command nothing more',
    async (options) => {
      const level = await stored()
      await using log = await open(level)
      const spies = [
        vi.spyOn(level, 'get'),
        vi.spyOn(level, 'getMany'),
        vi.spyOn(level, 'iterator'),
      ]
      expect(textsOf(await log.read('order-1', options).toArray())).toEqual(texts)
      await log.append('order-1', 'paid', { expect: 10 })
      expect(spies.map(({ mock }) => mock.calls.length)).toEqual([2, 0, 2])
      expect(textsOf(await log.read('order-1').toArray())).toEqual([...texts, 'paid'])
    },
  )

  it('gives each reader its own bytes', async () => {
    await using log = await open(await stored())
    const load = (): Promise<LogEvent[]> => log.read('order-1').toArray()
    const [first, second] = await Promise.all([load(), load()])
    for (const { payload } of first) payload.fill(0)
    for (const events of [second, await load(), await log.read('*').toArray()]) {
      expect(textsOf(events)).toEqual(texts)
    }
  })

  it.for([0, 4, 9])('notices that block %i is missing', async (index) => {
    const level = await stored()
    await level.open()
    const keys = await level.keys<Uint8Array>({ ...keyspaces('').events.range(), ...views }).all()
    await level.del(keys[index]!, views)
    await using log = await open(level)
    await expect(log.read('order-1').toArray()).rejects.toMatchObject({ code: 'GOETHE_CORRUPT' })
  })
})

it('a read sees all or nothing of an append that makes its topic long', async () => {
  const level = new FaultyLevel(new MemoryLevel())
  await using log = await EventLog.open(level, { clock: manualClock() })
  const large = new Uint8Array(blockBytesMax)
  const counts = new Set<number>()
  // Each read begins a microtask later, so the append ends at each of its steps.
  for (let delay = 0; !counts.has(3); delay++) {
    const topic = `order-${delay}`
    await log.append(topic, 'opened')
    await log.read(topic).toArray()
    const write = holdNextWrite(level)
    const appending = log.append(topic, [large, large])
    await write.held
    const read = async (): Promise<LogEvent[]> => {
      for (let step = 0; step < delay; step++) await Promise.resolve()
      return log.read(topic, { limit: 5 }).toArray()
    }
    const release = async (): Promise<void> => {
      for (let step = 0; step < 40; step++) await Promise.resolve()
      write.release()
    }
    const [events] = await Promise.all([read(), release(), appending])
    counts.add(events.length)
  }
  expect([...counts]).toEqual([1, 3])
})
