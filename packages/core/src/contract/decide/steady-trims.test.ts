import { MemoryLevel } from 'memory-level'
import { expect, it, vi } from 'vitest'
import { EventLog, decide } from '../../index.js'

it('a decision ends on a topic that gains and loses an event before each read', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('prices', new Array(10).fill('price'))
  const read = log.read.bind(log)
  vi.spyOn(log, 'read').mockImplementation((topic, options) => {
    const reader = read(topic, options)
    const toArray = reader.toArray.bind(reader)
    reader.toArray = async () => {
      const { lastSequence } = await log.append('prices', 'price')
      await log.trim('prices', { before: lastSequence - 9 })
      return toArray()
    }
    return reader as never
  })
  const count = {
    in: 'prices',
    skipTrimmed: true,
    initial: () => 0,
    evolve: (sum: number) => sum + 1,
    attemptsMax: 5,
  }
  expect((await decide(log, 'orders', count, () => [])).state).toBe(10)
})
