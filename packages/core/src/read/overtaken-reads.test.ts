/** A block may begin with trimmed events. Only the topic's record tells, and a deletion removes it. */
import { MemoryLevel } from 'memory-level'
import { describe, expect, it, vi } from 'vitest'
import { FaultyLevel } from '../../tests-support/faulty-level.js'
import { EventLog, type ReadOptions } from '../index.js'
import { shortTopicEventsMax } from '../limits.js'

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
