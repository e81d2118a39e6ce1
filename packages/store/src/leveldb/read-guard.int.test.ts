/** A table gets damaged while the store is open. Each read is then right, or reports the damage. */
import { hash } from 'node:crypto'
import { readFileSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { EventLog } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { afterEach, expect, it, vi } from 'vitest'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { loseKeys, spoil, writeTable } from '../../tests-support/damaged-tables.js'
import { SegmentLevel, logDatabase } from '../index.js'
import { Pace } from '../system/pace.js'
import { type LevelFiles, listLevelFiles } from './check-files.js'
import { ReadGuard } from './read-guard.js'
import { type TableBlock, endOf } from './table.js'

afterEach(() => void vi.restoreAllMocks())

const corrupt = { code: 'GOETHE_CORRUPT' }
/** The keys have all lengths that LevelDB's hash tells apart. */
const keyOf = (at: number) => `key ${String(at).padStart(3, '0')}${'ü-ü'.slice(0, at % 4)}`
const valueOf = (at: number, version: number) => hash('sha512', `${at} ${version}`, 'base64')
const numbers = Array.from({ length: 300 }, (_, at) => at)

/** Writes a table for each version of the keys. */
async function filled(path: string, versions: number) {
  const level = new SegmentLevel(path)
  for (let version = 1; version <= versions; version++) {
    await level.batch(
      numbers.map((at) => ({ type: 'put', key: keyOf(at), value: valueOf(at, version) })),
    )
    await writeTable(level)
  }
  return level
}

const reads: Record<string, (level: SegmentLevel) => Promise<unknown>> = {
  get: (level) => level.get(keyOf(150)),
  getMany: (level) => level.getMany(numbers.map(keyOf)),
  has: (level) => level.has(keyOf(150)),
  'a scan': (level) => level.keys().all(),
  'a scan back': (level) => level.values({ reverse: true }).all(),
  'an empty scan': (level) => level.keys({ gte: keyOf(150), lte: keyOf(150) }).all(),
  'the first key': (level) => level.keys({ gte: keyOf(150), limit: 1 }).all(),
  'the last key': (level) => level.keys({ lte: keyOf(150), limit: 1, reverse: true }).all(),
  async 'a seek'(level) {
    await using keys = level.keys()
    keys.seek(keyOf(290))
    await keys.next()
    keys.seek(keyOf(150))
    return await keys.next()
  },
}

it.for(Object.keys(reads).flatMap((name) => [1, 2].map((versions) => ({ name, versions }))))(
  '$name reports a lost block, with $versions versions of its keys',
  async ({ name, versions }) => {
    await using folder = await tempFolder()
    await using level = await filled(folder.path, versions)
    await loseKeys(folder.path, keyOf(150))
    expect(await level.get(keyOf(1))).toBe(valueOf(1, versions))
    await expect(reads[name]!(level)).rejects.toMatchObject(corrupt)
    await expect(level.put('later', 'refused')).rejects.toMatchObject(corrupt)
  },
)

it.for([
  {
    place: 'the next block',
    lost: 2,
    range: (blocks: TableBlock[]) => ({ lte: `${blocks[0]!.to!.toString()}!` }),
  },
  { place: 'the next table', lost: 0, range: () => ({ lt: 'a' }) },
  { place: 'the table before', lost: -1, range: () => ({ gt: 'z', reverse: true }) },
])('a scan reports damage beside its range, in $place', async ({ lost, range }) => {
  await using folder = await tempFolder()
  await using level = await filled(folder.path, 1)
  let data: TableBlock[] = []
  await spoil(folder.path, (bytes, blocks) => {
    data = blocks.filter(({ hasEntries }) => hasEntries)
    bytes.fill(0, data.at(lost)!.offset, endOf(data.at(lost)!))
  })
  await expect(level.keys(range(data)).all()).rejects.toMatchObject(corrupt)
})

it.for(['get', 'a scan'])(
  'the store stops if LevelDB itself rejects a block in %s',
  async (name) => {
    await using folder = await tempFolder()
    await using level = await filled(folder.path, 1)
    await spoil(folder.path, (bytes, blocks) => {
      // No block has this type.
      for (const { offset, length, hasEntries } of blocks)
        if (hasEntries) bytes[offset + length] = 9
    })
    await expect(reads[name]!(level)).rejects.toMatchObject(corrupt)
    await expect(level.put('later', 'refused')).rejects.toMatchObject(corrupt)
  },
)

it('a deletion reports that a table hides the value to erase', async () => {
  await using folder = await tempFolder()
  await using level = await filled(folder.path, 1)
  await loseKeys(folder.path, keyOf(150))
  await level.del(keyOf(150))
  await expect(level.erase()).rejects.toMatchObject(corrupt)
})

it('a checkpoint compacts no table, whatever keys these span', async () => {
  await using folder = await tempFolder()
  for (let count = 0; count < 3; count++) {
    await using level = new SegmentLevel<Buffer>(folder.path, { keyEncoding: 'buffer' })
    for (const key of [Buffer.from('a'), Buffer.of(255, 1)]) await level.put(key, 'Faust')
  }
  expect(((await listLevelFiles(folder.path)) as LevelFiles).tables).toHaveLength(3)
})

it.for([150, 151, 152, 153])('a damaged filter does not hide key %d', async (at) => {
  await using folder = await tempFolder()
  const versions = 1 + (at % 2)
  await using level = await filled(folder.path, versions)
  expect(await level.get(keyOf(1))).toBe(valueOf(1, versions))
  await spoil(folder.path, (bytes, blocks) => {
    // Without their offsets, all filters are empty.
    const { offset, length } = blocks.at(-1)!
    bytes.fill(0, offset + bytes.readUInt32LE(offset + length - 5), offset + length - 5)
  })
  await expect(level.get(keyOf(at))).rejects.toMatchObject(corrupt)
})

it.for([true, false])('a changed value is reported (slow disk: %s)', async (isSlow) => {
  await using folder = await tempFolder()
  await using level = await filled(folder.path, 1)
  vi.spyOn(Pace.prototype, 'try').mockImplementation((run) => (isSlow ? undefined : run()))
  await spoil(
    folder.path,
    (bytes) => void (bytes[bytes.indexOf(valueOf(150, 1).slice(9, 30))]! ^= 1),
  )
  expect(await level.get(keyOf(1))).toBe(valueOf(1, 1))
  await expect(level.get(keyOf(150))).rejects.toMatchObject(corrupt)
})

it('reads of an intact table wait for the guard only once', async () => {
  await using folder = await tempFolder()
  await using level = await filled(folder.path, 1)
  vi.spyOn(Pace.prototype, 'try').mockImplementation((run) => run())
  const waits = vi.spyOn(ReadGuard.prototype, 'checkKey')
  for (const at of numbers)
    expect(await level.getMany([keyOf(at), `${keyOf(at)}?`])).toEqual([valueOf(at, 1), undefined])
  expect(waits).toHaveBeenCalledOnce()
})

it.for(['freeSpace', 'erase'] as const)(
  '%s keeps the values whose pointers a table has lost',
  async (work) => {
    await using folder = await tempFolder()
    await using level = new SegmentLevel(folder.path, { segmentBytes: 1024 * 1024 })
    const kept = valueOf(0, 0).repeat(20)
    await level.put('kept', kept)
    await writeTable(level)
    await loseKeys(folder.path, 'kept')
    await level.put('unused', 'x'.repeat(512 * 1024))
    await level.put('unused', '')
    await level.keys({ gte: 'unused' }).all()
    await expect(level[work]()).rejects.toMatchObject(corrupt)
    const segments = join(folder.path, 'segments')
    const names = readdirSync(segments).filter((name) => name.endsWith('.segment'))
    expect(names.some((name) => readFileSync(join(segments, name)).includes(kept))).toBe(true)
  },
)

const byType = { types: ['Type150'] }
const calls: [what: string, keys: string, call: (log: EventLog) => Promise<unknown>][] = [
  ['a query by type', '!commits!', (log) => log.read('*', { match: byType }).toArray()],
  [
    'a condition by type',
    '!commits!',
    (log) => log.append('zoo', 'again', { unless: { match: byType, in: '*' } }),
  ],
  [
    'a retry',
    '!producers!user-150',
    (log) => log.append('user-150', 'again', { producer: { id: 'web', sequence: 1 } }),
  ],
  ['the list of topics', '!topics!user-150', (log) => log.topics()],
  ['the list of scheduled events', '!meta!waiting:user-150', (log) => log.scheduled('user-150')],
  ['the append of due events', '!meta!waiting:user-150', (log) => log.appendDue()],
]

it.for(calls)('%s reports that a table has lost the keys %s', async ([what, keys, call]) => {
  await using folder = await tempFolder()
  const clock = manualClock()
  const open = () => EventLog.open(logDatabase(folder.path), { clock, durability: 'os' })
  {
    await using log = await open()
    await Promise.all(
      numbers.flatMap((at) => [
        log.append(`user-${at}`, { type: `Type${at}` }, { producer: { id: 'web', sequence: 1 } }),
        log.schedule(`user-${at}`, 'reminder', { key: 'remind', delayMs: 500 }),
      ]),
    )
  }
  await using log = await open()
  log.on('error', () => undefined)
  await log.appendDue()
  await loseKeys(folder.path, keys)
  if (what.includes('due')) vi.spyOn(clock, 'now').mockReturnValue(clock.now() + 10n ** 9n)
  await expect(call(log)).rejects.toMatchObject(corrupt)
})
