import { expect, test } from 'vitest'
import { startTestServer } from '../../../tests-support/test-server.js'

test('dead letters go back to their consumers once', async () => {
  await using server = await startTestServer()
  const deadLetter = { topic: 'mails', id: '1', sequence: 1, consumer: 'mailer', attempts: 5 }
  const events = [{ payload: 'bad', metadata: { deadLetter } }, { payload: 'a stranger' }]
  const entries = [{ topic: 'mails-failed', events, keepRecords: true }]
  await server.send('POST', '/v1/append-all', { entries })
  const replay = async (body: object): Promise<object> =>
    (await server.send('POST', '/v1/topics/mails-failed/replay', body)).json
  expect(await replay({ limit: -1 })).toMatchObject({ code: 'GOETHE_INVALID_ARGUMENT' })
  expect(await replay({ consumer: 'other' })).toEqual({ count: 0, unknown: 1 })
  expect(await replay({ match: { types: ['Sent'] } })).toEqual({ count: 0, unknown: 0 })
  const refused = { count: 1, reason: expect.stringContaining("no consumer 'mailer'") }
  expect(await replay({})).toEqual({ count: 0, unknown: 1, refused })
  await server.send('POST', '/v1/topics/mails/cursors/mailer/seek', { to: 'end' })
  expect(await replay({})).toEqual({ count: 1, unknown: 1 })
  expect(await replay({})).toEqual({ count: 0, unknown: 1 })
})

test('a cursor over several topics has their name in its path', async () => {
  await using server = await startTestServer()
  for (const topic of ['order-1', 'order-2', 'mails']) {
    await server.send('POST', `/v1/topics/${topic}/events`, 'x')
  }
  for (const [name, lag] of [
    ['*', 3],
    ['*:order-', 2],
  ] as const) {
    const path = `/v1/topics/${encodeURIComponent(name)}/cursors/reader`
    expect((await server.get(path)).json).toMatchObject({ topic: name, sequence: 0, lag })
    expect((await server.send('POST', `${path}/seek`, { to: 'end' })).status).toBe(200)
    expect((await server.get(`${path}/lag`)).json).toEqual({ lag: 0 })
  }
  expect((await server.get('/v1/cursors')).json['cursors']).toHaveLength(2)
})
