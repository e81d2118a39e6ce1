import { expect, it } from 'vitest'
import { assertForSeeds, randomTimeout } from '../../core/tests-support/seeds.js'
import { mergedBlockCount } from '../../core/tests-support/stored-blocks.js'
import { UpkeepRace } from '../../core/tests-support/upkeep-race.js'
import { SimulatedLogs } from '../tests-support/simulated-logs.js'

it(
  'trims, merges, readers, cursors and exports stay right across changes of the leader',
  { timeout: randomTimeout },
  () =>
    assertForSeeds(1, async (random, seed) => {
      using logs = new SimulatedLogs(seed)
      await logs.run(() => new UpkeepRace(logs, random, 600).run(21, 3))
      expect(logs.world.coordinator.record!.epoch).toBeGreaterThan(3)
      for (const level of logs.levels) expect(await mergedBlockCount(level)).toBeGreaterThan(0)
    }),
)
