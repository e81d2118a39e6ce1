import { createHook } from 'node:async_hooks'
import { readFileSync } from 'node:fs'
import { expect, it, vi } from 'vitest'
import { Random } from '../../../core/tests-support/random.js'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { ForgetfulDisk } from '../../tests-support/forgetful-disk.js'
import { flip, segmentsIn, tiny } from '../../tests-support/stored-files.js'
import { SegmentLevel } from '../index.js'
import { Pace } from '../system/pace.js'

const hasSecret = (directory: string) =>
  segmentsIn(directory).some((path) => {
    try {
      return readFileSync(path).includes('secret')
    } catch {
      // The store has just freed it.
      return false
    }
  })
const kept = 'x'.repeat(7000)

async function withSecrets(directory: string) {
  const level = new SegmentLevel(directory, { ...tiny, journalPrefix: 'entry:' })
  await level.open()
  await level
    .batch()
    .put('small', 'secret')
    .put('large', 'secret'.repeat(20))
    .put('kept', kept)
    .write()
  return level
}

it('waits for earlier readers, but not for later ones, which keep what they see', async () => {
  await using folder = await tempFolder()
  await using level = await withSecrets(folder.path)
  const earlier = level.values()
  await level.clear({ gt: 'kept' })
  const erased = level.erase()
  const later = level.values()
  await level.del('kept')
  expect(await earlier.all()).toEqual([kept, 'secret'.repeat(20), 'secret'])
  expect(await erased).toBe(true)
  expect(hasSecret(folder.path)).toBe(false)
  expect(await later.all()).toEqual([kept])
})

it.for([17, 46])('erases in a group with a flipped bit at offset %d', async (offset) => {
  await using folder = await tempFolder()
  await using level = await withSecrets(folder.path)
  flip(segmentsIn(folder.path)[0]!, offset)
  await level.clear({ gt: 'kept' })
  expect(await level.erase()).toBe(true)
  expect(hasSecret(folder.path)).toBe(false)
  await level.freeSpace()
  expect(await level.get('kept')).toBe(kept)
  expect(await level.verifyFiles().next()).toMatchObject({ done: true })
})

it.for([
  { disk: 'fast', usesPool: false },
  { disk: 'slow', usesPool: true },
])('uses the thread pool for each commit only on a slow disk: $disk', async ({ usesPool }) => {
  const commits = 500
  await using folder = await tempFolder()
  await using level = new SegmentLevel(folder.path, { largeBytes: 100 })
  await level.open()
  for (let at = 0; at < commits; at++)
    await level.batch().put(`small ${at}`, 'secret').put(`large ${at}`, 'secret'.repeat(20)).write()
  // Most of the segment stays in use, so the store erases it in place.
  await level.put('kept', kept.repeat(100))
  await level.clear({ gt: 'kept' })
  using _pace = vi
    .spyOn(Pace.prototype, 'try')
    .mockImplementation((run) => (usesPool ? undefined : run()))
  let requests = 0
  const hook = createHook({ init: (_, type) => void (type === 'FSREQCALLBACK' && requests++) })
  hook.enable()
  expect(await level.erase().finally(() => hook.disable())).toBe(true)
  expect(requests >= commits).toBe(usesPool)
  expect(hasSecret(folder.path)).toBe(false)
  expect(await level.get('kept')).toBe(kept.repeat(100))
})

it('reports no damage after a loss of power has torn its writes', async () => {
  let tornRounds = 0
  for (let calls = 0; calls < 12; calls += 2) {
    await using folder = await tempFolder()
    using disk = new ForgetfulDisk(folder.path)
    const options = { largeBytes: 5000 }
    const first = new SegmentLevel(folder.path, options)
    for (let at = 0; at < 4; at++) await first.put(`small ${at}`, 'secret'.repeat(300))
    await first.put('kept', kept.repeat(20))
    await first.clear({ gt: 'kept' })
    await first.sync()
    disk.fail('end', calls)
    await first.erase().catch(() => undefined)
    disk.fail('end')
    await first.close().catch(() => undefined)
    disk.losePower(new Random(calls))
    disk.fail()
    const [path] = segmentsIn(folder.path)
    const left = readFileSync(path!, 'latin1').split('secret').length - 1
    if (left % 300 > 0) tornRounds++

    await using level = new SegmentLevel(folder.path, options)
    await level.open()
    expect(await level.verifyFiles().next()).toMatchObject({ done: true })
    expect(await level.erase()).toBe(true)
    expect(hasSecret(folder.path)).toBe(false)
    expect(level.space).toMatchObject({ damaged: 0 })
    await level.freeSpace()
    expect(await level.get('kept')).toBe(kept.repeat(20))
  }
  expect(tornRounds).toBeGreaterThan(0)
})

it('asks for the entries of the journal that keep a segment, also while new ones come', async () => {
  await using folder = await tempFolder()
  await using level = await withSecrets(folder.path)
  await level.put('entry:1', 'secret')
  await level.clear({ gt: 'kept' })
  expect(await level.erase()).toBe(false)
  expect(await level.erase(() => level.batch().put('entry:2', 'new').del('entry:1').write())).toBe(
    true,
  )
  expect(hasSecret(folder.path)).toBe(false)
})

it('finishes the erasure of a compaction after the next opening', async () => {
  await using folder = await tempFolder()
  await using level = await withSecrets(folder.path)
  level.values()
  await level.clear({ gt: 'kept' })
  await level.compactRange('a', 'z')
  await level.close()
  await level.open()
  await expect.poll(() => hasSecret(folder.path)).toBe(false)
})
