import { expect, it } from 'vitest'
import { appendId, keyspaces } from './keyspace.js'
import { RemovedEvents } from './removed-events.js'

const { events } = keyspaces('')
const block = (topic: string, id: bigint) => appendId(events.topicPrefix(topic), id)

it('a topic has one range, from the first to the last block that was removed', () => {
  const removed = new RemovedEvents(events)
  for (const id of [5n, 9n, 7n]) removed.noteBlock(block('orders', id))
  removed.noteBlock(block('mails', 3n))
  expect(removed.ranges()).toEqual([
    {
      topic: 'orders',
      range: { gte: block('orders', 5n).slice(0, -1), lte: block('orders', 9n) },
      entries: 3,
    },
    {
      topic: 'mails',
      range: { gte: block('mails', 3n).slice(0, -1), lte: block('mails', 3n) },
      entries: 1,
    },
  ])
})

it('what was removed during a compaction waits for the next one', () => {
  const removed = new RemovedEvents(events)
  removed.noteBlock(block('orders', 5n))
  removed.take(removed.ranges()[0]!)
  removed.noteBlock(block('orders', 6n))
  expect(removed.ranges()).toHaveLength(1)
  removed.take(removed.ranges()[0]!)
  expect(removed.ranges()).toEqual([])
})

it('keys that are no blocks are left out, such as those that a compaction deletes', () => {
  const removed = new RemovedEvents(events)
  removed.changes.add(() => expect.unreachable())
  for (const key of [events.topicPrefix('orders'), block('orders', 5n)]) {
    removed.noteBlock(new Uint8Array([...key, ...new Uint8Array(9)]))
  }
  expect(removed.ranges()).toEqual([])
})
