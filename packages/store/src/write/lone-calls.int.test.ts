/** Counts the trips through the thread pool. The clock stands still, so that the disk seems fast. */
import fs from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { join } from 'node:path'
import timers from 'node:timers'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { ClassicLevel } from 'classic-level'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { Random } from '../../../core/tests-support/random.js'
import { ForgetfulDisk, faults } from '../../tests-support/forgetful-disk.js'
import { segmentsIn } from '../../tests-support/stored-files.js'
import { BusyLoop } from '../system/busy-loop.js'
import { SegmentLevel, openLog } from '../index.js'

let stepMs = 0

beforeEach(() => {
  let nowMs = (stepMs = 0)
  vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += stepMs))
  // The store's upkeep must not begin on a slow machine: an append that meets it uses the pool.
  const { setTimeout } = timers
  vi.spyOn(timers, 'setTimeout').mockImplementation((run: () => void, delayMs = 0) =>
    setTimeout(run, delayMs < 100 ? delayMs : 2 ** 30),
  )
  syncBuiltinESMExports()
})

afterEach(() => {
  vi.restoreAllMocks()
  syncBuiltinESMExports()
})

it.runIf(process.platform === 'linux').for([
  { callers: 1, diskMs: 0, pooled: 0 },
  { callers: 2, diskMs: 0, pooled: 0 },
  { callers: 1, diskMs: 2, pooled: 64 },
])(
  '$callers callers on a disk of $diskMs ms: $pooled of 64 commits use the pool',
  async ({ callers, diskMs, pooled }) => {
    await using folder = await tempFolder()
    await using log = await openLog(folder.path)
    stepMs = diskMs
    const commit = async () => {
      for (let count = 0; count < 64; count++) {
        await Promise.all(Array.from({ length: callers }, () => log.append('orders', 'Faust')))
      }
    }
    for (let round = 0; round < 3; round++) await commit()
    const writev = vi.spyOn(fs, 'writev')
    syncBuiltinESMExports()
    await commit()
    expect(writev).toHaveBeenCalledTimes(pooled)
  },
)

it('appends of one turn of the event loop share a sync, also after many lone ones', async () => {
  await using folder = await tempFolder()
  await using log = await withLoneAppends(folder.path)
  const { commits } = log.status()
  // Like requests, each of them has a callback of its own.
  await Promise.all([1, 2, 3].map(() => nextTurn().then(() => log.append('orders', 'Egmont'))))
  expect(log.status().commits).toBe(commits + 1)
})

it.runIf(process.platform === 'linux')(
  'a loop of appends waits for no turn that is not due',
  async () => {
    await using folder = await tempFolder()
    await using log = await withLoneAppends(folder.path)
    const turns = vi.spyOn(BusyLoop.prototype, 'nextTurn')
    for (let count = 0; count < 20; count++) await log.append('orders', 'Egmont')
    expect(turns).not.toHaveBeenCalled()
  },
)

it("an append does not wait for a program's fake timers", async () => {
  await using folder = await tempFolder()
  await using log = await withLoneAppends(folder.path)
  vi.useFakeTimers({ toFake: ['setImmediate'] })
  syncBuiltinESMExports()
  try {
    await new Promise((resolve) => process.nextTick(resolve))
    expect((await log.append('orders', 'Egmont')).count).toBe(1)
  } finally {
    vi.useRealTimers()
  }
})

it.runIf(process.platform === 'linux')(
  'a loop of appends gives the event loop its turns, and needs no pool for that',
  async () => {
    await using folder = await tempFolder()
    await using log = await openLog(folder.path)
    const append = async () => {
      for (let count = 0; count < 200; count++) await log.append('orders', 'Faust')
    }
    stepMs = 0.05
    await append()
    const writev = vi.spyOn(fs, 'writev')
    syncBuiltinESMExports()
    const turnsMs = [performance.now()]
    const loop = { hasEnded: false }
    const appending = append().finally(() => (loop.hasEnded = true))
    while (!loop.hasEnded) {
      await nextTurn()
      turnsMs.push(performance.now())
    }
    await appending
    expect(turnsMs.at(-1)! - turnsMs[0]!).toBeGreaterThan(40)
    expect(Math.max(...turnsMs.slice(1).map((ms, at) => ms - turnsMs[at]!))).toBeLessThanOrEqual(10)
    expect(writev).not.toHaveBeenCalled()
  },
)

it.runIf(process.platform === 'linux')('fills a segment with zeros in small pieces', async () => {
  await using folder = await tempFolder()
  const writes = vi.spyOn(fs, 'writevSync')
  syncBuiltinESMExports()
  await using _log = await withLoneAppends(folder.path)
  const sizes = writes.mock.results.map(({ value }) => value as number)
  expect(Math.max(...sizes)).toBe(16 * 1024)
  expect(fs.statSync(segmentsIn(folder.path)[0]!).size).toBeGreaterThan(1024 * 1024)
})

async function withLoneAppends(path: string) {
  const log = await openLog(path)
  for (let count = 0; count < 20; count++) await log.append('orders', 'Faust')
  return log
}

