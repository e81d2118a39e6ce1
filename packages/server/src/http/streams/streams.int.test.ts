import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import {
  type Answer,
  type TestServer,
  startTestServer,
} from '../../../tests-support/test-server.js'

let server: TestServer
beforeAll(async () => {
  server = await startTestServer()
})
afterAll(() => server[Symbol.asyncDispose]())

const text = { 'content-type': 'text/plain' }
const json = { 'content-type': 'application/json' }
const closing = { 'stream-closed': 'true' }

const pathOf = (name: string): string => {
  return `/v1/stream/${name.split('/').map(encodeURIComponent).join('/')}`
}
const create = (name: string, body: string | undefined, headers: Record<string, string> = text) =>
  server.send('PUT', pathOf(name), body, headers)
const append = (name: string, body: string, headers: Record<string, string> = text) =>
  server.send('POST', pathOf(name), body, headers)
const offsetOf = ({ headers }: Answer): string => headers.get('stream-next-offset')!
const payloadsOf = async (topic: string): Promise<string[]> => {
  const events = await server.server.log.read(topic).toArray()
  return events.map((event) => event.text())
}

describe('a stream is a topic', () => {
  test('in which each message of a JSON array is an event', async () => {
    await create('orders', undefined, json)
    await append('orders', '[{"id": 12345678901234567890}, [1, 2]]', json)
    await append('orders', '{"id":1.0}', json)
    expect(await payloadsOf('orders')).toEqual([
      '{"id": 12345678901234567890}',
      '[1, 2]',
      '{"id":1.0}',
    ])
    const { text: body } = await server.get('/v1/stream/orders')
    expect(body).toBe('[{"id": 12345678901234567890},[1, 2],{"id":1.0}]')
  })

  test('in which any other body is an event', async () => {
    await create('texts', 'Habe nun, ach!')
    await append('texts', ' Philosophie')
    expect(await payloadsOf('texts')).toEqual(['Habe nun, ach!', ' Philosophie'])
  })

  test.each([
    ['chats/2026/7', 'chats/2026/7'],
    ['Müller & Söhne?', 'Müller & Söhne?'],
    ['https://example.com/a', 'https%3A//example.com/a'],
    ['100%', '100%'],
    ['100%3A', '100%253A'],
    ['a%2Fb', 'a%2Fb'],
    ['a\u0000b', 'a%00b'],
  ])('%j is the topic %s', async (name, topic) => {
    const { status } = await create(name, 'x')
    expect([status, await payloadsOf(topic)]).toEqual([201, ['x']])
    expect((await server.get(pathOf(name))).text).toBe('x')
  })

  test('that other APIs may have made: a stream of JSON', async () => {
    const { log } = server.server
    await log.append('made', ['{"a":1}', 'text', new Uint8Array([255]), ''])
    const { text: body, headers } = await server.get('/v1/stream/made?offset=-1')
    expect(headers.get('content-type')).toBe('application/json')
    expect(JSON.parse(body)).toEqual([{ a: 1 }, 'text', '/w==', ''])
    expect((await append('made', '{"b":2}', json)).status).toBe(204)
    expect((await create('made', undefined, json)).status).toBe(200)
    expect((await create('made', undefined, text)).status).toBe(409)
    expect(await log.topics({ prefix: '.stream/made' })).toEqual([])
    expect((await server.send('POST', '/v1/stream/made', undefined, closing)).status).toBe(204)
    expect((await append('made', '{"c":3}', json)).headers.get('stream-closed')).toBe('true')
  })
})

describe('bad names', () => {
  test.each([
    ['', 'at least one character'],
    ['a%C2%80b', 'control characters'],
    ['.stream/orders', "starts with '.stream/'"],
    ['n'.repeat(248), 'at most 247 bytes; this one has 248'],
    ['a%zz', 'is not a valid url component'],
  ])('%j gets a clear error', async (name, message) => {
    const topics = await server.server.log.topics()
    const { status, json: problem } = await server.send('PUT', `/v1/stream/${name}`, 'x', text)
    expect([status, problem['message']]).toEqual([400, expect.stringContaining(message)])
    expect(await server.server.log.topics()).toEqual(topics)
  })

  test('the paths of subscriptions are not found', async () => {
    const { status } = await server.get('/v1/stream/__ds/subscriptions/a')
    expect(status).toBe(404)
  })

  test('a fork needs the path of a stream', async () => {
    for (const from of ['orders', '/v1/topics/orders', '/v1/stream/%zz']) {
      const { status } = await create('fork', undefined, { 'stream-forked-from': from })
      expect([from, status]).toEqual([from, 400])
    }
  })
})

