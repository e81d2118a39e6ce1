import { setImmediate as nextTurn } from 'node:timers/promises'
import { MemoryLevel } from 'memory-level'
import { expect, it, vi } from 'vitest'
import { FaultyLevel } from '../../../tests-support/faulty-level.js'
import { EventLog } from '../../index.js'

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

it('a query knows of a trim that has overtaken it before its write ends', async () => {
  const level = new FaultyLevel(new MemoryLevel())
  await using log = await EventLog.open(level)
  // A query reads a long topic in several steps.
  await log.append('orders', new Array(4200).fill('other'))
  for (let at = 0; at < 100; at++) await log.append('orders', { type: 'Placed' })
  const reader = log.read('orders', { match: { types: ['Placed'] } })
  const blocks = reader.blocks()
  await blocks.next()
  let ending: Promise<unknown> | undefined
  level.faults.write = async (operations, write) => {
    level.faults.write = undefined
    await write(operations)
    ending = blocks.next()
    for (let turn = 0; turn < 20; turn++) await nextTurn()
  }
  await log.trim('orders', { before: 4301 })
  await ending
  expect(reader.hasTornBlocks).toBe(true)
})

it.each([1, 2])(
  'a query of a follower has no gap if a trim overtakes its step %i',
  async (step) => {
    const views = { keyEncoding: 'view', valueEncoding: 'view' }
    const [original, copy] = [new MemoryLevel(views), new MemoryLevel(views)]
    const level = Object.assign(new FaultyLevel(copy), {
      localCopy: { database: copy, prefix: new Uint8Array() },
    })
    // The follower's log does not hear of these writes.
    const replicate = async (): Promise<void> => {
      await copy.clear()
      for await (const [key, value] of original.iterator()) await copy.put(key, value)
    }
    await using log = await EventLog.open(original)
    await log.append('orders', new Array(4200).fill('other'))
    for (let at = 0; at < 100; at++) await log.append('orders', { type: 'Placed' })
    await replicate()
    await using follower = await EventLog.open(level, { readOnly: true })
    await log.trim('orders', { before: 4291 })
    const getMany = level._getMany.bind(level)
    let steps = 0
    vi.spyOn(level, '_getMany').mockImplementation(async (keys) => {
      const values = await getMany(keys)
      if (Buffer.from(keys[0]!).includes('!events!') && ++steps === step) await replicate()
      return values
    })
    expect(await follower.read('orders', { match: { types: ['Placed'] } }).toArray()).toHaveLength(
      10,
    )
  },
)
