import { expect, test } from 'vitest'
import { startLimitedServer, tokenWithout } from '../../../tests-support/limited-server.js'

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

test('a producer takes the place of the header', async () => {
  await using server = (await startLimitedServer()).server
  const headers = { authorization: `Bearer ${tokenWithout('read')}`, 'idempotency-key': 'k' }
  const entries = [{ topic: 'a', events: [{ payload: 'x' }], producerId: 'p', producerSequence: 0 }]
  const path = '/v1/topics/a/events?producerId=p&producerSequence=0'
  const first = await server.send('POST', path, 'x', headers)
  const again = await server.send('POST', '/v1/append-all', { entries }, headers)
  expect(again.json).toEqual({ receipts: [{ ...first.json, repeated: true }] })
  const both = await server.send(
    'POST',
    '/v1/append-all',
    { entries, idempotencyKey: 'k' },
    headers,
  )
  expect(both.status).toBe(400)
})