describe('removed events', () => {
  test('are reported to readers that would miss them, and not to others', async () => {
    const first = await create('trimmed', 'a')
    for (const message of ['b', 'c', 'd']) await append('trimmed', message)
    await server.server.log.trim('trimmed', { before: 3 })
    const late = await server.get(`/v1/stream/trimmed?offset=${offsetOf(first)}`)
    expect(late).toMatchObject({ status: 410, json: { code: 'GOETHE_EVENT_NOT_FOUND' } })
    expect((await server.get('/v1/stream/trimmed')).text).toBe('cd')
    await server.server.log.trim('trimmed', { before: 5 })
    expect((await server.get(`/v1/stream/trimmed?offset=${offsetOf(first)}`)).status).toBe(410)
    const { text: rest, headers } = await server.get('/v1/stream/trimmed?offset=-1')
    expect([rest, headers.get('stream-up-to-date')]).toEqual(['', 'true'])
    await append('trimmed', 'e')
    const next = headers.get('stream-next-offset')!
    expect((await server.get(`/v1/stream/trimmed?offset=${next}`)).text).toBe('e')
  })

  test('an offset of a deleted stream is refused when its name is used again', async () => {
    const before = await create('again', 'old')
    await server.send('DELETE', '/v1/stream/again')
    await create('again', 'new')
    expect((await server.get('/v1/stream/again')).text).toBe('new')
    const { status } = await server.get(`/v1/stream/again?offset=${offsetOf(before)}`)
    expect(status).toBe(410)
  })

  test('a deleted stream leaves no events', async () => {
    await create('short', 'x')
    await server.send('DELETE', '/v1/stream/short')
    expect(await server.server.log.topics({ prefix: 'short' })).toEqual([])
    await server.server.log.append('short', '1')
    expect((await server.get('/v1/stream/short')).text).toBe('[1]')
  })
})

describe('a fork', () => {
  const forkOf = (source: string) => ({ 'stream-forked-from': `/v1/stream/${source}` })

  test('refers to the events of its source, which stay as long as it needs them', async () => {
    const { log } = server.server
    await create('source', 'a')
    await append('source', 'b')
    await create('copy', undefined, forkOf('source'))
    await create('copy-of-copy', undefined, forkOf('copy'))
    await append('copy-of-copy', 'c')
    expect(await payloadsOf('copy')).toEqual([])
    for (const name of ['source', 'copy']) await server.send('DELETE', `/v1/stream/${name}`)
    expect((await server.get('/v1/stream/copy-of-copy')).text).toBe('abc')
    expect(await log.topics({ prefix: 'source' })).toEqual(['source'])
    await server.send('DELETE', '/v1/stream/copy-of-copy')
    expect(await log.topics({ prefix: 'source' })).toEqual([])
  })

  test('of a topic that another API has made begins where it says', async () => {
    await server.server.log.append('facts', ['1', '2', '3'])
    const headers = {
      ...forkOf('facts'),
      'stream-fork-offset': '-1',
      'stream-fork-sub-offset': '2',
    }
    expect((await create('some-facts', '[4]', { ...json, ...headers })).status).toBe(201)
    expect((await server.get('/v1/stream/some-facts')).text).toBe('[1,2,4]')
  })

  test('cannot begin at an offset of another stream', async () => {
    const other = await create('other', 'x')
    await create('one', 'y')
    const headers = { ...forkOf('one'), 'stream-fork-offset': offsetOf(other) }
    expect((await create('wrong', undefined, headers)).status).toBe(400)
  })
})

test('a browser does not run a stream that is a web page', async () => {
  await create('page', '<script>alert(1)</script>', { 'content-type': 'text/html' })
  const { headers } = await server.get('/v1/stream/page')
  expect(headers.get('content-security-policy')).toBe("sandbox; default-src 'none'")
})

