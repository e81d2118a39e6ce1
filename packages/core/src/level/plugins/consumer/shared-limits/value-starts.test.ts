import { MemoryLevel } from 'memory-level'
import { expect, it } from 'vitest'
import { EventLog } from '../../../../index.js'

it('the deletion of a topic removes the values of its own consumers from the store', async () => {
  const level = new MemoryLevel<string, string>()
  await using log = await EventLog.open(level)
  const limitEach = { by: 'tenant', count: 5, perMs: 3_600_000 }
  for (const topic of ['gone', 'kept']) {
    await log.append(topic, { tags: ['tenant:a'] })
    for await (const { ack } of log.consumer(topic, 'worker', { limitEach })) {
      await ack()
      break
    }
  }
  const records = async () => (await level.keys().all()).filter((key) => key.includes('starts:'))
  expect(await records()).toHaveLength(2)
  await log.deleteTopic('gone')
  expect(await records()).toHaveLength(1)
})
