/** Projections against each kind of removal; see whole-readers.ts in core's conformance suite. */
import { EventLog, type ReadTopics } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { describe, expect, test } from 'vitest'
import { removals } from '../../core/tests-support/removals.js'
import { Projection, levelStore } from './index.js'

const selections: [ReadTopics][] = [['sales'], [['sales', 'other']], [{ prefix: 'sales' }], ['*']]
const refusal = { code: 'GOETHE_EVENT_NOT_FOUND', details: { topic: 'sales' } }

describe.each(Object.entries(removals))('after %s', (_, remove) => {
  describe.each(['before', 'after'])('%s its first run', (moment) => {
    test.each(selections)(
      'a projection of %j rejects, unless it has skipTrimmed',
      async (topics) => {
        await using log = await EventLog.open(new MemoryLevel())
        const store = levelStore(new MemoryLevel(), 'sales')
        let count = 0
        const catchUp = async (skipTrimmed: boolean): Promise<void> => {
          await using projection = new Projection(log, topics, {
            store,
            hold: false,
            skipTrimmed,
            apply: (events) => void (count += events.length),
          })
          await projection.catchUp()
        }
        await log.append('sales', 'sold')
        if (moment === 'after') await catchUp(false)
        const counted = count
        for (let sale = 0; sale < 3; sale++) await log.append('sales', 'sold')
        await remove(log)
        await expect(catchUp(false)).rejects.toMatchObject(refusal)
        expect(count).toBe(counted)
        await catchUp(true)
        expect(count).toBe(counted + (await log.describe('sales')).count)
      },
    )
  })
})
