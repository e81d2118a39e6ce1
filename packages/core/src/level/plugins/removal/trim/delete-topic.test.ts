import { MemoryLevel } from 'memory-level'
import { expect, onTestFinished, test, vi } from 'vitest'
import { EventLog } from '../../../event-log.js'
import { EventCopies } from './event-copies.js'

test('a follower passes a topic whose deletion has only trimmed it so far', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  for (let batch = 0; batch < 25; batch++)
    await log.append('orders', Array(100).fill('x'.repeat(200)))
  await log.append('jobs', ['first', 'second'])
  await log.append('orders', 'last')
  const follower = log.read('*', { follow: true })[Symbol.asyncIterator]()
  await follower.next()

  const [trimmed, passed] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
  const erase = vi.spyOn(EventCopies.prototype, 'erase').mockImplementationOnce(() => {
    trimmed.resolve()
    return passed.promise
  })
  onTestFinished(() => erase.mockRestore())
  const deletion = log.deleteTopic('jobs')
  await trimmed.promise
  const topics: string[] = []
  try {
    for await (const event of follower) {
      if (event.text() === 'last') break
      topics.push(event.topic)
    }
  } finally {
    passed.resolve()
    await deletion
  }
  expect(topics).toEqual(Array(2499).fill('orders'))
})
