import { manualClock } from '@goethe/core/testing'
import { expect, test } from 'vitest'
import { DiskGuard } from './disk-guard.js'

function guardOf(reserveBytes: number) {
  const clock = manualClock()
  const disk = { freeBytes: 1000, totalBytes: 2000 }
  const changes: (string | undefined)[] = []
  let looks = 0
  const guard = new DiskGuard({
    directory: '/data',
    reserveBytes,
    checkIntervalMs: 5000,
    clock,
    space: () => {
      looks++
      return Promise.resolve({ ...disk })
    },
    onChange: (reason) => changes.push(reason),
  })
  return { clock, disk, changes, guard, looks: () => looks }
}

test('appends stop below the reserve, and continue when a tenth more is free', async () => {
  const { disk, guard, changes } = guardOf(500)
  const roomAt = async (freeBytes: number): Promise<boolean> => {
    disk.freeBytes = freeBytes
    await guard.check()
    return guard.reason === undefined
  }
  const rooms = [1000, 500, 499, 549, 550, 500]
  const found: boolean[] = []
  for (const freeBytes of rooms) found.push(await roomAt(freeBytes))
  expect(found).toEqual([true, true, false, false, true, true])
  expect(changes).toEqual([expect.stringContaining('less than the reserve of 500'), undefined])
})

test('without a reserve, a full disk accepts appends', async () => {
  const { disk, guard } = guardOf(0)
  disk.freeBytes = 0
  await guard.check()
  expect(guard.refusal()).toBeUndefined()
})

test('checks once at the start, then at each interval, and no more once stopped', async () => {
  const { clock, guard, looks } = guardOf(0)
  await guard.start()
  expect(looks()).toBe(1)
  clock.advance(5000)
  expect(looks()).toBe(2)
  await guard.stop()
  clock.advance(50_000)
  expect(looks()).toBe(2)
})
