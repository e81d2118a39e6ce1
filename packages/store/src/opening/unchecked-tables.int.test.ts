/** A damaged table can end the process if LevelDB reads it before the store has checked it. */
import { appendFileSync, copyFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, it, vi } from 'vitest'
import { copyRunning } from '../../../core/tests-support/copy-running.js'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { flip } from '../../tests-support/stored-files.js'
import { readState } from '../format/store-state.js'
import { SegmentLevel } from '../index.js'
import { type LevelFiles, listLevelFiles } from '../leveldb/check-files.js'
import { levelChecksum } from '../leveldb/checksum.js'
import { levelFileName } from '../leveldb/file-names.js'
import { Upkeep } from '../upkeep/upkeep.js'

afterEach(() => void vi.restoreAllMocks())

const refusal = { cause: { code: 'GOETHE_CORRUPT' } }
const filesIn = async (path: string) => (await listLevelFiles(path)) as LevelFiles
const mustCheck = async (path: string) => (await readState(join(path, 'segments')))!.mustCheck
/** The background check would begin after a delay. */
const withoutCheck = () => vi.spyOn(Upkeep.prototype, 'checkRest').mockReturnValue()

/** Writes one table, which has only scheduled events. */
async function write(path: string): Promise<void> {
  await using level = new SegmentLevel(path)
  for (const key of ['a', 'b']) await level.put(`!meta!waiting:orders:${key}`, `Faust ${key}`)
}

async function damage(path: string): Promise<void> {
  const table = (await filesIn(path)).tables[0]!.path
  for (const text of ['Faust', 'aust']) flip(table, text)
}

/** Lists four copies of the table in level 0, as after a kill during their compaction. */
async function fillLevelZero(path: string): Promise<void> {
  const { manifest, tables } = await filesIn(path)
  const { bytes, smallest, largest, path: table } = tables[0]!
  const keyField = (key: Buffer) => [key.length + 8, ...key, 1, 1, 0, 0, 0, 0, 0, 0]
  const fields = [100, 101, 102, 103].flatMap((number) => {
    copyFileSync(table, join(path, levelFileName(number, 'ldb')))
    const size = [128 | (bytes & 127), bytes >> 7]
    return [7, 0, number, ...size, ...keyField(smallest), ...keyField(largest)]
  })
  const record = Buffer.from([0, 0, 0, 0, fields.length & 255, fields.length >> 8, 1, ...fields])
  record.writeUInt32LE(levelChecksum(record, 6))
  appendFileSync(manifest, record)
}

it('an opening checks the tables of scheduled events if LevelDB would compact them at once', async () => {
  await using folder = await tempFolder()
  await write(folder.path)
  await fillLevelZero(folder.path)
  await damage(folder.path)
  const before = await filesIn(folder.path)
  await expect(new SegmentLevel(folder.path).open()).rejects.toMatchObject({
    cause: { code: 'GOETHE_CORRUPT', message: expect.stringContaining('000103.ldb is damaged') },
  })
  expect(await filesIn(folder.path)).toEqual(before)
})

it('after a process has ended before its check, the next opening checks all tables', async () => {
  await using folder = await tempFolder()
  const [path, ended] = [join(folder.path, 'store'), join(folder.path, 'ended')]
  await write(path)
  await damage(path)
  withoutCheck()
  await using level = new SegmentLevel(path)
  await level.open()
  copyRunning(path, ended)
  await expect(new SegmentLevel(ended).open()).rejects.toMatchObject(refusal)
})

it('later openings need not check all tables once the background check has passed', async () => {
  await using folder = await tempFolder()
  await write(folder.path)
  await using level = new SegmentLevel(folder.path)
  await level.open()
  await expect.poll(() => mustCheck(folder.path)).toBeUndefined()
})

it('a store that closes before its check does not slow down the next opening', async () => {
  await using folder = await tempFolder()
  await write(folder.path)
  withoutCheck()
  const level = new SegmentLevel(folder.path)
  await level.open()
  expect(await mustCheck(folder.path)).toBe(true)
  await level.close()
  expect(await mustCheck(folder.path)).toBeUndefined()
})
