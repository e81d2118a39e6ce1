import { expect, test, vi } from 'vitest'
import { memoryLog } from '../../client/tests-support/test-server.js'
import { getGoetheEventStore } from './event-store.js'

test.each([0n, 1n])(
  'a read behind version %s has the version of the events that it returns',
  async (known) => {
    await using log = await memoryLog()
    if (known > 0n) await log.append('account', { type: 'Requested' })
    vi.spyOn(log, 'describe').mockImplementationOnce(async (topic) => {
      await log.append(topic, { type: 'Opened' })
      return log.describe(topic)
    })
    const read = await getGoetheEventStore(log).readStream('account', { from: known + 1n })
    expect(read.currentStreamVersion).toBe(known + BigInt(read.events.length))
  },
)
