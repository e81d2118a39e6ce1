/** A table without its name stands for one that a process with too many files cannot open. */
import { renameSync } from 'node:fs'
import { ClassicLevel } from 'classic-level'
import { afterEach, expect, it, vi } from 'vitest'
import { Random } from '../../core/tests-support/random.js'
import { tempFolder } from '../../core/tests-support/temp-folder.js'
import { SegmentLevel } from './index.js'
import { type LevelFiles, listLevelFiles } from './leveldb/check-files.js'
import { OpenTables } from './leveldb/open-tables.js'

afterEach(() => void vi.restoreAllMocks())

const keys = Array.from({ length: 5000 }, (_, at) => `key ${String(at).padStart(4, '0')}`)

/** Opens a store of several tables anew, and hides one in the middle. */
async function withoutTable() {
  const folder = await tempFolder()
  const level = new SegmentLevel(folder.path)
  const random = new Random(1)
  const valueOf = () =>
    Buffer.from(Uint32Array.from({ length: 250 }, () => random.int(0, 2 ** 31)).buffer)
  // LevelDB splits a table only when it merges it with another.
  for (const some of [keys, [keys[0]!, keys.at(-1)!]]) {
    const operations = some.map((key) => ({ type: 'put', key, value: valueOf() }) as const)
    await level.batch<string, Buffer>(operations, { valueEncoding: 'buffer' })
    await level.compactRange('a', 'z', { erases: false })
  }
  await level.close()
  await level.open()
  const { tables } = (await listLevelFiles(folder.path)) as LevelFiles
  const { path, smallest, largest } = tables.find(
    (table) => String(table.smallest) > keys[0]! && String(table.largest) < keys.at(-1)!,
  )!
  renameSync(path, `${path}.hidden`)
  return {
    level,
    first: smallest.toString(),
    last: largest.toString(),
    async [Symbol.asyncDispose]() {
      renameSync(`${path}.hidden`, path)
      await level.close()
      await folder[Symbol.asyncDispose]()
    },
  }
}

it('a small store has opened all tables before', async () => {
  await using store = await withoutTable()
  const { level, first, last } = store
  expect(await level.keys({ gte: first, limit: 1 }).all()).toEqual([first])
  expect(await level.keys({ lte: last, reverse: true }).next()).toBe(last)
  expect(await level.keys().all()).toEqual(keys)
})

it('a large store returns no entry behind a skipped table', async () => {
  vi.spyOn(OpenTables.prototype, 'openAll').mockResolvedValue()
  await using store = await withoutTable()
  const { level, first, last } = store
  const failure = { code: 'LEVEL_IO_ERROR' }
  await expect(level.keys({ gte: first }).next()).rejects.toMatchObject(failure)
  await expect(level.keys({ gte: first, limit: 1 }).all()).rejects.toMatchObject(failure)
  await expect(level.keys({ lte: last, reverse: true, limit: 1 }).next()).rejects.toMatchObject(
    failure,
  )
  const seen: string[] = []
  const readAll = async () => {
    for await (const key of level.keys()) seen.push(key)
  }
  await expect(readAll()).rejects.toMatchObject(failure)
  expect(seen.length).toBeGreaterThan(1000)
  expect(seen).toEqual(keys.slice(0, seen.length))
})

it('a store that grows stops relying on open tables', async () => {
  await using store = await withoutTable()
  const areAll = vi.spyOn(OpenTables.prototype, 'areAll')
  await store.level.keys({ limit: 1 }).all()
  vi.spyOn(ClassicLevel.prototype, 'getProperty').mockReturnValue('72')
  await store.level.keys({ limit: 1 }).all()
  expect(areAll.mock.results.map(({ value }) => value)).toEqual([true, false])
})
