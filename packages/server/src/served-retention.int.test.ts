import { EventLog, decide } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { expect, test } from 'vitest'
import { createHandler } from './handler.js'

test("a caller's retention stops the commands of the serving program until it is lifted", async () => {
  await using log = await EventLog.open(new MemoryLevel())
  const handler = await createHandler(log, { authorize: () => true })
  const headers = { 'content-type': 'application/json' }
  const request = { method: 'PUT', headers, body: '{"count":5}' }
  await handler.fetch(new Request('http://127.0.0.1/v1/topics/a/retention', request))
  await handler.close()
  const state = { match: { tags: ['b'] }, initial: () => 0, evolve: () => 1 }
  await expect(decide(log, 'a', state, () => 'x')).rejects.toThrow('retention')
  await log.setRetention('a', null)
  await decide(log, 'a', state, () => 'x')
  expect(await log.describe('a')).toMatchObject({ count: 1, retention: null })
})
