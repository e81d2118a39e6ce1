import { MemoryLevel } from 'memory-level'
import { expect, it, vi } from 'vitest'
import { EventLog, type LogEvent } from '../../index.js'
import { manualClock } from '../../testing.js'

/** Appends two blocks, and resolves with an id right after the first one. */
async function twoBlocks(level: MemoryLevel): Promise<{ log: EventLog; id: bigint }> {
  const clock = manualClock()
  const log = await EventLog.open(level, { clock })
  const { lastId } = await log.append('plays', 'Faust')
  clock.advance(1000)
  await log.append('plays', 'Egmont')
  return { log, id: lastId + 1n }
}

it('the closest event takes two iterators', async () => {
  const level = new MemoryLevel()
  const filled = await twoBlocks(level)
  await using log = filled.log
  const iterator = vi.spyOn(level, 'iterator')
  expect((await log.seek('plays', filled.id, { nearest: 'closest' }))?.text()).toBe('Faust')
  expect(iterator).toHaveBeenCalledTimes(2)
})

it('a caller that changes the result of a seek or a short read does not change a store in memory', async () => {
  const filled = await twoBlocks(new MemoryLevel())
  await using log = filled.log
  const found: LogEvent[] = []
  for (const nearest of ['next', 'previous', 'closest'] as const)
    found.push((await log.seek('plays', filled.id, { nearest }))!)
  for (const reverse of [false, true])
    found.push(...(await log.read('plays', { limit: 2, reverse }).toArray()))
  for (const { payload } of found) payload.fill(0)
  const events = await log.read('plays').toArray()
  expect(events.map((event) => event.text())).toEqual(['Faust', 'Egmont'])
})
