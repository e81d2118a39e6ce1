import { setImmediate } from 'node:timers/promises'
import { MemoryLevel } from 'memory-level'
import { expect, test, vi } from 'vitest'
import { FaultyLevel } from '../../../tests-support/faulty-level.js'
import { EventLog } from '../event-log.js'

test('what is appended while the store is read to its end is not left out', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  const events = log.read('orders', { follow: true })[Symbol.asyncIterator]()
  await log.append('orders', Uint8Array.of(1))
  await events.next()
  const next = events.next()
  await log.append('orders', Uint8Array.of(2))
  expect((await next).value?.payload).toEqual(Uint8Array.of(2))
})

test('other calls know an event by the time that a reader has it', async () => {
  const level = new FaultyLevel(new MemoryLevel())
  await using log = await EventLog.open(level)
  await log.append('orders', 'first')
  const countTwice = async (): Promise<number[]> => [
    (await log.read('*').toArray()).length,
    (await log.describe('orders')).count,
  ]
  let counts: Promise<number[]> | undefined
  level.faults.write = async (operations, write) => {
    await write(operations)
    counts ??= countTwice()
    await setImmediate()
  }
  await log.append('orders', 'second')
  expect(await counts).toEqual([2, 2])
})

test('a read does not go on in a topic that was made anew during one of its steps', async () => {
  const level = new FaultyLevel(new MemoryLevel())
  await using log = await EventLog.open(level)
  await log.append('orders', 'old')
  const iterate = level._iterator.bind(level)
  vi.spyOn(level, '_iterator').mockImplementationOnce((range) => {
    const iterator = iterate(range)
    const next = iterator._nextv.bind(iterator)
    vi.spyOn(iterator, '_nextv').mockImplementationOnce(async (size) => {
      const entries = await next(size)
      await log.deleteTopic('orders')
      await log.append('orders', 'new')
      return entries
    })
    return iterator
  })
  const texts: string[] = []
  for await (const ranges of log.read('orders').blocks()) {
    for (const range of ranges) texts.push(...range.events().map((event) => event.text()))
  }
  expect(texts).toEqual(['old'])
})
