/** The index of release 0.13 answers at once, and the store replaces it in the background. */
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { EventLog, GoetheError, type LogEvent } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { copyAtOnce } from '../../../core/tests-support/copy-at-once.js'
import { problemsOf } from '../../../core/tests-support/problems.js'
import { tempFolder } from '../../../core/tests-support/temp-folder.js'
import { withOutdatedIndex } from '../../tests-support/outdated-index.js'
import { countReads } from '../../tests-support/read-counts.js'
import { readState } from '../format/store-state.js'
import { logDatabase, openLog } from '../index.js'
import { DerivedIndex } from './derived-index.js'

// The store reads at once only while that is fast.
beforeEach(() => void vi.spyOn(performance, 'now').mockReturnValue(0))
afterEach(() => void vi.restoreAllMocks())

const batch = Array.from({ length: 500 }, (_, at) => `reading ${at};`.padEnd(100))
const users = Array.from({ length: 600 }, (_, at) => `user-${1000 + at}`)
const shown = (events: LogEvent[]): string[] => events.map((one) => `${one.id} ${one.text()}`)
const stateOf = async (path: string) => (await readState(join(path, 'segments')))!.events!

async function open(path: string, isReadOnly = false, cacheBytesMax = 0) {
  const level = logDatabase(path, { isReadOnly })
  const log = await EventLog.open(level, { clock: manualClock(), durability: 'os', cacheBytesMax })
  const index = level.eventIndex(Buffer.from('!events!'))!
  return { log, index, countsOf: countReads(level), [Symbol.asyncDispose]: () => log.close() }
}

type Opened = Awaited<ReturnType<typeof open>>

/** The build needs two steps for it. */
async function outdated({ lacksBlock = false } = {}) {
  const folder = await tempFolder()
  await withOutdatedIndex(folder.path, async () => {
    const clock = manualClock()
    await using log = await EventLog.open(logDatabase(folder.path), { clock, durability: 'os' })
    for (let at = 0; at < users.length; at += 50) {
      await log.appendAll(users.slice(at, at + 50).map((topic) => ({ topic, payloads: topic })))
      clock.advance(1000)
    }
    if (lacksBlock) vi.spyOn(DerivedIndex.prototype, 'note').mockReturnValue()
    await log.append('zones', batch)
  })
  return folder
}

/** Returns the bytes that a seek in the large block reads. */
async function assertAnswers({ log, countsOf }: Opened): Promise<number> {
  const all = await log.read('*').toArray()
  const { iterators } = await countsOf(async () => {
    for (const at of [20, 75, 595, 700]) {
      const options = { from: all[at]!.id, limit: 10 }
      expect(shown(await log.read('*', options).toArray())).toEqual(shown(all.slice(at, at + 10)))
      const before = await log.read('*', { reverse: true, ...options }).toArray()
      expect(shown(before.reverse())).toEqual(shown(all.slice(at - 9, at + 1)))
    }
  })
  expect(iterators).toBe(0)
  expect(await problemsOf(log)).toEqual([])
  const seek = async () => expect((await log.seek('zones', 250))?.text()).toBe(batch[249])
  return (await countsOf(seek)).bytes
}

it('a process that only reads gets slices, in a state that release 0.13 does not take for its own', async () => {
  await using folder = await outdated()
  {
    await using reader = await open(folder.path)
    await expect.poll(() => reader.index.hasCommits, { timeout: 30_000 }).toBe(true)
  }
  expect(await stateOf(folder.path)).not.toHaveProperty('prefix')
  await using later = await open(folder.path)
  expect(later.index.hasCommits).toBe(true)
  expect(await assertAnswers(later)).toBeLessThan(5000)
})

it('a read-only database keeps the outdated index, and needs no iterator with it', async () => {
  await using folder = await outdated()
  const before = await stateOf(folder.path)
  const extend = vi.spyOn(DerivedIndex.prototype, 'extend')
  {
    await using reader = await open(folder.path, true)
    for (let round = 0; round < 200; round++) await reader.log.seek('zones', 250)
    expect(await assertAnswers(reader)).toBeGreaterThan(50_000)
  }
  expect(extend).not.toHaveBeenCalled()
  expect(await stateOf(folder.path)).toEqual(before)
})

