import { once } from 'node:events'
import { type IncomingMessage, request } from 'node:http'
import { beforeEach, expect, test } from 'vitest'
import { type TestServer, startTestServer } from '../../tests-support/test-server.js'

let server: TestServer
beforeEach(async () => {
  server = await startTestServer()
  await server.server.log.append('orders', [
    { type: 'Paid', payload },
    { type: 'Paid', payload },
  ])
  return () => server[Symbol.asyncDispose]()
})

const payload = '{"cents":12345678901234567890,"warnings":["own"]}'
const orders = '/v1/topics/orders'
const ignored = expect.stringContaining('[GOETHE_OPTION_IGNORED]')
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

test('other misplaced options warn in the header and in the JSON', async () => {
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
  ]
  for (const row of rows) {
    const { status, headers, json } = await server.send(...row)
    expect([row, status, headers.get('goethe-warning'), json['warnings']]).toEqual([
      row,
      200,
      ignored,
      [ignored],
    ])
  }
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

test('the warning leaves payloads as they are', async () => {
  const path = `${orders}/consumers/a/take?payload=json&waitMs=30000`
  const { text, json } = await server.send('POST', path, { type: 'Paid' })
  expect([text, json['warnings']]).toEqual([expect.stringContaining(payload), [ignored]])
})

test("the warning joins the route's own warnings", async () => {
  const entries = [{ ...entry, time: '2019-05-03' }]
  const { headers, json } = await server.send('POST', '/v1/append-all?fingerprint=a', { entries })
  expect(json['warnings']).toEqual([expect.stringContaining('TIME_MOVED'), ignored])
  expect(headers.get('goethe-warning')).toMatch(/OPTION_IGNORED.*TIME_MOVED/)
})

test.each([
  ['{"limit":1}', ignored],
  ['{}', undefined],
])('a GET warns only if its body %s can have options', async (body, warning) => {
  const sent = request(`${server.url}${orders}/events`, {
    headers: { 'content-length': body.length },
  })
  const [response] = (await once(sent.end(body), 'response')) as [IncomingMessage]
  expect([response.resume().statusCode, response.headers['goethe-warning']]).toEqual([200, warning])
})
