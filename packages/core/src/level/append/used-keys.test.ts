import { MemoryLevel } from 'memory-level'
import { expect, test, vi } from 'vitest'
import { EventLog } from '../event-log.js'

test('a new idempotency key reads no events, although the store has no event index', async () => {
  const level = new MemoryLevel()
  await using log = await EventLog.open(level)
  for (const key of ['a', 'b', 'c']) await log.append('scans', key, { idempotencyKey: key })
  const iterator = vi.spyOn(level, 'iterator')
  expect((await log.append('scans', 'd', { idempotencyKey: 'd' })).repeated).toBe(false)
  expect(iterator).not.toHaveBeenCalled()
  expect((await log.append('scans', 'a', { idempotencyKey: 'a' })).repeated).toBe(true)
})
