import { MemoryLevel } from 'memory-level'
import { expect, it, vi } from 'vitest'
import { FaultyLevel } from '../../../../../tests-support/faulty-level.js'
import { EventLog } from '../../../../index.js'
import { manualClock } from '../../../../testing.js'

const hourMs = 3_600_000

async function open(size: number) {
  const [clock, level] = [manualClock(), new FaultyLevel(new MemoryLevel())]
  const log = await EventLog.open(level, { clock, retentionIntervalMs: 1e9 })
  const topics = Array.from({ length: size }, (_, n) => `device/${n}`)
  await log.appendAll(topics.map((topic) => ({ topic, payloads: ['a', 'b'] })))
  for (const topic of topics) await log.setRetention(topic, { ageMs: hourMs, count: 3, bytes: 100 })
  await log.enforceRetention()
  return { log, clock, level }
}

it('a run of retention reads as much with 200 topics as with 10', async () => {
  const reads = []
  for (const size of [10, 200]) {
    const { log, level } = await open(size)
    await log.append('device/7', 'c')
    let count = 0
    level.faults.read = () => void count++
    await log.enforceRetention()
    reads.push(count)
    await log.close()
  }
  expect(reads[1]).toBe(reads[0])
})

it('a run returns to a topic after an append, a scheduled event or another retention, and when it is old', async () => {
  const { log, clock } = await open(4)
  const countsAfterRun = async (): Promise<number[]> => {
    await log.enforceRetention()
    return Promise.all([0, 1, 2, 3].map(async (n) => (await log.describe(`device/${n}`)).count))
  }
  await log.append('device/0', ['c', 'd'])
  for (const key of ['c', 'd']) await log.schedule('device/1', key, { key, delayMs: 0 })
  await log.appendDue()
  await log.setRetention('device/2', { count: 1 })
  expect(await countsAfterRun()).toEqual([3, 3, 1, 2])
  await log.enforceRetention()
  clock.advance(2 * hourMs)
  expect(await countsAfterRun()).toEqual([0, 0, 1, 0])
  await log.close()
})

it('the trims of a run share their reads of the cursors over several topics', async () => {
  const { log, level } = await open(100)
  for (let n = 0; n < 50; n++) await log.cursor({ prefix: `other-${n}/` }, 'reader').seek('end')
  for (let n = 0; n < 100; n++) await log.setRetention(`device/${n}`, { count: 1 })
  const iterator = vi.spyOn(level, 'iterator')
  await log.enforceRetention()
  const start = new TextEncoder().encode('!cursors!*:').toHex()
  const scans = iterator.mock.calls.filter(
    ([options]) => (options?.gte as Uint8Array | undefined)?.toHex() === start,
  )
  expect(scans.length).toBeGreaterThan(0)
  expect(scans.length).toBeLessThan(30)
  expect((await log.describe('device/99')).count).toBe(1)
  await log.close()
})
