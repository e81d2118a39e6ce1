import { EventLog, GoetheError } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { expect, test } from 'vitest'
import { steadyLevel } from '../../core/tests-support/unsteady-level.js'
import { levelTally } from '../tests-support/level-tally.js'
import { Projection } from './index.js'

test.each(['run', 'catchUp'] as const)('%s stops on a replica of a bucket', async (method) => {
  const confirm = () => Promise.reject(new GoetheError('GOETHE_READ_ONLY', 'A replica'))
  const level = Object.assign(steadyLevel(), { confirm })
  Object.assign(level.supports, { confirm: true })
  await using log = await EventLog.open(level)
  await using projection = new Projection(
    log,
    'orders',
    levelTally(new MemoryLevel()).projection(1),
  )
  await expect(projection[method]()).rejects.toThrow('Give it the log of the writer')
})
