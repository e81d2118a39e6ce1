/** A table without its name stands for one that a process with too many files cannot open. */
import { renameSync } from 'node:fs'
import { ClassicLevel } from 'classic-level'
import * as fc from 'fast-check'
import { afterEach, expect, it, vi } from 'vitest'
import { Random } from '../../../core/tests-support/random.js'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { SegmentLevel } from '../index.js'
import { type LevelFiles, listLevelFiles } from './check-files.js'
import { OpenTables } from './open-tables.js'
import { PlainLevel } from '../database/plain-level.js'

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
  for (const limit of [1, 2, -1]) {
    await expect(level.keys({ gte: first, limit }).next()).rejects.toMatchObject(failure)
    await expect(level.keys({ lte: last, reverse: true, limit }).next()).rejects.toMatchObject(
      failure,
    )
    await expect(level.clear({ gte: first, limit })).rejects.toMatchObject(failure)
  }
  const seen: string[] = []
  const readAll = async () => {
    for await (const key of level.keys()) seen.push(key)
  }
  await expect(readAll()).rejects.toMatchObject(failure)
  expect(seen.length).toBeGreaterThan(1000)
  expect(seen).toEqual(keys.slice(0, seen.length))
  expect(await level.get(keys.at(-2)!)).toBeDefined()
})

it('a large store reads each range as a small one does', async () => {
  await using folder = await tempFolder()
  await using level = new SegmentLevel<Buffer, string>(folder.path, { keyEncoding: 'buffer' })
  const key = fc
    .array(fc.constantFrom(0, 1, 2, 255), { maxLength: 3 })
    .map((bytes) => Buffer.from(bytes))
  for (const one of await fc.sample(key, { numRuns: 60, seed: 1 })) await level.put(one, 'Faust')
  const ranges = fc.record(
    {
      gt: key,
      gte: key,
      lt: key,
      lte: key,
      reverse: fc.boolean(),
      limit: fc.nat(4),
      highWaterMarkBytes: fc.constantFrom(0, 20, Infinity),
    },
    { requiredKeys: [] },
  )
  const areAll = vi.spyOn(OpenTables.prototype, 'areAll')
  await fc.assert(
    fc.property(ranges, fc.integer({ min: 1, max: 5 }), async (range, size) => {
      const read = async (isSmall: boolean) => {
        areAll.mockReturnValue(isSmall)
        const iterator = level.iterator({ ...range })
        const all = []
        for (let some; (some = await iterator.nextv(size)).length > 0;) all.push(...some)
        await iterator.close()
        return all
      }
      expect(await read(false)).toEqual(await read(true))
    }),
  )
})

it('a store opens its tables after their check in the background', async () => {
  await using folder = await tempFolder()
  await using level = new SegmentLevel(folder.path, { checkedTableBytes: 0 })
  await level.put('play', 'Faust')
  await level.close()
  const areAll = vi.spyOn(OpenTables.prototype, 'areAll')
  await level.open()
  const readsUnchecked = async () => {
    await level.keys().all()
    return areAll.mock.results.at(-1)!.value
  }
  await expect.poll(readsUnchecked).toBe(true)
})

it('a directory without segments opens its tables too', async () => {
  await using folder = await tempFolder()
  await using level = new PlainLevel(folder.path)
  const openAll = vi.spyOn(OpenTables.prototype, 'openAll')
  await level.open()
  expect(openAll).toHaveResolvedTimes(1)
})

it('a store that grows stops relying on open tables', async () => {
  await using store = await withoutTable()
  const areAll = vi.spyOn(OpenTables.prototype, 'areAll')
  await store.level.keys({ limit: 1 }).all()
  vi.spyOn(ClassicLevel.prototype, 'getProperty').mockReturnValue('72')
  await store.level.keys({ limit: 1 }).all()
  expect(areAll.mock.results.map(({ value }) => value)).toEqual([true, false])
})
