import { open, readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { tempFolder } from '../../core/tests-support/temp-folder.js'
import { groupHeaderBytes } from './group.js'
import { SegmentLevel, logDatabase } from './index.js'

it('a damaged segment does not keep others from being freed', async () => {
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
  await level.clear()
  await put('new')
  await expect.poll(segments).not.toContain(second)
  expect(await segments()).toContain(first)
  expect(await level.get('new 39')).toBe('x'.repeat(1000))
  expect(level.space).toMatchObject({ damaged: 1 })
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
  expect(database.space).toMatchObject({ usedBytes: 2000 })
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
  expect(database.space).toMatchObject({ usedBytes: 0 })
})
