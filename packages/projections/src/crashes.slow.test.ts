import { MemoryLevel } from 'memory-level'
import { describe, test } from 'vitest'
import { assertForSeeds, randomTimeout } from '../../core/tests-support/seeds.js'
import { checkCrashes } from '../tests-support/check-crashes.js'
import type { Tally } from '../tests-support/tally.js'
import { levelTally } from '../tests-support/level-tally.js'
import { sqliteTally } from '../tests-support/sqlite-tally.js'

const tallies: Record<string, () => Tally> = {
  LevelDB: () => levelTally(new MemoryLevel()),
  SQLite: () => sqliteTally(),
}

describe.each(Object.keys(tallies))('a read model in %s', (kind) => {
  test(
    'has each event once, wherever the programs that update it die',
    { timeout: randomTimeout },
    async () => {
      await assertForSeeds(25, async (random) => {
        await using tally = tallies[kind]!()
        await checkCrashes(random, tally)
      })
    },
  )
})