it
  .runIf(process.platform === 'linux')
  .for(faults.flatMap((fault) => [0, 1, 2].map((calls) => ({ fault, calls }))))(
  'keeps each acknowledged lone append after the fault $fault in call $calls',
  async ({ fault, calls }) => {
    await using folder = await tempFolder()
    using disk = new ForgetfulDisk(folder.path)
    const log = await withLoneAppends(folder.path)
    disk.fail(fault, calls)
    let count = 20
    const appendOn = async () => {
      for (; count < 30; count++) await log.append('orders', 'Egmont')
    }
    await expect(appendOn()).rejects.toMatchObject({ code: 'GOETHE_WRITE_FAILED' })
    disk.fail('end')
    await log.close().catch(() => undefined)
    disk.fail()
    disk.losePower(new Random(calls))
    await using again = await openLog(folder.path)
    expect((await again.read('orders').toArray()).length - count).toBeOneOf(
      fault === 'end' ? [0, 1] : [0],
    )
  },
)

it.runIf(process.platform === 'linux')(
  'makes two system calls for a lone append: its group, and the watermark',
  async () => {
    await using folder = await tempFolder()
    await using log = await withLoneAppends(folder.path)
    const names = ['writevSync', 'writeSync', 'writev', 'fdatasync', 'readSync'] as const
    const spies = names.map((name) => vi.spyOn(fs, name))
    syncBuiltinESMExports()
    await log.append('orders', 'Faust')
    expect(spies.map(({ mock }) => mock.calls.length)).toEqual([1, 1, 0, 0, 0])
    expect(spies[0]).toHaveLastReturnedWith(188)
  },
)

it.runIf(process.platform === 'linux').for([
  { change: 'its directory was moved', path: '.' },
  { change: 'its lock file was moved', path: 'goethe.lock' },
])('acknowledges no lone append after $change', async ({ path }) => {
  await using folder = await tempFolder()
  const data = join(folder.path, 'log')
  await using log = await withLoneAppends(data)
  fs.renameSync(join(data, path), join(folder.path, 'away'))
  await expect(log.append('orders', 'Egmont')).rejects.toMatchObject({
    code: 'GOETHE_WRITE_FAILED',
  })
})

it('keeps a synced batch that shares a write with one that is not synced', async () => {
  await using folder = await tempFolder()
  using disk = new ForgetfulDisk(folder.path)
  const level = new SegmentLevel(folder.path)
  const synced = { sync: true, valueEncoding: 'utf8' }
  await level.put('first', 'Faust', synced)
  await Promise.all([
    level.put('lazy', 'Egmont'),
    level.put('synced', 'Tasso'.repeat(9000), synced),
  ])
  disk.fail('end')
  await level.close().catch(() => undefined)
  disk.fail()
  disk.losePower(new Random(1))
  await using again = new SegmentLevel(folder.path)
  expect(await again.keys().all()).toEqual(['first', 'lazy', 'synced'])
})

it('gathers 64 small writes for LevelDB, also if each has its own turn', async () => {
  await using folder = await tempFolder()
  await using level = new SegmentLevel(folder.path)
  // No timer fires, so only the number of writes can begin a batch.
  const { setTimeout } = globalThis
  vi.spyOn(timers, 'setTimeout').mockImplementation((run: () => void) => setTimeout(run, 2 ** 30))
  syncBuiltinESMExports()
  const batch = vi.spyOn(ClassicLevel.prototype, 'batch')
  const synced = { sync: true, valueEncoding: 'utf8' }
  for (let count = 0; count < 640; count++) {
    await level.put(`key ${count}`, 'Egmont', synced)
    await nextTurn()
  }
  // A slow LevelDB gets more at a time.
  expect(batch).toHaveBeenCalled()
  expect(batch.mock.calls.length).toBeLessThanOrEqual(11)
  expect(await level.keys().all()).toHaveLength(640)
})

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

it('writes a batch of 1 MB at once, two blocks in each system call', async () => {
  await using folder = await tempFolder()
  await using log = await openLog(folder.path, { durability: 'os' })
  const events = Array.from({ length: 1000 }, (_, at) => new Uint8Array(1024).fill(at))
  for (let count = 0; count < 2; count++) await log.append('orders', events)
  const spies = [vi.spyOn(fs, 'writevSync'), vi.spyOn(fs, 'writev')]
  syncBuiltinESMExports()
  const { firstId } = await log.append('orders', events)
  expect(spies.map(({ mock }) => mock.calls.length)).toEqual([4, 0])
  const stored = await log.read('orders', { from: firstId }).toArray()
  expect(Buffer.concat(stored.map(({ payload }) => payload)).equals(Buffer.concat(events))).toBe(
    true,
  )
})

it('reads at once from a segment that it has only written with fsync', async () => {
  await using folder = await tempFolder()
  await using log = await openLog(folder.path)
  await log.append('orders', new Uint8Array(5000))
  const spies = [vi.spyOn(fs, 'readSync'), vi.spyOn(fs, 'read')]
  syncBuiltinESMExports()
  expect(await log.read('orders').toArray()).toHaveLength(1)
  expect(spies.map(({ mock }) => mock.calls.length)).toEqual([1, 0])
})