test('many forks of one stream can be created and deleted at the same time', async () => {
  await create('trunk', 'x')
  const names = Array.from({ length: 150 }, (_, index) => `branch-${index}`)
  const headers = { 'stream-forked-from': '/v1/stream/trunk' }
  const created = await Promise.all(names.map((name) => create(name, undefined, headers)))
  expect(new Set(created.map(({ status }) => status))).toEqual(new Set([201]))
  await server.send('DELETE', '/v1/stream/trunk')
  const deleted = await Promise.all(
    names.map((name) => server.send('DELETE', `/v1/stream/${name}`)),
  )
  expect(new Set(deleted.map(({ status }) => status))).toEqual(new Set([204]))
  expect((await server.get('/v1/stream/trunk')).status).toBe(404)
})

describe('appends at the same time', () => {
  test('as the stream is closed are part of it or refused', async () => {
    await create('race', undefined)
    const messages = Array.from({ length: 40 }, (_, index) => `${index};`)
    const works = messages.map((message) => append('race', message))
    const closed = await server.send('POST', '/v1/stream/race', undefined, closing)
    const answers = await Promise.all(works)
    const accepted = messages.filter((_, index) => answers[index]!.status === 204)
    const read = await server.get('/v1/stream/race')
    expect(read.text.split(';').toSorted()).toEqual(accepted.join('').split(';').toSorted())
    expect([closed.status, offsetOf(closed)]).toEqual([204, offsetOf(read)])
  })

  test('by one producer are stored in order, and once', async () => {
    await create('produced', undefined)
    const send = (seq: number) => {
      const headers = { 'producer-id': 'p', 'producer-epoch': '0', 'producer-seq': String(seq) }
      return append('produced', `${seq};`, { ...text, ...headers })
    }
    const all = Array.from({ length: 20 }, (_, seq) => seq)
    let left = all
    while (left.length > 0) {
      const answers = await Promise.all(left.flatMap((seq) => [send(seq), send(seq)]))
      left = left.filter((_, at) =>
        answers.slice(2 * at, 2 * at + 2).every(({ status }) => status === 409),
      )
    }
    expect((await server.get('/v1/stream/produced')).text).toBe(
      all.map((seq) => `${seq};`).join(''),
    )
  })
})

test('a fork can begin at the first offset of a stream whose name was used before', async () => {
  await create('reused', 'old')
  await server.send('DELETE', '/v1/stream/reused')
  const offset = offsetOf(await create('reused', undefined))
  await append('reused', 'new')
  await create('early', 'own', {
    'stream-forked-from': '/v1/stream/reused',
    'stream-fork-offset': offset,
  })
  expect((await server.get('/v1/stream/early')).text).toBe('own')
})

test('no cache keeps showing what was redacted or trimmed', async () => {
  const { log } = server.server
  await log.append('cached', [{ data: 'secret', tags: ['person:1'] }, '2'])
  for (const erase of [
    () => log.redact('cached', { match: { tags: ['person:1'] }, reason: 'asked', keepTags: [] }),
    () => log.trim('cached', { before: 2 }),
  ]) {
    const known = { 'if-none-match': (await server.get('/v1/stream/cached')).headers.get('etag')! }
    expect((await server.get('/v1/stream/cached', known)).status).toBe(304)
    await erase()
    expect((await server.get('/v1/stream/cached', known)).status).toBe(200)
  }
  for (const path of ['topics/cached/events', 'topics/cached/seek?at=end', 'stream/missing']) {
    expect((await server.get(`/v1/${path}`)).headers.get('cache-control')).toBe('no-store')
  }
})

test("consumers of several topics do not get the server's records", async () => {
  const { log } = server.server
  await create('.seen', undefined)
  await append('.seen', 'x', { ...text, 'stream-seq': 'a' })
  await using consumer = log.consumer({ prefix: '.s' }, 'worker')
  expect((await consumer[Symbol.asyncIterator]().next()).value.event.topic).toBe('.seen')
})

test('a state that is no record can be deleted, which frees its stream', async () => {
  await create('spoiled', '1', json)
  await server.server.log.append('.stream/spoiled', 'nonsense')
  expect((await server.get('/v1/stream/spoiled')).json['code']).toBe('GOETHE_CORRUPT')
  await server.send('DELETE', '/v1/topics/.stream%2Fspoiled')
  expect((await server.get('/v1/stream/spoiled')).text).toBe('[1]')
})
