import { once } from 'node:events'
import { type IncomingMessage, request } from 'node:http'
import { beforeEach, expect, test } from 'vitest'
import { type TestServer, startTestServer } from '../../../tests-support/test-server.js'

let server: TestServer
beforeEach(async () => {
  server = await startTestServer()
  await server.server.log.append('orders', [
    { type: 'Paid', payload },
    { type: 'Paid', payload },
  ])
  return () => server[Symbol.asyncDispose]()
})

const payload = '{"cents":12345678901234567890}'
const orders = '/v1/topics/orders'
const entry = { topic: 'orders', events: [{ data: 1 }] }
const redaction = { topics: 'orders', match: { types: ['Paid'] }, reason: 'asked' }
const scheduled = { event: { data: 1 }, delayMs: 1e9 }

type Row = [method: string, path: string, body?: unknown]

test('a request that would remove too much or lose its condition changes nothing', async () => {
  const rows: Row[] = [
    ['DELETE', `${orders}?before=seq:2`],
    ['DELETE', `${orders}?tag=customer:4`],
    ['DELETE', orders, { before: 'seq:2' }],
    ['DELETE', orders, '{"before":"seq:2"}'],
    ['POST', `${orders}/trim?dryRun=true`, { before: 'end' }],
    ['POST', '/v1/redact?dryRun', redaction],
    ['POST', '/v1/redact?dryRun=true', { ...redaction, dryRun: false }],
    ['PUT', `${orders}/retention?dryRun=true`, { count: 1 }],
    ['DELETE', `${orders}?expect=empty`],
    ['DELETE', orders, { createdAt: '2019-05-03', dryRun: true }],
    ['POST', '/v1/redact?keepTags=order', redaction],
    ['DELETE', `${orders}?lastId=1`],
    ['DELETE', orders, { ifUnused: true }],
    ['POST', `${orders}/delete?lastId=1`, {}],
    ['POST', `${orders}/delete?ifUnused`, { ifUnused: false }],
    ['POST', `${orders}/delete?last_id=1`, {}],
    ['POST', `${orders}/delete?If-Unused=true`, {}],
    ['POST', `${orders}/delete?last=1`, {}],
    ['POST', `${orders}/delete?expectedLastId=1`, {}],
    ['POST', `${orders}/delete?unused=true`, {}],
    ['DELETE', `${orders}?if-empty=true`],
    ['DELETE', orders, { unused: true }],
    ['DELETE', `${orders}?lastid=1`],
    ['DELETE', orders, { last_id: '1' }],
    ['POST', `${orders}/trim?dry_run=true`, { before: 'end' }],
    ['POST', '/v1/append-each?expect=empty', { appends: [{ entries: [entry] }] }],
    ['POST', '/v1/append-all?expect=empty', { entries: [entry] }],
    ['POST', '/v1/append-all?unlessType=Paid', { entries: [entry] }],
    ['PUT', `${orders}/scheduled/key?unlessType=Paid`, scheduled],
  ]
  for (const row of rows) {
    const { status, text } = await server.send(...row)
    expect([row, status, text]).toEqual([row, 400, expect.stringContaining('would ignore')])
  }
  expect((await server.get(`${orders}/events`)).json['events']).toMatchObject([
    { payload },
    { payload },
  ])
})

test('any other misplaced option of the route is refused too', async () => {
  const lastId = (await server.server.log.seek('orders', 'end'))!.id
  const rows: Row[] = [
    ['POST', `${orders}/consumers/a/take`, { max: 5 }],
    ['POST', `${orders}/consumers/b/take`, '{"from":"end"}'],
    ['POST', `${orders}/cursors/c/seek?hold=true`, { to: 'start' }],
    ['POST', `${orders}/cursors/d/begin?from=end`, {}],
    ['POST', `${orders}/cursors/d/commit?session=1`, { id: String(lastId), sequence: 2 }],
    ['POST', `${orders}/replay?limit=1`, {}],
    ['POST', '/v1/append-all?producerId=p', { entries: [entry] }],
    ['PUT', `${orders}/retention?ageMs=1000`, { count: 100 }],
    ['PUT', `${orders}/scheduled/key?timeZone=UTC`, scheduled],
    ['POST', '/v1/append-each?producerId=p', { appends: [{ entries: [entry] }] }],
    ['POST', `${orders}/trim?before=seq:2`, { before: 'end' }],
    ['POST', '/v1/append-all?expect=exists', { entries: [{ ...entry, expect: 'exists' }, entry] }],
  ]
  for (const row of rows) {
    const { status, text } = await server.send(...row)
    expect([row, status, text]).toEqual([row, 400, expect.stringContaining('would ignore')])
  }
  expect((await server.get(orders)).json).toMatchObject({ count: 2 })
  expect(await server.server.log.cursors()).toEqual([])
})

