import { MemoryLevel } from 'memory-level'
import { expect, test, vi } from 'vitest'
import { manualClock } from '../../../../testing.js'
import { EventLog } from '../../../event-log.js'

vi.mock('../../../../contract/limits.js', async (original) => ({
  ...(await original<object>()),
  limitedValuesMax: 2,
}))

test.for([
  ['user', expect.stringMatching(/fewer values.*GOETHE_TOO_MANY_VALUES/)],
  ['tenant', 'done'],
])('a rate for each %s warns only if it has too many values', async ([by, expected]) => {
  await using log = await EventLog.open(new MemoryLevel(), { clock: manualClock() })
  await log.append(
    'jobs',
    [1, 2, 3].map((user) => ({ tags: [`user:${user}`, 'tenant:1'] })),
  )
  const outcome = await new Promise((onWarning, reject) => {
    const worker = log.consumer('jobs', 'worker', {
      limitEach: { by, count: 5, perMs: 1000 },
      onWarning,
    })
    worker.run(({ sequence }) => void (sequence === 3 && onWarning('done'))).catch(reject)
  })
  expect(outcome).toEqual(expected)
})
