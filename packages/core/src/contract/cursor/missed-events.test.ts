import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { EventLog } from '../../level/event-log.js'
import { type WatchedCursor, watchGaps } from './missed-events.js'

it.each([0, 1, 2, 3])('a read stops only if it has lost events (%i lost)', async (lost) => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('orders', Array(lost + 2).fill('placed'))
  const start = (await log.seek('orders', 'start'))!
  await log.trim('orders', { before: lost + 2 })
  const cursor = log.cursor('orders', 'mailer') as WatchedCursor
  const read = {
    cursor,
    start,
    isChosen: false,
    follow: true,
    hasQuery: false,
    skipTrimmed: false,
    hasEnded: () => false,
  }
  const gap = await watchGaps(log, read)!(await log.read('orders').toArray())
  expect(gap?.error.code).toBe(lost === 0 ? undefined : 'GOETHE_EVENT_NOT_FOUND')
})
