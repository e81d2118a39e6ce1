import { MemoryLevel } from 'memory-level'
import { expect, test, vi } from 'vitest'
import { ArgumentError } from '../../../contract/errors.js'
import { EventLog } from '../../event-log.js'
import {
  projectionInstancesMax,
  projectionSilenceMs,
  projectionsMax,
} from '../../../contract/limits.js'
import { manualClock } from '../../../testing.js'

const ok = { version: 1, state: 'ok' } as const
const from = (id: string, isRunning = true, isHeartbeat = false) => ({
  ...ok,
  instance: { id, isRunning, isHeartbeat },
})
const runs = async (log: EventLog) => (await log.projections()).map((one) => one.isRunning)

test('after a restart, only a projection with heartbeats counts as stopped, and not at once', async () => {
  const [database, clock] = [new MemoryLevel(), manualClock()]
  const before = await EventLog.open(database, { clock })
  await before.reportProjection('a', 'earlier', ok)
  await before.reportProjection('a', 'killed', from('1'))
  await before.reportProjection('a', 'two', from('1'))
  await before.close()
  await database.open()
  await using log = await EventLog.open(database, { clock })
  await log.reportProjection('a', 'two', from('2', false))
  expect(await runs(log)).toEqual([undefined, undefined, undefined])
  clock.advance(projectionSilenceMs)
  expect(await runs(log)).toEqual([undefined, false, false])
})

test('a heartbeat writes nothing', async () => {
  const database = new MemoryLevel()
  await using log = await EventLog.open(database, { clock: manualClock() })
  const write = vi.fn<() => void>()
  database.on('write', write)
  await log.reportProjection('a', 'listed', from('1', false))
  expect(write).toHaveBeenCalled()
  write.mockClear()
  for (const name of ['listed', 'other'])
    await log.reportProjection('a', name, from('1', true, true))
  expect(await runs(log)).toEqual([true])
  expect(write).not.toHaveBeenCalled()
})

test('an instance beyond the limit does not count as stopped', async () => {
  await using log = await EventLog.open(new MemoryLevel(), { clock: manualClock() })
  for (let id = 0; id <= projectionInstancesMax; id++)
    await log.reportProjection('a', 'p', from(`${id}`))
  for (let id = 1; id <= projectionInstancesMax; id++)
    await log.reportProjection('a', 'p', from(`${id}`, false))
  expect(await runs(log)).toEqual([undefined])
})

test('an instance of a lower version counts until it stops', async () => {
  await using log = await EventLog.open(new MemoryLevel(), { clock: manualClock() })
  await log.reportProjection('a', 'p', from('1'))
  await log.reportProjection('a', 'p', { ...from('2', false), version: 2 })
  expect(await runs(log)).toEqual([true])
  await log.reportProjection('a', 'p', from('1', false))
  expect(await runs(log)).toEqual([false])
})

test('an instance counts when another one lists its projection, within a limit', async () => {
  await using log = await EventLog.open(new MemoryLevel(), { clock: manualClock() })
  await log.reportProjection('a', 'forgotten', from('1'))
  await log.reportProjection('a', 'forgotten', null)
  await log.reportProjection('a', 'forgotten', from('2', false))
  for (let number = 0; number <= projectionsMax; number++)
    await log.reportProjection('a', `p${number}`, from('1', true, true))
  for (const name of ['p0', 'p1']) await log.reportProjection('a', name, from('2', false))
  expect(await runs(log)).toEqual([true, false, true])
})

test('a wrong instance is refused', async () => {
  await using log = await EventLog.open(new MemoryLevel())
  for (const report of [from(''), from('x'.repeat(65)), from('1', 'yes' as never)])
    await expect(log.reportProjection('a', 'p', report)).rejects.toThrow(ArgumentError)
})
