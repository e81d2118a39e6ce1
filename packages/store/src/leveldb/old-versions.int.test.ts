/** A table has all versions that a key got between two checkpoints. A read checks only those that LevelDB passes. */
import { hash } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { afterEach, expect, it, vi } from 'vitest'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { SegmentLevel } from '../index.js'
import { Pace } from '../system/pace.js'
import { type LevelFiles, listLevelFiles } from './check-files.js'
import { type TableSpan, TableLayout } from './table-layout.js'
import { Table, endOf } from './table.js'

afterEach(() => void vi.restoreAllMocks())

const corrupt = { code: 'GOETHE_CORRUPT' }
const versions = 2000
const valueOf = (version: number): string => hash('sha512', `${version}`, 'base64')

const writeTable = (level: SegmentLevel<any, any>): Promise<void> =>
  level.compactRange('~', '~~', { keyEncoding: 'utf8', erases: false })

async function putVersions(level: SegmentLevel, from: number, to: number): Promise<void> {
  for (let version = from; version <= to; version += 100) {
    const put = (_: unknown, at: number) => ({
      type: 'put' as const,
      key: 'hot',
      value: valueOf(version + at),
    })
    await level.batch(Array.from({ length: 100 }, put))
  }
}

async function filled(path: string): Promise<SegmentLevel> {
  const level = new SegmentLevel(path)
  await level.put('first', 'a')
  await level.put('last', 'z')
  await putVersions(level, 1, versions)
  await writeTable(level)
  return level
}

async function loseVersion(directory: string, version: number): Promise<void> {
  const { path } = ((await listLevelFiles(directory)) as LevelFiles).tables[0]!
  const bytes = readFileSync(path)
  const table = new Table(bytes)
  const block = [...table.blocks()].find(
    (one) =>
      one.hasEntries && table.entries(one).some(({ value }) => value?.includes(valueOf(version))),
  )!
  writeFileSync(path, bytes.fill(0, block.offset, endOf(block)), { flag: 'r+' })
}

/** Resolves with the bytes that the guard has chosen to check during a read. */
async function checkedBytes(read: () => Promise<unknown>): Promise<number> {
  const spies = [
    vi.spyOn(TableLayout.prototype, 'addForKey'),
    vi.spyOn(TableLayout.prototype, 'addForRange'),
  ]
  await read()
  const spans = spies.flatMap(({ mock }) => mock.calls.flatMap((call): TableSpan[] => call[0]))
  return spans.reduce((sum, { length }) => sum + length, 0)
}

const reads: Record<string, (level: SegmentLevel) => Promise<unknown>> = {
  get: (level) => level.get('hot'),
  getMany: async (level) => (await level.getMany(['first', 'hot']))[1],
  async 'a snapshot'(level) {
    await using snapshot = level.snapshot()
    return await level.get('hot', { snapshot })
  },
  'the first key': async (level) => (await level.values({ gt: 'g', limit: 1 }).all())[0],
  'the first key up to another': async (level) =>
    (await level.values({ gt: 'g', lte: 'z', limit: 1 }).all())[0],
}

it.for(Object.keys(reads))('%s checks the newest version, and not the old ones', async (name) => {
  await using folder = await tempFolder()
  await using level = await filled(folder.path)
  for (const isSlow of [false, true]) {
    vi.spyOn(Pace.prototype, 'try').mockImplementation((run) => (isSlow ? undefined : run()))
    const read = async () => expect(await reads[name]!(level)).toBe(valueOf(versions))
    const bytes = await checkedBytes(read)
    expect(bytes).toBeGreaterThan(0)
    // All versions take about 200 KB.
    expect(bytes).toBeLessThan(50_000)
    vi.restoreAllMocks()
  }
  await loseVersion(folder.path, versions)
  await expect(reads[name]!(level)).rejects.toMatchObject(corrupt)
})

it('a scan checks the old versions once if it passes them, and not if it ends before them', async () => {
  await using folder = await tempFolder()
  await using level = await filled(folder.path)
  expect(await checkedBytes(() => level.keys({ gte: 'a', lt: 'hot' }).all())).toBeLessThan(50_000)
  vi.restoreAllMocks()
  expect(await checkedBytes(() => level.keys({ gte: 'a', lt: 'i' }).all())).toBeLessThan(280_000)
})

it.for([{ gte: 'a' }, { gte: 'a', lte: 'hot' }, { gte: 'hot', lte: 'hot', reverse: true }])(
  'a scan reports damage among the old versions that it passes: %j',
  async (range) => {
    await using folder = await tempFolder()
    await using level = await filled(folder.path)
    await loseVersion(folder.path, versions / 2)
    await expect(level.keys(range).all()).rejects.toMatchObject(corrupt)
  },
)

it.for(['get', 'a scan'])('%s in a snapshot reports damage to its old version', async (name) => {
  await using folder = await tempFolder()
  await using level = new SegmentLevel(folder.path)
  await putVersions(level, 1, 1000)
  await using snapshot = level.snapshot()
  expect(await level.get('hot', { snapshot })).toBe(valueOf(1000))
  await putVersions(level, 1001, versions)
  await writeTable(level)
  await loseVersion(folder.path, 1000)
  const read =
    name === 'get'
      ? level.get('hot', { snapshot })
      : level.values({ gte: 'hot', limit: 1, snapshot }).all()
  await expect(read).rejects.toMatchObject(corrupt)
})
