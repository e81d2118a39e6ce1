import { EventLog } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { expect, test, vi } from 'vitest'
import { LogHistory } from './log-history.js'

test('a log has had an event that a trim removes, also before its description shows the trim', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('orders', ['Faust', 'Egmont'])
  const [first] = await log.read('orders').toArray()
  const before = await log.describe('orders')
  await log.trim('orders', { before: 2 })
  vi.spyOn(log, 'describe').mockResolvedValue(before)
  expect(await new LogHistory(log, 'orders').hasHad(first!)).toBe(true)
})
