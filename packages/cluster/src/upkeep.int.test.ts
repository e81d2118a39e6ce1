import type { EventLog } from '@goethe/core'
import { expect, it } from 'vitest'
import { assertForSeeds, randomTimeout } from '../../core/tests-support/seeds.js'
import { mergedBlockCount } from '../../core/tests-support/stored-blocks.js'
import { tempFolder } from '../../core/tests-support/temp-folder.js'
import { UpkeepRace } from '../../core/tests-support/upkeep-race.js'
import { LocalMembers } from '../tests-support/local-members.js'

const names = ['goethe-0', 'goethe-1', 'goethe-2']

it(
  'trims, merges, readers, cursors and exports stay right while leaders are killed',
  { timeout: randomTimeout },
  async () => {
    await assertForSeeds(1, async (random) => {
      await using folder = await tempFolder()
      await using cluster = new LocalMembers(folder.path, names)
      for (const name of names) await cluster.start(name)
      let leader = await cluster.steadyLeader()
      const subject = {
        get log(): EventLog {
          return leader.log!
        },
        copies: () => Promise.all([...cluster.running.values()].map((member) => member.readable())),
        async restart() {
          await leader.kill()
          cluster.isTimeStopped = false
          await cluster.leader()
          await cluster.start(leader.name)
          leader = await cluster.steadyLeader()
        },
      }
      await new UpkeepRace(subject, random, 700).run(24, 3)
      for (const { level } of cluster.running.values()) {
        await expect.poll(() => mergedBlockCount(level)).toBeGreaterThan(0)
      }
    })
  },
)
