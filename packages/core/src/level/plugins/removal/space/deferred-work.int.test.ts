import { ClassicLevel } from 'classic-level'
import { expect, it, vi } from 'vitest'
import { tempFolder } from '../../../../../tests-support/temp-folder.js'
import { EventLog } from '../../../../index.js'
import { manualClock } from '../../../../testing.js'
import { compactionDelayMs, deletedCommitsMin, erasureDelayMsMax } from '../tuning.js'

it('removals postpone the erasure of files up to a longest delay, which no caller waits for', async () => {
  await using folder = await tempFolder()
  const [database, clock] = [new ClassicLevel(folder.path), manualClock()]
  await using log = await EventLog.open(database, { durability: 'os', clock })
  const compactions = vi.spyOn(database, 'compactRange')
  const remove = async (): Promise<void> => {
    await log.append('session', 'secret')
    await log.deleteTopic('session')
  }
  const pauseMs = compactionDelayMs / 2
  for (let passedMs = 0; passedMs < erasureDelayMsMax; passedMs += pauseMs) {
    await remove()
    expect(compactions).not.toHaveBeenCalled()
    clock.advance(pauseMs)
  }
  await expect.poll(() => log.status().pendingErasures).toBe(0)
  await remove()
  await log.waitForErasure()
  expect(log.status().pendingErasures).toBe(0)
})

it.for([false, true])(
  'the log drops the deleted commits that a page passes (reopened: %s)',
  async (reopens) => {
    await using folder = await tempFolder()
    const [database, clock] = [new ClassicLevel(folder.path), manualClock()]
    const options = { durability: 'os', clock } as const
    let log = await EventLog.open(database, options)
    await log.append('quiet', 'first')
    // Large blocks are not merged, so each keeps its commit.
    for (let count = 0; count < 3000; count++) await log.append('jobs', new Uint8Array(4200))
    await log.trim('jobs', { before: 3000 })
    if (reopens) {
      await log.close()
      log = await EventLog.open(database, options)
    }
    await using _ = log
    const compactions = vi.spyOn(database, 'compactRange')
    const ofCommits = () =>
      compactions.mock.calls.filter(([start]) => Buffer.from(start as string).includes('!commits!'))
    expect(await log.read('*', { limit: 2, reverse: reopens }).toArray()).toHaveLength(2)
    const countLater = (): number => {
      clock.advance(compactionDelayMs)
      return ofCommits().length
    }
    await expect.poll(countLater).toBeGreaterThan(0)
    await expect.poll(() => database.approximateSize('!commits!', '!commits"')).toBeLessThan(16_384)
  },
)

it('the log drops very many deleted commits before a page passes them', async () => {
  await using folder = await tempFolder()
  const [database, clock] = [new ClassicLevel(folder.path), manualClock()]
  await using log = await EventLog.open(database, { durability: 'os', clock })
  await log.append('quiet', 'first')
  for (let count = 0; count <= deletedCommitsMin; count++) await log.append('jobs', 'job')
  await log.trim('jobs', { before: deletedCommitsMin + 1 })
  const compactions = vi.spyOn(database, 'compactRange')
  const hasCompacted = (): boolean => {
    clock.advance(compactionDelayMs)
    const { calls, settledResults } = compactions.mock
    const at = calls.findIndex(([start]) => Buffer.from(start as string).includes('!commits!'))
    return settledResults[at]?.type === 'fulfilled'
  }
  await expect.poll(hasCompacted).toBe(true)
  expect(await database.approximateSize('!commits!', '!commits"')).toBeLessThan(16_384)
})

it('a page among intact commits causes no compaction', async () => {
  await using folder = await tempFolder()
  const [database, clock] = [new ClassicLevel(folder.path), manualClock()]
  await using log = await EventLog.open(database, { durability: 'os', clock })
  for (let count = 0; count < 100; count++) await log.append('jobs', 'job')
  const [sizes, compactions] = [
    vi.spyOn(database, 'approximateSize'),
    vi.spyOn(database, 'compactRange'),
  ]
  await log.read('*', { limit: 10 }).toArray()
  clock.advance(compactionDelayMs)
  await expect.poll(() => sizes.mock.settledResults.length).toBeGreaterThan(0)
  await log.close()
  expect(compactions).not.toHaveBeenCalled()
})