it('the cache takes a large block while the index has no slices', async () => {
  await using folder = await outdated()
  await using reader = await open(folder.path, true, 2 ** 27)
  await reader.log.seek('zones', 250)
  expect(await assertAnswers(reader)).toBe(0)
})

it('a log with readOnly rebuilds no index, also in a directory that it could write', async () => {
  await using folder = await outdated()
  const before = await stateOf(folder.path)
  {
    await using log = await openLog(folder.path, { readOnly: true })
    for (let round = 0; round < 600; round++) await log.seek('zones', 250)
  }
  expect(await stateOf(folder.path)).toEqual(before)
})

it.for(['closing', 'crash'])('the build goes on after a %s, beside writes', async (end) => {
  await using folder = await outdated()
  await using copy = await tempFolder()
  const extend = vi.spyOn(DerivedIndex.prototype, 'extend')
  {
    // The first step seems to take a day, and so does the pause after it.
    vi.mocked(performance.now).mockImplementation(() => (extend.mock.calls.length > 0 ? 864e5 : 0))
    await using store = await open(folder.path)
    await store.log.append('zones', 'begins the build')
    await expect.poll(() => extend.mock.calls.length).toBe(500)
    for (const topic of [users[0]!, users[599]!]) await store.log.append(topic, 'again')
    await assertAnswers(store)
    if (end === 'crash') await copyAtOnce(folder.path, join(copy.path, 'log'))
  }
  expect(await stateOf(folder.path)).toMatchObject({ isOutdated: true })
  await using later = await open(end === 'crash' ? join(copy.path, 'log') : folder.path)
  expect(later.index.isReady).toBe(true)
  await later.log.append('zones', 'continues it')
  await expect.poll(() => later.index.hasCommits, { timeout: 30_000 }).toBe(true)
  expect(await assertAnswers(later)).toBeLessThan(5000)
  expect(await later.log.read(users[599]!).toArray()).toHaveLength(2)
})

it('a short process stores its part of the build if its reads have needed slices', async () => {
  await using folder = await outdated()
  const extend = vi.spyOn(DerivedIndex.prototype, 'extend')
  {
    await using reader = await open(folder.path)
    while (extend.mock.calls.length === 0) await reader.log.seek('zones', 250)
  }
  const { start, builtTo } = await stateOf(folder.path)
  expect(start).toBe('!commits!')
  expect(builtTo).not.toBe(Buffer.from(start!).toString('hex'))
})

it('short processes finish the build, also once their blocks have slices', async () => {
  await using folder = await outdated()
  const seekAndClose = async (): Promise<void> => {
    await using reader = await open(folder.path)
    for (let round = 0; round < 200; round++) await reader.log.seek('zones', 250)
  }
  const complete = vi.spyOn(DerivedIndex.prototype, 'complete').mockImplementation(() => {
    throw new GoetheError('GOETHE_CLOSED', 'The process ends before the last step')
  })
  while (complete.mock.calls.length === 0) await seekAndClose()
  complete.mockRestore()
  while ((await stateOf(folder.path)).builtTo !== undefined) await seekAndClose()
  await using later = await open(folder.path)
  expect(later.index.hasCommits).toBe(true)
  expect(await assertAnswers(later)).toBeLessThan(5000)
})

it('verify compares an outdated index with the blocks', async () => {
  await using folder = await outdated({ lacksBlock: true })
  await using reader = await open(folder.path, true)
  expect(JSON.stringify(await problemsOf(reader.log))).toContain('does not match the stored events')
})

it('a block that was damaged before the build gets no slices', async () => {
  await using folder = await outdated()
  const path = join(folder.path, 'segments', '0000000001.segment')
  const bytes = await readFile(path)
  bytes[bytes.indexOf(batch[249]!)]! ^= 1
  await writeFile(path, bytes, { flag: 'r+' })
  await using store = await open(folder.path)
  store.log.on('error', () => undefined)
  await store.log.append('users', 'begins the build')
  await expect.poll(() => store.index.hasCommits, { timeout: 30_000 }).toBe(true)
  await expect(store.log.seek('zones', 250)).rejects.toMatchObject({ code: 'GOETHE_CORRUPT' })
})
