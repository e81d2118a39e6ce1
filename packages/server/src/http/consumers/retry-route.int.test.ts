import { expect, test } from 'vitest'
import { startTestServer } from '../../../tests-support/test-server.js'

test('a retry whose selection is in the query ends no delay', async () => {
  await using server = await startTestServer()
  const { log } = server.server
  await log.append('orders', { data: 1, tags: ['merchant:4'] })
  for await (const delivery of log.consumer('orders', 'sender')) {
    await delivery.postpone({ delayMs: 3_600_000 })
    break
  }
  const path = '/v1/topics/orders/cursors/sender/retry'
  const selections = ['id=1', 'ids=1', 'event_id=1', 'sequence=2', 'tag=a', 'tags=a', 'type=a']
  for (const query of [...selections, 'match=a', 'limit=0', 'dry_run=true']) {
    const { status, text } = await server.send('POST', `${path}?${query}`, {})
    expect([query, status, text]).toEqual([query, 400, expect.stringContaining('would ignore')])
  }
  const { json } = await server.send('POST', `${path}?key=gateway&request_id=7`, {})
  expect(json).toEqual({ count: 1 })
})
