import { MemoryLevel } from 'memory-level'
import { expect, test } from 'vitest'
import { EventLog } from '../../level/event-log.js'
import type { WaitingEvent } from '../api/waiting-event.js'
import type { StarLog } from './star-topics.js'
import { wholeScheduledList } from './whole-lists.js'

const dayMs = 86_400_000

/** Lists the scheduled events one at a time, and calls `change` after each page. */
function listDuring(
  log: EventLog,
  change: (page: number) => Promise<void>,
): Promise<WaitingEvent[]> {
  let pages = 0
  return wholeScheduledList({} as StarLog, '*', undefined, async (options) => {
    const page = await log.scheduled('a', { ...options, limit: 1 })
    await change(++pages)
    return page
  })
}

test('a scheduled event that is replaced between two pages is listed once', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  await log.schedule('a', 'old', { key: 'moved', delayMs: dayMs })
  await log.schedule('a', 'kept', { key: 'kept', delayMs: 2 * dayMs })
  const events = await listDuring(log, async (page) => {
    if (page === 1) await log.schedule('a', 'new', { key: 'moved', delayMs: 3 * dayMs })
  })
  expect(events.map((event) => event.text())).toEqual(['kept', 'new'])
})

test('the list of scheduled events ends, although new ones keep coming', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  const add = (day: number): Promise<void> =>
    log.schedule('a', 'job', { key: `${day}`, delayMs: (day + 1) * dayMs })
  await add(0)
  expect((await listDuring(log, add))[0]!.key).toBe('0')
})
