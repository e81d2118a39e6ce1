import { EventLog, GoetheError } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { MemoryLevel } from 'memory-level'
import { expect, test, vi } from 'vitest'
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

test.each([
  { facts: { isReplica: true }, outcome: 'GOETHE_UNAVAILABLE' },
  { facts: { writable: false, postgres: {} }, outcome: 'GOETHE_UNAVAILABLE' },
  { facts: { writable: true, postgres: {} }, outcome: undefined },
  { facts: { writable: false }, outcome: undefined },
])(
  'catchUp up to an id that never comes ends with $outcome on a log with $facts',
  async ({ facts, outcome }) => {
    const clock = manualClock()
    await using log = await EventLog.open(steadyLevel())
    const { lastId } = await log.append('orders', 'Faust')
    const status = { ...log.status(), ...facts }
    vi.spyOn(log, 'status').mockImplementation(() => (clock.advance(20_000), status))
    const options = { ...levelTally(new MemoryLevel()).projection(1), clock }
    await using projection = new Projection(log, 'orders', options)
    const call = projection.catchUp({ upTo: { lastId: lastId + 1n } })
    expect(await call.catch(({ code }: GoetheError) => code)).toBe(outcome)
  },
)
