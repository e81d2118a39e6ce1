import { once } from 'node:events'
import {
  cpSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { EventLog } from '@goethe/core'
import { ClassicLevel } from 'classic-level'
import { beforeEach, expect, it, vi } from 'vitest'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { flip, killedAfter, segmentsIn, synced, tiny } from '../../tests-support/stored-files.js'
import { SegmentLevel } from '../index.js'
import { readState, writeState } from '../format/store-state.js'

let path: string

beforeEach(async () => {
  const folder = await tempFolder()
  path = join(folder.path, 'store')
  return () => folder[Symbol.asyncDispose]()
})

async function putPlays(level: SegmentLevel) {
  for (const play of ['Faust', 'Egmont', 'Tasso'])
    await level.put(play, `${play}!`.repeat(50), synced)
}

async function writeClosed(directory: string) {
  await using level = new SegmentLevel(directory, tiny)
  await putPlays(level)
}

const refusalOf = (directory: string) =>
  new SegmentLevel(directory).open().catch(({ cause }) => cause)
const corrupt = { code: 'GOETHE_CORRUPT', message: expect.stringContaining('goethe repair') }
const sizesIn = (directory: string) =>
  readdirSync(directory)
    .filter((name) => !name.startsWith('goethe.'))
    .map((name) => [name, statSync(join(directory, name)).size])

it.for<[string, (segment: string) => void]>([
  ['is missing', rmSync],
  ['lacks its last group', (file) => truncateSync(file, readFileSync(file).lastIndexOf('gos1'))],
  ['ends within a group', (file) => truncateSync(file, readFileSync(file).lastIndexOf('Tasso'))],
  ['has gone with its folder', (file) => rmSync(join(file, '..'), { recursive: true })],
])('after a crash, refuses a last segment that %s, and deletes nothing', async ([, damage]) => {
  const killed = await killedAfter(path, putPlays)
  damage(segmentsIn(killed)[0]!)
  const before = sizesIn(killed)
  expect(await refusalOf(killed)).toMatchObject(corrupt)
  expect(sizesIn(killed)).toEqual(before)
})

it('goes on if the empty file of its next segment is removed', async () => {
  await using level = new SegmentLevel(path, tiny)
  const play = 'Faust!'.repeat(1000)
  await level.put('first', play, synced)
  await vi.waitFor(() => expect(segmentsIn(path)).toHaveLength(2), { timeout: 60_000 })
  rmSync(segmentsIn(path)[1]!)
  for (const key of ['second', 'third']) await level.put(key, play, synced)
  await level.close()
  await level.open()
  expect(await level.values().all()).toEqual([play, play, play])
})

it('after a crash, a damaged value costs only itself', async () => {
  const killed = await killedAfter(path, putPlays)
  flip(segmentsIn(killed)[0]!, 'Faust!')
  await using level = new SegmentLevel(killed)
  expect(await level.get('Tasso')).toContain('Tasso')
  await expect(level.get('Faust')).rejects.toMatchObject(corrupt)
  const iterator = level.iterator()
  expect(await iterator.nextv(10)).toHaveLength(1)
  await expect(iterator.nextv(10)).rejects.toMatchObject(corrupt)
  expect(await level.get('Faust', { emptyIfDamaged: true } as object)).toBe('')
  expect(level.damage).toMatchObject(corrupt)
})

it.for(['older', 'newer', 'foreign'])('refuses %s segments beside the tables', async (kind) => {
  const other = `${path}-other`
  await writeClosed(path)
  if (kind !== 'foreign') cpSync(path, other, { recursive: true })
  await writeClosed(kind === 'older' ? path : other)
  cpSync(join(other, 'segments'), join(path, 'segments'), { recursive: true })
  expect(await refusalOf(path)).toMatchObject(corrupt)
})

it('refuses a MANIFEST without its last table', async () => {
  await writeClosed(path)
  const manifest = join(path, readFileSync(join(path, 'CURRENT'), 'utf8').trim())
  truncateSync(manifest, statSync(manifest).size - 1)
  expect(await refusalOf(path)).toMatchObject(corrupt)
})

/** Leaves the checkpoint ahead of a table that LevelDB could not write, as an earlier version does. */
async function failWithoutProof() {
  const level = new SegmentLevel(path)
  await putPlays(level)
  mkdirSync(join(path, '000005.ldb'))
  await level.close()
  rmSync(join(path, '000005.ldb'), { recursive: true })
  const { proof: _, ...state } = (await readState(join(path, 'segments')))!
  const flushed = { segment: 1, offset: statSync(segmentsIn(path)[0]!).size, group: 3 }
  await writeState(join(path, 'segments'), { ...state, flushed })
}

it('keeps the logs of LevelDB if a checkpoint without proof may be ahead of the tables', async () => {
  await failWithoutProof()
  await using level = new SegmentLevel(path)
  expect(await level.keys().all()).toHaveLength(3)
})

it('refuses a store whose entries an earlier version has lost in that way', async () => {
  await failWithoutProof()
  for (const name of readdirSync(path)) if (name.endsWith('.log')) rmSync(join(path, name))
  expect(await refusalOf(path)).toMatchObject({ message: expect.stringContaining('lack 3 of') })
})

it('a directory of ClassicLevel gets no files before the first write', async () => {
  const classic = new ClassicLevel(path)
  await classic.put('play', 'Faust')
  await classic.close()
  const level = new SegmentLevel(path)
  expect(await level.get('play')).toBe('Faust')
  await level.compactRange('a', 'z')
  expect(await level.erase()).toBe(true)
  await level.close()
  expect(readdirSync(path).filter((name) => /segments|durable/.test(name))).toEqual([])
})

it('opens what an earlier version left in a crash, also after an opening has failed', async () => {
  const killed = await killedAfter(path, putPlays)
  const { proof: _, ...state } = (await readState(join(killed, 'segments')))!
  await writeState(join(killed, 'segments'), state)
  writeFileSync(join(killed, '000009.ldb'), 'the beginning of a table')
  await expect(new SegmentLevel(killed, { errorIfExists: true }).open()).rejects.toThrow(
    'failed to open',
  )
  await using level = new SegmentLevel(killed)
  expect(await level.keys().all()).toHaveLength(3)
})

it('a log refuses a store that has lost its segments and its watermark', async () => {
  const log = await EventLog.open(new SegmentLevel(path))
  await log.append('plays', 'Faust'.repeat(500))
  await log.close()
  for (const name of ['segments', 'goethe.durable']) rmSync(join(path, name), { recursive: true })
  await expect(EventLog.open(new SegmentLevel(path))).rejects.toMatchObject(corrupt)
  expect(readdirSync(path)).not.toContain('segments')
})

/** Flips bits of a table that the opening does not wait for. Resolves with the closed store. */
async function stoppedByTable(offsets: number[]) {
  await writeClosed(path)
  const table = readdirSync(path).find((name) => name.endsWith('.ldb'))!
  for (const offset of offsets) flip(join(path, table), offset)
  const level = new SegmentLevel(path, { checkedTableBytes: 0 })
  await once(level, 'damage')
  await expect(level.get('Faust')).rejects.toMatchObject(corrupt)
  await expect(level.put('Stella', '')).rejects.toMatchObject(corrupt)
  await level.close()
  return level
}

it('stops at a damaged table that it checks in the background, and does not open again', async () => {
  const level = await stoppedByTable([30, 31])
  await expect(level.open()).rejects.toMatchObject({ cause: corrupt })
})

it('checks a table of scheduled events in the background, so that the opening need not wait', async () => {
  const written = new SegmentLevel(path)
  for (const key of ['a', 'b']) await written.put(`!meta!waiting:orders:${key}`, key.repeat(9))
  await written.close()
  const table = readdirSync(path).find((name) => name.endsWith('.ldb'))!
  for (const offset of [30, 31]) flip(join(path, table), offset)
  const level = new SegmentLevel(path)
  await once(level, 'damage')
  await expect(level.get('!meta!waiting:orders:a')).rejects.toMatchObject(corrupt)
  await level.close()
  await expect(level.open()).rejects.toMatchObject({ cause: corrupt })
})

it('corrects one flipped bit of such a table at the next opening', async () => {
  using warn = vi.spyOn(process, 'emitWarning').mockReturnValue()
  await using level = await stoppedByTable([30])
  await level.open()
  expect(warn).toHaveBeenCalledOnce()
  expect(await level.values().all()).toHaveLength(3)
})