test.each([
  ['Goethe-Expect', 'empty'],
  ['Goethe-Time', '2019-05-03'],
  ['Goethe-Producer-Id', 'till-3'],
  ['Goethe-Producer-Sequence', '1'],
])('an append that would ignore the header %s is refused', async (name, value) => {
  const rows: Row[] = [
    ['POST', '/v1/append-all', { entries: [entry] }],
    ['POST', '/v1/append-each', { appends: [{ entries: [entry] }] }],
    ['PUT', `${orders}/scheduled/key`, scheduled],
    ['PUT', '/v1/stream/chat', []],
    ['POST', `${orders}/events?expect=exists&time=2020-01-01&producerId=p&producerSequence=2`, 'x'],
  ]
  for (const [method, path, body] of rows) {
    const { status, text } = await server.send(method, path, body, { [name]: value })
    expect([path, status, text]).toEqual([path, 400, expect.stringContaining(`header ${name}`)])
  }
})

test('a removal refuses the header Goethe-Expect', async () => {
  const { status } = await server.send('DELETE', orders, undefined, { 'goethe-expect': 'empty' })
  expect([status, (await server.get(orders)).status]).toEqual([400, 200])
})

test('the headers of appends pass where they change nothing', async () => {
  const exists = { 'goethe-expect': 'exists' }
  const entries = [{ ...entry, expect: 'exists' }]
  const answers = [
    await server.send('POST', '/v1/append-all', { entries }, exists),
    await server.send('POST', '/v1/append-each', { appends: [{ entries }] }, exists),
    await server.send('POST', `${orders}/events?expect=exists`, 'x', exists),
    await server.send('POST', `${orders}/cursors/c/begin`, {}, exists),
    await server.get(`${orders}/events`, exists),
    await server.send('DELETE', orders, undefined, { 'goethe-producer-id': 'till-3' }),
  ]
  expect(answers.map(({ status }) => status)).toEqual(answers.map(() => 200))
})

test('foreign parameters, payloads and options in both places pass in silence', async () => {
  const rows: Row[] = [
    ['POST', `${orders}/consumers/a/take?max=1`, { max: 1, busy: [], trace: 'x' }],
    ['POST', `${orders}/events`, { expect: 'empty' }],
    ['POST', '/v1/append-all?expect=exists', { entries: [{ ...entry, expect: 'exists' }] }],
    ['POST', `${orders}/cursors/c/begin?ifUnused=true&from=end&trace=x`, { from: 'end' }],
    ['POST', '/v1/redact?dryRun=false', redaction],
    ['POST', '/v1/redact?dry_run=false&Type=job&request_id=7', redaction],
    ['POST', `${orders}/trim?before=seq:2`, { before: 'seq:2' }],
    ['DELETE', `${orders}?key=gateway&api-version=1`, { reason: 'old', before: null }],
  ]
  for (const row of rows) {
    const { status, headers } = await server.send(...row)
    expect([row, status, headers.get('goethe-warning')]).toEqual([row, 200, null])
  }
})

test('a client may send the description of a topic back with its deletion', async () => {
  const { json } = await server.get(orders)
  expect(json).toHaveProperty('last')
  expect((await server.send('DELETE', orders, json)).status).toBe(200)
})

test('the routes of Durable Streams ignore the parameters that a client adds', async () => {
  const path = '/v1/stream/chat?type=chat&tag=v2&from=ann&to=bob'
  const rows: Row[] = [
    ['PUT', path, []],
    ['POST', path, { text: 'Hello' }],
    ['GET', path],
    ['DELETE', path],
  ]
  for (const row of rows) {
    const { status, headers } = await server.send(...row)
    expect([row, status < 300, headers.get('goethe-warning')]).toEqual([row, true, null])
  }
})

test('a deletion may carry the description of its topic', async () => {
  const { json } = await server.get(orders)
  expect(await server.send('DELETE', `${orders}?dryRun=False`, json)).toMatchObject({ status: 200 })
})

test.each([
  ['{"limit":1}', 400],
  ['{}', 200],
])('a GET with the body %s gets status %i', async (body, status) => {
  const sent = request(`${server.url}${orders}/events`, {
    headers: { 'content-length': body.length },
  })
  const [response] = (await once(sent.end(body), 'response')) as [IncomingMessage]
  expect(response.resume().statusCode).toBe(status)
})
