import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { open, readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { groupHeaderBytes } from '../format/group.js'
import { SegmentLevel, logDatabase } from '../index.js'
import { readState, writeState } from '../format/store-state.js'
import { watermarkName } from '../segments/watermark.js'
import { flip, segmentsIn, tiny } from '../../tests-support/stored-files.js'

it('a segment with a damaged group is freed, and its values stay readable', async () => {
  await using folder = await tempFolder()
  const path = join(folder.path, 'store')
  await using level = new SegmentLevel(path, { largeBytes: 100, segmentBytes: 8 * 1024 })
  const put = async (name: string) => {
    for (let at = 0; at < 40; at++) await level.put(`${name} ${at}`, 'x'.repeat(1000))
  }
  const segments = async () =>
    (await readdir(join(path, 'segments'))).filter((name) => name.endsWith('.segment'))
  await put('old')
  expect(level.space).toMatchObject({ usedBytes: 40_000, damaged: 0 })
  const [first, second] = await segments()

  const file = await open(join(path, 'segments', first!), 'r+')
  await file.write(Buffer.from([0xff]), 0, 1, groupHeaderBytes)
  await file.close()
  await level.clear({ gt: 'old 0' })
  await level.freeSpace()
  await put('new')
  await expect.poll(segments).not.toContain(second)
  expect(await segments()).not.toContain(first)
  expect(await level.get('old 0')).toBe('x'.repeat(1000))
  expect(await level.get('new 39')).toBe('x'.repeat(1000))
  expect(level.space).toMatchObject({ damaged: 0 })
  expect(level.space!.bytes).toBeGreaterThan(level.space!.usedBytes)
})

it('records that change often take no space in segments', async () => {
  await using folder = await tempFolder()
  await using database = logDatabase(folder.path)
  const [cursor, block] = ['!cursors!orders:billing', '!events!orders:1'].map((key) =>
    Buffer.from(key),
  )
  await database.put(block!, new Uint8Array(3000))
  for (let at = 0; at < 10; at++) await database.put(cursor!, new Uint8Array(5000).fill(at))
  expect(database.space).toMatchObject({ usedBytes: 3000 })
  expect(Buffer.alloc(5000, 9).equals((await database.get(cursor!))!)).toBe(true)
  await database
    .batch()
    .put(block!, new Uint8Array(2000), { replaces: true } as object)
    .write()
  expect(await database.get(block!)).toHaveLength(2000)
  await expect.poll(() => database.space).toMatchObject({ usedBytes: 2000 })
})

it.for(['stays open', 'closes'])(
  'frees the space of deleted values if the store %s and nothing is written',
  async (then) => {
    await using folder = await tempFolder()
    await using level = new SegmentLevel(folder.path, { largeBytes: 100, segmentBytes: 8 * 1024 })
    for (let at = 0; at < 43; at++) await level.put(`key ${at}`, 'x'.repeat(1000))
    await level.close()
    await level.open()
    await level.clear()
    if (then === 'closes') await level.close()
    await expect.poll(() => readdir(join(folder.path, 'segments'))).toHaveLength(2)
  },
)

it('counts a value as unused that one batch writes and deletes', async () => {
  await using folder = await tempFolder()
  await using database = logDatabase(folder.path)
  const key = Buffer.from('!events!orders:1')
  await database.batch([
    { type: 'put', key, value: new Uint8Array(3000) },
    { type: 'del', key },
  ])
  expect(await database.get(key)).toBeUndefined()
  await expect.poll(() => database.space).toMatchObject({ usedBytes: 0 })
})

it('on request, frees segments that are mostly in use, a few at a time', async () => {
  await using folder = await tempFolder()
  await using level = new SegmentLevel(folder.path, tiny)
  for (let at = 0; at < 96; at++) await level.put(`${at % 3} ${at}`, 'x'.repeat(1000))
  await level.clear({ lt: '1' })
  const before = segmentsIn(folder.path).length
  let most = 0
  const watch = setInterval(() => (most = Math.max(most, segmentsIn(folder.path).length)))
  await level.freeSpace().finally(() => clearInterval(watch))
  expect(most).toBeLessThanOrEqual(before + 2)
  expect(level.space).toMatchObject({ usedBytes: 64_000 })
  expect(level.space!.bytes).toBeLessThan(75_000)
})

it('after a crash, frees the space of deletions that the tables already had', async () => {
  await using folder = await tempFolder()
  await using level = new SegmentLevel(folder.path, tiny)
  for (let at = 0; at < 20; at++) await level.put(`key ${at}`, 'x'.repeat(1000))
  await level.close()
  const directory = join(folder.path, 'segments')
  const state = (await readState(directory))!
  const saved = segmentsIn(folder.path)
    .slice(0, -1)
    .map((path) => [path, readFileSync(path)] as const)
  await level.open()
  await level.clear()
  await level.close()
  // As if the process had ended between LevelDB's table and the new state.
  for (const [path, bytes] of saved) writeFileSync(path, bytes)
  await writeState(directory, { ...state, isClean: false })
  rmSync(join(folder.path, watermarkName))
  await level.open()
  await expect.poll(() => segmentsIn(folder.path)).toHaveLength(1)
})

it('keeps a segment for a damaged value until that is deleted', async () => {
  await using folder = await tempFolder()
  await using level = new SegmentLevel(folder.path, tiny)
  for (let at = 0; at < 10; at++) await level.put(`key ${at}`, 'x'.repeat(1000))
  const [first] = segmentsIn(folder.path)
  flip(first!, 'xxx')
  await level.clear({ gt: 'key 1' })
  await level.freeSpace()
  expect(level.space).toMatchObject({ damaged: 1 })
  await level.del('key 0')
  await level.freeSpace()
  expect(segmentsIn(folder.path)).not.toContain(first)
  expect(await level.get('key 1')).toHaveLength(1000)
})

it.for(['is quiet', 'closes'])('frees the copies of small values if the store %s', async (then) => {
  await using folder = await tempFolder()
  await using level = new SegmentLevel(folder.path, { largeBytes: 1_000_000 })
  await level.put('large', 'x'.repeat(6_000_000))
  for (let at = 0; at < 5; at++) await level.put(`small ${at}`, 'x'.repeat(900_000))
  const bytes = () => level.space!.bytes
  if (then === 'closes') await level.close().then(() => level.open())
  await expect.poll(bytes).toBeLessThan(6_001_000)
  const values = await level.getMany(['large', 'small 4'])
  expect(values.map((value) => value?.length)).toEqual([6_000_000, 900_000])
})
