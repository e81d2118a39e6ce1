/** Counts the trips through the thread pool. The clock stands still, so that the disk seems fast. */
import fs from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { tempFolder } from '../../core/tests-support/temp-folder.js'
import { SegmentLevel, openLog } from './index.js'

let stepMs = 0

beforeEach(() => {
  let nowMs = (stepMs = 0)
  vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += stepMs))
})

afterEach(() => {
  vi.restoreAllMocks()
  syncBuiltinESMExports()
})

it.runIf(process.platform === 'linux').for([
  { callers: 1, diskMs: 0, pooled: 2 },
  { callers: 2, diskMs: 0, pooled: 32 },
  { callers: 1, diskMs: 2, pooled: 32 },
])(
  '$callers callers on a disk of $diskMs ms: $pooled of 32 commits use the pool',
  async ({ callers, diskMs, pooled }) => {
    await using folder = await tempFolder()
    await using log = await openLog(folder.path)
    stepMs = diskMs
    const commit = async () => {
      for (let count = 0; count < 32; count++) {
        await Promise.all(Array.from({ length: callers }, () => log.append('orders', 'Faust')))
      }
    }
    await commit()
    const writev = vi.spyOn(fs, 'writev')
    syncBuiltinESMExports()
    await commit()
    expect(writev).toHaveBeenCalledTimes(pooled)
  },
)

it('reads what LevelDB does not have yet', async () => {
  await using folder = await tempFolder()
  await using level = new SegmentLevel(folder.path, { largeBytes: 6 })
  await level.put('c', 'Tasso')
  await level.keys().all()
  await level.batch().put('a', 'old').put('a', 'Faust').put('b', 'Egmont').del('c').write()
  const found = level.getNow(['a', 'b', 'c'].map((key) => Buffer.from(key)))
  expect(found?.map((value) => value?.toString())).toEqual(['Faust', 'Egmont', undefined])
  expect(await level.keys({ gte: 'b', lte: 'c' }).all()).toEqual(['b'])
})
