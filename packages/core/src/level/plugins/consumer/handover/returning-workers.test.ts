import { expect, test } from 'vitest'
import { manualClock } from '../../../../testing.js'
import { checkConsumerOptions } from '../../../../contract/consumer/consumer-options.js'
import { newInstance } from '../group-instance.js'
import { ReturningWorkers } from './returning-workers.js'

test('a second worker gets no event before the cursor counts it, because a crash would forget it', async () => {
  const stored = Promise.resolve()
  const workers = new ReturningWorkers(manualClock(), {
    store: () => stored,
    ready: () => undefined,
  })
  const options = checkConsumerOptions('jobs', { orderBy: 'topic' })
  workers.restore()
  workers.join(newInstance(options, { isRemote: true }))
  expect(workers.mustWait).toBe(false)
  workers.join(newInstance(options, { isRemote: true }))
  expect(workers.mustWait).toBe(true)
  await stored
  expect(workers.mustWait).toBe(false)
})
