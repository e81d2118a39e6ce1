import { ClassicLevel } from 'classic-level'
import { afterEach, expect, it, vi } from 'vitest'
import { assertForSeeds, randomTimeout } from '../../../core/tests-support/seeds.js'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { SegmentLevel } from '../index.js'

afterEach(() => vi.restoreAllMocks())

function failLevelDb(code: string, message = 'LevelDB has failed') {
  return vi.spyOn(ClassicLevel.prototype, 'batch').mockImplementation(() => {
    throw Object.assign(new Error(message), { code })
  })
}

it('reads all acknowledged writes that LevelDB could not take', { timeout: randomTimeout }, () =>
  assertForSeeds(10, async (random) => {
    await using folder = await tempFolder()
    const level = new SegmentLevel(folder.path, { largeBytes: 100 })
    const map = new Map<string, string>()
    const someKey = () => `key ${random.int(10, 40)}`
    const sorted = () => [...map].sort(([one], [other]) => (one < other ? -1 : 1))
    const operations = () =>
      Array.from({ length: 12 }, () => {
        const [key, value] = [someKey(), `${random.int(0, 999)} `.repeat(random.pick([1, 60]))]
        map.delete(key)
        if (random.chance(0.3)) return { type: 'del' as const, key }
        map.set(key, value)
        return { type: 'put' as const, key, value }
      })
    await level.batch(operations())
    await level.batch(operations())
    const [before, snapshot] = [sorted(), level.snapshot()]
    await level.iterator().all()

    failLevelDb('LEVEL_IO_ERROR')
    await Promise.all([level.batch(operations()), level.batch(operations())])

    expect(await level.iterator().all()).toEqual(sorted())
    await expect(level.put('late', 'x')).rejects.toMatchObject({ code: 'GOETHE_WRITE_FAILED' })
    expect(await level.iterator({ snapshot }).all()).toEqual(before)
    expect(await level.values({ snapshot: level.snapshot() }).all()).toEqual(
      sorted().map(([, value]) => value),
    )
    for (let round = 0; round < 20; round++) {
      const [gt, lte, limit, reverse] = [someKey(), someKey(), random.int(1, 9), random.chance(0.5)]
      const inOrder = reverse ? sorted().reverse() : sorted()
      expect(await level.iterator({ gt, lte, limit, reverse }).all()).toEqual(
        inOrder.filter(([key]) => key > gt && key <= lte).slice(0, limit),
      )
      const keys = level.keys({ reverse })
      await keys.next()
      keys.seek(gt)
      expect(await keys.all()).toEqual(
        inOrder.map(([key]) => key).filter((key) => (reverse ? key <= gt : key >= gt)),
      )
      expect([await level.get(gt), await level.has(gt)]).toEqual([map.get(gt), map.has(gt)])
    }

    await level.close().catch(() => undefined)
    vi.restoreAllMocks()
    await using again = new SegmentLevel(folder.path, { largeBytes: 100 })
    expect(await again.iterator().all()).toEqual(sorted())
  }),
)

it('does not keep reads waiting for a LevelDB that has lacked a descriptor once', async () => {
  await using folder = await tempFolder()
  const level = new SegmentLevel(folder.path)
  await level.open()
  const write = failLevelDb('LEVEL_IO_ERROR', 'IO error: 000007.ldb: Too many open files')
  await level.put('play', 'Faust')
  expect(await level.keys().all()).toEqual(['play'])
  expect(write).toHaveBeenCalledTimes(4)
  await level.close().catch(() => undefined)
})

it('reads nothing more once LevelDB has reported damage', async () => {
  await using folder = await tempFolder()
  const level = new SegmentLevel(folder.path)
  await level.open()
  failLevelDb('LEVEL_CORRUPTION')
  await level.put('play', 'Faust')
  await expect(level.iterator().all()).rejects.toMatchObject({ code: 'GOETHE_WRITE_FAILED' })
  await level.close().catch(() => undefined)
})
