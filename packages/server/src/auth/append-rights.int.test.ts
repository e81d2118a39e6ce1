import { expect, test } from 'vitest'
import { startLimitedServer, tokenWithout } from '../../tests-support/limited-server.js'

test('an empty batch of CloudEvents needs the right to append', async () => {
  const limited = await startLimitedServer()
  await using server = limited.server
  const headers = {
    authorization: `Bearer ${limited.token}`,
    'content-type': 'application/cloudevents-batch+json',
  }
  const send = (topic: string) => server.send('POST', `/v1/topics/${topic}/events`, '[]', headers)
  expect(await send('orders-1')).toMatchObject({ status: 204 })
  expect(await send('secret')).toMatchObject({ status: 403 })
})

test('while the format is held, only an admin can write messages that expire', async () => {
  const limited = await startLimitedServer({ flags: { 'format-hold': true } })
  await using server = limited.server
  const create = (token: string) =>
    server.send('PUT', '/v1/stream/chat', ['hello'], {
      authorization: `Bearer ${token}`,
      'stream-ttl': '60',
    })
  expect((await create(tokenWithout('admin'))).text).toContain('GOETHE_FORMAT')
  expect(await create(limited.rootToken)).toMatchObject({ status: 201 })
  expect(await server.server.log.describe('chat')).toMatchObject({ count: 1 })
  expect(server.server.log.status().features).not.toContain('attributes')
})
