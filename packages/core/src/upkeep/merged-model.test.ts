import { MemoryLevel } from 'memory-level'
import { afterAll, expect, it, vi } from 'vitest'
import { assertForSeeds, randomTimeout } from '../../tests-support/seeds.js'
import { mergedBlockCount } from '../../tests-support/stored-blocks.js'
import { manualClock } from '../testing.js'

/** Tiny limits, so that a short log is merged again and again, and readers read little ahead. */
const limits = {
  mergedBlocks: 12,
  mergedBlocksMax: 20,
  mergedBlocksMin: 2,
  mergedNamesMax: 8,
  unmergedBlocks: 10,
  labelledBlockBytesMax: 250,
  blocksPerEntryMax: 4,
  deletesPerBatch: 3,
  readAheadBlocks: 2,
  recentLabelBlocksMax: 30,
  segmentsPerLevel: 3,
  frequentBlocksMin: 5,
  matchedBlocksAtATime: 3,
  scannedEventsMax: 4,
  shortTopicEventsMax: 12,
}

vi.resetModules()
vi.doMock('../limits.js', async (original) => ({ ...(await original<object>()), ...limits }))
const { EventLog } = await import('../event-log.js')
const { LogMachine } = await import('../../tests-support/log-machine.js')
const { UpkeepRace } = await import('../../tests-support/upkeep-race.js')
afterAll(() => {
  vi.doUnmock('../limits.js')
  vi.resetModules()
})

it(
  'a log that merges its blocks does what the model does',
  { timeout: randomTimeout },
  async () => {
    let count = 0
    await assertForSeeds(8, async (random) => {
      const database = new MemoryLevel()
      const openCopy = () => new MemoryLevel()
      await new LogMachine({ random, open: () => database, openCopy, steps: 60 }).run()
      await database.open()
      count += await mergedBlockCount(database)
    })
    expect(count).toBeGreaterThan(0)
  },
)

it(
  'readers, queries, cursors and exports do not notice merges',
  { timeout: randomTimeout },
  async () => {
    await assertForSeeds(10, async (random) => {
      const database = new MemoryLevel()
      // While the clock stands, merges do not pause.
      const clock = manualClock()
      const subject = {
        log: await EventLog.open(database, { clock }),
        copies: async () => [subject.log],
        async restart() {
          await subject.log.close()
          subject.log = await EventLog.open(database, { clock })
        },
      }
      await new UpkeepRace(subject, random, 8).run(60, 2)
      expect(await mergedBlockCount(database)).toBeGreaterThan(0)
      await subject.log.close()
    })
  },
)
