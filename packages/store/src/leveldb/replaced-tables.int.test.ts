/** Damage that comes after the last check of a table, and before LevelDB compacts it. */
import { hash } from 'node:crypto'
import { once } from 'node:events'
import fs from 'node:fs'
import { join } from 'node:path'
import { ClassicLevel } from 'classic-level'
import { afterEach, expect, it, vi } from 'vitest'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { PinnedDirectory } from '../directory/pinned-directory.js'
import { SegmentLevel, openLog, repairLog } from '../index.js'
import { type LevelFiles, listLevelFiles } from './check-files.js'
import { levelFileName } from './file-names.js'
import { ReplacedTables, watchedTablesMax } from './replaced-tables.js'
import { Table } from './table.js'

afterEach(() => void vi.restoreAllMocks())

const corrupt = { code: 'GOETHE_CORRUPT', message: expect.stringContaining('has copied') }
const valueOf = (at: number) => hash('sha512', `${at}`, 'buffer')
const { compactRange } = ClassicLevel.prototype

/** These change only a value or a filter. Other damage could end the process. */
const damages = {
  zeros: (file: Buffer) => void file.fill(0, handleIn(file), handleIn(file) + 32),
  'a flipped bit': (file: Buffer) => void (file[handleIn(file)]! ^= 1),
  filter(file: Buffer) {
    const { offset } = [...new Table(file).blocks()].at(-1)!
    file.fill(255, offset, offset + 8)
  },
}
const handleIn = (file: Buffer) => file.indexOf(valueOf(7).subarray(16, 48))

/** Opens a store with one table, and a later write among its keys. */
async function withTable(path: string, kind: keyof typeof damages) {
  const level = new SegmentLevel<string, Buffer>(path, { valueEncoding: 'buffer' })
  for (let at = 0; at < 100; at++) await level.put(`key ${at}`, valueOf(at))
  await level.close()
  const opened = vi.spyOn(ClassicLevel.prototype, 'open')
  await level.open()
  await level.put('key 5', valueOf(0))
  await level.keys().all()
  const table = ((await listLevelFiles(path)) as LevelFiles).tables[0]!.path
  const damage = () => {
    const file = fs.readFileSync(table)
    damages[kind](file)
    fs.writeFileSync(table, file, { flag: 'r+' })
  }
  const below = opened.mock.contexts[0] as ClassicLevel
  // The store does not ask for this one, as if LevelDB had chosen it.
  const compactUnasked = () => below.compactRange(Buffer.from('a'), Buffer.from('z'), {})
  return { level, damage, compactUnasked }
}

function beforeCompaction(damage: () => void): void {
  vi.spyOn(ClassicLevel.prototype, 'compactRange').mockImplementation(function (
    this: ClassicLevel,
    ...range
  ) {
    // The range of a mere checkpoint ends before it begins.
    if (Buffer.compare(range[0] as Buffer, range[1] as Buffer) < 0) damage()
    return compactRange.apply(this, range)
  })
}

it.for(['zeros', 'a flipped bit'] as const)(
  'a compaction that copies %s fails, and so does each later opening',
  async (kind) => {
    await using folder = await tempFolder()
    const { level, damage } = await withTable(folder.path, kind)
    beforeCompaction(damage)
    await expect(level.compactRange('a', 'z')).rejects.toMatchObject(corrupt)
    await expect(level.get('key 7')).rejects.toMatchObject(corrupt)
    await level.close()
    for (let count = 0; count < 2; count++)
      await expect(level.open()).rejects.toMatchObject({ cause: corrupt })
  },
)

it('a compaction mends a damaged filter', async () => {
  await using folder = await tempFolder()
  const { level, damage } = await withTable(folder.path, 'filter')
  beforeCompaction(damage)
  await level.compactRange('a', 'z')
  await level.close()
  await level.open()
  expect(await level.get('key 7')).toEqual(valueOf(7))
  await level.close()
})

it('the store stops when a compaction that LevelDB has chosen copies damage', async () => {
  await using folder = await tempFolder()
  const { level, damage, compactUnasked } = await withTable(folder.path, 'zeros')
  const found = once(level, 'damage')
  damage()
  await compactUnasked()
  expect(await found).toMatchObject([corrupt])
  await level.close()
  await expect(level.open()).rejects.toMatchObject({ cause: corrupt })
})

it('the next opening reports damage that LevelDB has copied while the store closed', async () => {
  await using folder = await tempFolder()
  const { level, damage, compactUnasked } = await withTable(folder.path, 'zeros')
  const { close } = ClassicLevel.prototype
  vi.spyOn(ClassicLevel.prototype, 'close').mockImplementationOnce(async function (
    this: ClassicLevel,
  ) {
    damage()
    await compactUnasked()
    return close.call(this)
  })
  await level.close()
  await expect(level.open()).rejects.toMatchObject({ cause: corrupt })
})

it.for([
  { segments: 'all', isFreed: false },
  { segments: 'only the last', isFreed: true },
])(
  'a repair with $segments segments names the table whose damage was copied',
  async ({ isFreed }) => {
    await using folder = await tempFolder()
    const path = join(folder.path, 'log')
    const first = await openLog(path)
    for (let at = 0; at < 20; at++) await first.append('orders', valueOf(at))
    await first.close()
    const level = new SegmentLevel(path, { segmentBytes: isFreed ? 100 : undefined })
    await level.put('!events!a', 'later')
    await level.del('!events!a')
    if (isFreed) await level.freeSpace()
    const table = ((await listLevelFiles(path)) as LevelFiles).tables.at(-1)!.path
    beforeCompaction(() => {
      const file = fs.readFileSync(table)
      damages.zeros(file)
      fs.writeFileSync(table, file, { flag: 'r+' })
    })
    await expect(level.compactRange('!', '~')).rejects.toMatchObject(corrupt)
    await level.close()
    const report = await repairLog(path, { to: join(folder.path, 'new') })
    const named = { file: table.slice(path.length + 1), message: expect.any(String) }
    expect(report.damage).toContainEqual(named)
    if (isFreed) expect(report.unknown).toContainEqual(named)
    else expect(report).toMatchObject({ events: 20, lost: [], unknown: [] })
  },
)

it.runIf(fs.existsSync('/dev/fd'))(
  'of very many tables, the store watches those of the upper levels and of the next compaction',
  async () => {
    await using folder = await tempFolder()
    const tables = Array.from({ length: 2 * watchedTablesMax }, (_, number) => {
      fs.writeFileSync(join(folder.path, levelFileName(number, 'ldb')), 'damaged')
      const key = Buffer.of(number)
      return { number, level: number === 200 ? 2 : 3, bytes: 2 << 20, smallest: key, largest: key }
    })
    const directory = new PinnedDirectory(folder.path, { withLock: false })
    const before = fs.readdirSync('/dev/fd').length
    const isNoticed = async (number: number, range?: Buffer) => {
      const replaced = new ReplacedTables(directory)
      replaced.follow(tables)
      if (range) replaced.expect([range, range])
      expect(fs.readdirSync('/dev/fd').length - before).toBeLessThanOrEqual(watchedTablesMax)
      replaced.follow(tables.toSpliced(number, 1))
      return (await replaced.check().finally(() => replaced.close())) !== undefined
    }
    expect(await isNoticed(200)).toBe(true)
    expect(await isNoticed(250)).toBe(false)
    expect(await isNoticed(250, Buffer.of(250))).toBe(true)
    expect(fs.readdirSync('/dev/fd').length).toBeLessThanOrEqual(before)
    directory.close()
  },
)
