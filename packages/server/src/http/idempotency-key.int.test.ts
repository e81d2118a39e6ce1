import { expect, test } from 'vitest'
import { startLimitedServer, tokenWithout } from '../../tests-support/limited-server.js'

test('the header Idempotency-Key repeats an append, and needs no right to read', async () => {
  await using server = (await startLimitedServer()).server
  const send = (path: string, body: string | object, key = 'k', token = tokenWithout('read')) =>
    server.send('POST', `/v1/${path}`, body, {
      authorization: `Bearer ${token}`,
      'idempotency-key': key,
    })
  const repeated = { ...(await send('topics/a/events', 'x')).json, repeated: true }
  expect((await send('topics/a/events', 'x', '"k"')).json).toEqual(repeated)
  const entries = [{ topic: 'a', events: [{ payload: 'x' }] }]
  expect((await send('append-all', { entries })).json).toEqual({ receipts: [repeated] })
  const refused = [
    await send('topics/a/events', 'y'),
    await send('topics/a/events', 'x', ''),
    await send('topics/a/events', 'x', 'ü'),
    await send('append-all', { entries, idempotencyKey: 'other' }),
    await send(
      'append-all',
      { entries: [{ topic: 'a', events: [] }] },
      'k',
      tokenWithout('append'),
    ),
  ]
  expect(refused.map(({ status }) => status)).toEqual([409, 400, 400, 400, 403])
})
