import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { FaultyLevel } from '../../tests-support/faulty-level.js'
import { EventLog } from '../index.js'

it('lists a topic as trimmed as soon as a reader can miss its events', async () => {
  const level = new FaultyLevel(new MemoryLevel())
  await using log = await EventLog.open(level)
  await log.append('orders', ['Faust', 'Egmont'])
  let trimmed = log.topics({ trimmedAfter: 0n })
  expect(await trimmed).toEqual([])
  level.faults.write = async (operations, write) => {
    level.faults.write = undefined
    await write(operations)
    trimmed = log.topics({ trimmedAfter: 0n })
  }
  await log.trim('orders', { before: 2 })
  expect(await trimmed).toEqual(['orders'])
})

it('a read from a sequence that was just trimmed returns no earlier event', async () => {
  const level = new FaultyLevel(new MemoryLevel())
  await using log = await EventLog.open(level)
  for (const title of ['Faust', 'Egmont', 'Tasso', 'Stella', 'Clavigo'])
    await log.append('orders', title)
  await log.read('orders').toArray()
  let sequences: number[] = []
  level.faults.write = async (operations, write) => {
    level.faults.write = undefined
    await write(operations)
    sequences = (await log.read('orders', { from: 3 }).toArray()).map(({ sequence }) => sequence)
  }
  await log.trim('orders', { before: 5 })
  expect(sequences).toEqual([5])
})
