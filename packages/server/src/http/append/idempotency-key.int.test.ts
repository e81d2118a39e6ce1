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

test('the keys of events take the place of the header, and need no right to read', async () => {
  await using server = (await startLimitedServer()).server
  const headers = { authorization: `Bearer ${tokenWithout('read')}`, 'idempotency-key': 'k' }
  const send = (path: string, body: object) => server.send('POST', `/v1/${path}`, body, headers)
  const events = [{ data: 1, key: 'a', time: '2019-05-03' }]
  const { json: first } = await send('topics/a/events', events)
  const skipped = { receipts: [{ ...first, count: 0, repeated: true }] }
  const entries = [{ topic: 'a', events }]
  expect((await send('append-all', { entries })).json).toEqual(skipped)
  expect((await send('append-each', { appends: [{ entries }] })).json).toEqual({
    results: [skipped],
  })
  const conflict = await send('topics/a/events', [{ data: 2, key: 'a' }])
  expect([conflict.status, conflict.json['details']]).toEqual([
    409,
    { topic: 'a', idempotencyKey: 'a' },
  ])
  for (const wrong of [{ time: 1_556_841_600 }, { time: 'soon' }, { key: 7 }, { fingerprint: 'f' }])
    expect((await send('topics/a/events', [wrong])).json['message']).toMatch(/^The event \[0\]/)
})
