import { EventLog } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { expect, test } from 'vitest'
import { Continuity } from './continuity.js'
import { LogHistory } from './log-history.js'

test('a gap is found also between two events of one batch', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('orders', ['a', 'b', 'c', 'd'])
  const [first, second, , fourth] = await log.read('orders').toArray()
  // This trim overtakes a read that has the second event already.
  await log.trim('orders', { before: 4 })
  const last = { topic: 'orders', sequence: 1, logId: log.id }
  const progress = { version: 1, lastId: first!.id, last }
  const continuity = new Continuity({
    name: 'tally',
    history: new LogHistory(log, 'orders'),
    isOfOneTopic: true,
    match: undefined,
    skipTrimmed: false,
    onError: () => undefined,
    storedProgress: () => Promise.resolve(progress),
  })
  await expect(continuity.check(progress, [second!, fourth!])).rejects.toThrow('has missed events')
})
