import { MemoryLevel } from 'memory-level'
import { expect, test, vi } from 'vitest'
import { EventLog } from '../../../event-log.js'

test('an export fetches many small blocks at once, but never the large events of several commits', async () => {
  const level = new MemoryLevel()
  await using log = await EventLog.open(level)
  await Promise.all(Array.from({ length: 500 }, (_, number) => log.append(`order-${number}`, 'x')))
  const large = new Uint8Array(1024 * 1024)
  for (let count = 0; count < 4; count++) await log.append('photos', large)
  const [get, getMany] = [vi.spyOn(level, 'get'), vi.spyOn(level, 'getMany')]

  expect(await log.exportTo(() => undefined)).toMatchObject({ events: 504 })

  expect(get.mock.calls.length + getMany.mock.calls.length).toBeLessThan(30)
  const sizes = getMany.mock.settledResults.map(({ value }) =>
    (value as (Uint8Array | undefined)[]).reduce((sum, bytes) => sum + (bytes?.length ?? 0), 0),
  )
  expect(Math.floor(Math.max(...sizes) / large.length)).toBe(1)
})
