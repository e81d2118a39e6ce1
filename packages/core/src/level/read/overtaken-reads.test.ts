/** Reads in which the topic changes between two of their steps. */
import { MemoryLevel } from 'memory-level'
import { describe, expect, it, vi } from 'vitest'
import { FaultyLevel, holdNextWrite } from '../../../tests-support/faulty-level.js'
import { EventLog, type LogEvent, type ReadOptions } from '../../index.js'
import { shortTopicEventsMax } from '../state/tuning.js'
import { manualClock } from '../../testing.js'

// A block may begin with trimmed events. Only the topic's record tells, and a deletion removes it.
describe.each(['deleted', 'deleted and made anew'])('a topic that is %s during a read', (fate) => {
  it.for<[string, ReadOptions]>([
    ['*', { match: { types: ['Old'] } }],
    ['orders', { reverse: true }],
  ])('of %s with %o shows no trimmed event', async ([topics, options]) => {
    const level = new FaultyLevel(new MemoryLevel())
    await using log = await EventLog.open(level)
    const event = { type: 'Old', payload: '' }
    await log.append('orders', new Array(shortTopicEventsMax + 10).fill(event))
    await log.trim('orders', { before: 3 })
    let deletions = 0
    const overtaken = async <Found>(reading: Promise<Found>): Promise<Found> => {
      const found = await reading
      if (deletions++ > 0) return found
      await log.deleteTopic('orders')
      if (fate !== 'deleted') await log.append('orders', 'new')
      return found
    }
    const getMany = level._getMany.bind(level)
    const iterate = level._iterator.bind(level)
    vi.spyOn(level, '_getMany').mockImplementation(async (keys) => {
      const isOfBlocks = Buffer.from(keys[0]!).includes('!events!')
      return isOfBlocks ? overtaken(getMany(keys)) : getMany(keys)
    })
    vi.spyOn(level, '_iterator').mockImplementation((range) => {
      const iterator = iterate(range)
      const next = iterator._nextv.bind(iterator)
      if (range.reverse) iterator._nextv = (size) => overtaken(next(size))
      return iterator
    })
    const events = await log.read(topics, options).toArray()
    expect(deletions).toBeGreaterThan(0)
    expect(events.filter(({ type, sequence }) => type === 'Old' && sequence < 3)).toEqual([])
  })
})

type Find = (log: EventLog, topic: string) => Promise<LogEvent | undefined>

const lastOf: Find = async (log, topic) =>
  (await log.read(topic, { from: 9, reverse: true }).toArray())[0]

it.for<[string, Find, (number | undefined)[]]>([
  ['the next event', (log, topic) => log.seek(topic, 9), [undefined]],
  ['the previous event', (log, topic) => log.seek(topic, 9, { nearest: 'previous' }), [1, 3]],
  ['a reverse read', lastOf, [1, 3]],
])('%s from a sequence behind the end is never within an append', async ([, find, right]) => {
  const level = new FaultyLevel(new MemoryLevel())
  await using log = await EventLog.open(level, { clock: manualClock() })
  const after = async (microtasks: number): Promise<void> => {
    for (let left = microtasks; left > 0; left--) await Promise.resolve()
  }
  const found = new Set<number | undefined>()
  // Each search begins a microtask later, so the append ends at each of its steps.
  for (let delay = 0; delay < 200; delay++) {
    const topic = `order-${delay}`
    await log.append(topic, 'one')
    const write = holdNextWrite(level)
    const appending = log.append(topic, ['two', 'three'])
    await write.held
    const finding = after(delay).then(() => find(log, topic))
    await Promise.all([finding, after(80).then(write.release), appending])
    found.add((await finding)?.sequence)
  }
  expect([...found]).toEqual(right)
})
