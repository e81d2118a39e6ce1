import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { EventLog } from '../../level/event-log.js'
import { type WatchedCursor, watchGaps } from './missed-events.js'

it.each([
  { lost: 0, left: 0 },
  { lost: 0, left: 1 },
  { lost: 1, left: 0 },
  { lost: 1, left: 1 },
  { lost: 2, left: 1 },
  { lost: 3, left: 1 },
])('a read stops only if it has lost events ($lost lost, $left left)', async ({ lost, left }) => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.append('orders', Array(1 + lost + left).fill('placed'))
  const start = (await log.seek('orders', 'start'))!
  const cursor = log.cursor('orders', 'mailer') as WatchedCursor
  await cursor.commit(start)
  await log.trim('orders', { before: lost + 2 })
  const read = {
    cursor,
    start,
    isChosen: false,
    follow: true,
    hasQuery: false,
    skipTrimmed: false,
    hasEnded: () => false,
  }
  const gap = await watchGaps(log, read)!(await log.read('orders').toArray(), {
    isCovered: false,
    isLast: true,
  })
  expect(gap?.error.code).toBe(lost === 0 ? undefined : 'GOETHE_EVENT_NOT_FOUND')
})
