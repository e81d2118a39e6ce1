import { hash } from 'node:crypto'
import { closeSync, openSync, readFileSync, writeFileSync, writeSync } from 'node:fs'
import { EventLog } from '@goethe/core'
import { BackgroundJob } from '@goethe/core/internal/level'
import { expect, it, vi } from 'vitest'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { SegmentLevel } from '../index.js'
import { type LevelFiles, listLevelFiles } from '../leveldb/check-files.js'
import { compactedTables } from '../leveldb/compacted-tables.js'
import { PlainLevel } from '../database/plain-level.js'

type Store = SegmentLevel<Uint8Array, Uint8Array> | PlainLevel

const bytes = (text: string) => Buffer.from(text)
const views = { keyEncoding: 'view', valueEncoding: 'view' }
const intact = new Map<string, Buffer>()
const corrupt = { code: 'GOETHE_CORRUPT' }

const stores: [string, (path: string) => Store][] = [
  ['with segments', (path) => new SegmentLevel(path, views)],
  ['without segments', (path) => new PlainLevel(path)],
]

async function fill(level: Store): Promise<void> {
  for (let at = 0; at < 500; at++)
    await level.put(bytes(`key ${at}`), hash('sha512', `${at}`, 'buffer'))
}

async function damageTable(level: Store): Promise<string> {
  await fill(level)
  await level.compactRange(bytes('a'), bytes('z'), { erases: false })
  const { path } = ((await listLevelFiles(level.location)) as LevelFiles).tables[0]!
  intact.set(path, readFileSync(path))
  zeroValue(path)
  return path
}

/** Turns a value in a table to zeros. Other damage could end the process. */
function zeroValue(path: string): void {
  const file = openSync(path, 'r+')
  const at = readFileSync(path).indexOf(hash('sha512', '7', 'buffer'))
  writeSync(file, Buffer.alloc(64), 0, 64, at)
  closeSync(file)
}

it.for(stores)('a store %s does not compact a damaged table', async ([, open]) => {
  await using folder = await tempFolder()
  const level = open(folder.path)
  const table = await damageTable(level)
  const before = readFileSync(table)
  await level.put(bytes('key 1'), bytes('later'))
  await expect(level.compactRange(bytes('key 1'), bytes('key 2'))).rejects.toMatchObject(corrupt)
  await level.close()
  expect(readFileSync(table)).toEqual(before)
  await expect(open(folder.path).open()).rejects.toMatchObject({ cause: corrupt })
})

it('a checkpoint does not make LevelDB compact a damaged table', async () => {
  await using folder = await tempFolder()
  const level = new SegmentLevel<Uint8Array, Uint8Array>(folder.path, views)
  const newTables = async () =>
    ((await listLevelFiles(folder.path)) as LevelFiles).tables.filter((one) => one.level === 0)
  // Each closing writes a table, and LevelDB compacts level 0 when it has four.
  do {
    await fill(level)
    await level.close()
    await level.open()
  } while ((await newTables()).length < 3)
  await level.put(bytes('key 1'), bytes('later'))
  const tables = await newTables()
  zeroValue(tables[0]!.path)
  await level.close()
  expect(await newTables()).toEqual(tables)
  await expect(level.open()).rejects.toMatchObject({ cause: corrupt })
})

it.for(stores)('an export of a store %s fails if a table is damaged', async ([, open]) => {
  await using folder = await tempFolder()
  const level = open(folder.path)
  await using log = await EventLog.open(level)
  await log.append('orders', 'Faust')
  const table = await damageTable(level)
  await expect(log.exportTo(() => undefined)).rejects.toMatchObject(corrupt)
  // As if a compaction had given the damage a valid checksum.
  writeFileSync(table, intact.get(table)!, { flag: 'r+' })
  await expect(level.checkTables()).rejects.toMatchObject(corrupt)
})

it('the copy for a bucket fails if a table is damaged', async () => {
  await using folder = await tempFolder()
  await using level = new SegmentLevel<Uint8Array, Uint8Array>(folder.path, views)
  await damageTable(level)
  const snapshot = await level.uploadPosition().snapshot()
  const readAll = async () => {
    for await (const _ of snapshot.entries());
  }
  await expect(readAll()).rejects.toMatchObject(corrupt)
  await snapshot.close()
})

it.for(stores)(
  'a store %s stops when a copy meets damage that verify has found',
  async ([, open]) => {
    await using folder = await tempFolder()
    await using level = open(folder.path)
    await damageTable(level)
    for await (const { isFatal } of level.verifyFiles()) expect(isFatal).toBe(true)
    await expect(level.checkTables()).rejects.toMatchObject(corrupt)
    await expect(level.put(bytes('key 1'), bytes('later'))).rejects.toThrow(/damaged|not open/)
  },
)

it('an open store finds a damaged table by itself, and stops', async () => {
  const planned = vi.spyOn(BackgroundJob.prototype, 'beginIn')
  await using folder = await tempFolder()
  await using level = new SegmentLevel<Uint8Array, Uint8Array>(folder.path, views)
  await damageTable(level)
  const found = new Promise((resolve) => level.once('damage', resolve))
  const hourly = planned.mock.calls.findIndex(([delayMs]) => delayMs === 3_600_000)
  ;(planned.mock.contexts[hourly] as BackgroundJob).begin()
  planned.mockRestore()
  expect(await found).toMatchObject(corrupt)
  await expect(level.get(bytes('key 1'))).rejects.toMatchObject(corrupt)
})

it('a compaction reaches the upper levels, and the neighbours of its range below them', () => {
  const table = (level: number, from: string, to: string) => {
    const name = `${level}${from}`
    return { name, number: 0, level, bytes: 15 << 20, smallest: bytes(from), largest: bytes(to) }
  }
  const tables = [
    table(0, 'y', 'z'),
    table(1, 'a', 'b'),
    table(1, 'e', 'g'),
    ...Array.from('abcdefghijk', (key) => table(2, key, key)),
  ]
  const names = compactedTables(tables, [bytes('f'), bytes('f')]).map(({ name }) => name)
  expect(names.sort().join(' ')).toBe('0y 1a 1e 2c 2d 2e 2f 2g 2h 2i')
})
