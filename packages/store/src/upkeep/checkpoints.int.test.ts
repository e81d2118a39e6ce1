import { mkdir, readdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, it, vi } from 'vitest'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { SegmentLevel } from '../index.js'
import { Checkpoints } from './checkpoints.js'

it.for(['ldb', 'log'])('loses nothing if LevelDB cannot create a .%s file', async (suffix) => {
  await using folder = await tempFolder()
  const level = new SegmentLevel(folder.path)
  await level.put('play', 'Faust', { sync: true } as object)
  const obstacles = Array.from({ length: 20 }, (_, at) =>
    join(folder.path, `${String(at + 4).padStart(6, '0')}.${suffix}`),
  )
  for (const path of obstacles) await mkdir(path)
  await expect(level.compactRange('a', 'z')).rejects.toThrow(folder.path)
  await level.close().catch(() => undefined)
  for (const path of obstacles) await rm(path, { recursive: true })
  // LevelDB never syncs its logs.
  for (const name of await readdir(folder.path)) {
    if (name.endsWith('.log')) await rm(join(folder.path, name))
  }

  await using again = new SegmentLevel(folder.path)
  expect(await again.get('play')).toBe('Faust')
})

it('begins no work during its last checkpoint, which could change files after the closing', async () => {
  await using folder = await tempFolder()
  const level = new SegmentLevel(folder.path)
  await level.put('play', 'Faust')
  const { make } = Checkpoints.prototype
  let late: Promise<unknown> | undefined
  using spy = vi.spyOn(Checkpoints.prototype, 'make')
  spy.mockImplementation(function (this: Checkpoints, range, changes) {
    if (changes?.isClean)
      late = Promise.allSettled([level.compactRange('a', 'z'), level.freeSpace(), level.erase()])
    return make.call(this, range, changes)
  })
  await level.close()
  const refused = { reason: { code: 'GOETHE_CLOSED' } }
  expect(await late).toMatchObject([refused, refused, { value: false }])
  expect(spy).toHaveBeenCalledOnce()
})
