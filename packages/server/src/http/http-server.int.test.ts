import { request as httpRequest } from 'node:http'
import { connect } from 'node:net'
import { once } from 'node:events'
import { brotliCompressSync, deflateSync, gzipSync } from 'node:zlib'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { type TestServer, startTestServer } from '../../tests-support/test-server.js'

let server: TestServer
beforeEach(async () => {
  server = await startTestServer({ flags: { limitsMessageBytesMax: '17MiB' } })
})
afterEach(() => server[Symbol.asyncDispose]())

const ndjson = { 'content-type': 'application/x-ndjson' }
const read = async (topic: string, query = ''): Promise<Record<string, any>[]> =>
  (await server.get(`/v1/topics/${encodeURIComponent(topic)}/events${query}`)).json['events']

test.each([
  ['5m', 'timeout=6'],
  ['3s', 'timeout=3'],
])('with an idle time of %s, answers have the hint %s', async (keepaliveIdleMs, hint) => {
  await using own = await startTestServer({ flags: { keepaliveIdleMs } })
  for (const path of ['/v1/topics', '/v1/none']) {
    expect((await own.get(path)).headers.get('keep-alive')).toBe(hint)
  }
})

describe('appending', () => {
  test('a body of any type is one event, byte for byte', async () => {
    const bytes = new Uint8Array([0, 255, 10, 13])
    const { status, json } = await server.send('POST', '/v1/topics/a/events', bytes, {
      'content-type': 'image/png',
    })
    expect(status).toBe(200)
    expect(json).toMatchObject({ topic: 'a', firstSequence: 1, count: 1, durability: 'os' })
    expect(json['firstId']).toMatch(/^\d{19}$/)
    expect(await read('a')).toMatchObject([{ payloadBase64: 'AP8KDQ==' }])
  })

  test('a JSON object is one event with its original text', async () => {
    const body = '{ "b": 1,  "a": 2 }'
    await server.send('POST', '/v1/topics/a/events', body, { 'content-type': 'application/json' })
    expect(await read('a')).toMatchObject([{ payload: body }])
  })

  test('a JSON array is several events with any kind of payload', async () => {
    const events = [{ payload: 'ä' }, { payloadJson: { x: [1] } }, { payloadBase64: '/w==' }]
    const { json } = await server.send('POST', '/v1/topics/a/events', events)
    expect(json).toMatchObject({ count: 3, lastSequence: 3 })
    expect(await read('a', '?payload=json')).toMatchObject([
      { payload: 'ä' },
      { payloadJson: { x: [1] } },
      { payloadBase64: '/w==' },
    ])
  })

  test('an event with a key is refused outside of a list, where it would lose that key', async () => {
    const event = { key: 'm1', data: 1 }
    for (const more of [{}, { type: 'Read', time: '2019-05-03' }]) {
      const { status } = await server.send('POST', '/v1/topics/a/events', { ...event, ...more })
      expect(status).toBe(400)
    }
    await server.send('POST', '/v1/topics/a/events', { type: 'keydown', key: 'a' })
    expect(await read('a')).toMatchObject([{ payload: '{"type":"keydown","key":"a"}' }])
  })

  test('raw makes one event of a JSON array', async () => {
    await server.send('POST', '/v1/topics/a/events?raw=true', [1, 2])
    expect(await read('a')).toMatchObject([{ payload: '[1,2]' }])
  })

  test('each JSON line is an event, except for empty lines', async () => {
    const body = '{"payload":"1"}\r\n\n{"payload":"2"}'
    const { json } = await server.send('POST', '/v1/topics/a/events', body, ndjson)
    expect(json).toMatchObject({ count: 2 })
  })

  test('reverse pages reach the first event, even in early 1970', async () => {
    for (const topic of ['other', 'early', 'early', 'early']) {
      await server.send('POST', `/v1/topics/${topic}/events?time=1970-01-01`, 'x')
    }
    const sequences: number[] = []
    let from = ''
    for (let page = 0; page < 3; page++) {
      const { json } = await server.get(`/v1/topics/early/events?limit=1&reverse=true${from}`)
      sequences.push(json['events'][0].sequence as number)
      from = `&from=${json['next']}`
    }
    expect(sequences).toEqual([3, 2, 1])
  })

  const number = '{"id":12345678901234567890,"price":0.10,"of":1.0}'
  test.each([
    ['/v1/topics/a/events', `[{"payloadJson":${number}}]`, 'application/json'],
    ['/v1/topics/a/events', `{"payloadJson": ${number}}`, 'application/x-ndjson'],
    ['/v1/topics/a/events', number, 'application/json'],
    [
      '/v1/append-all',
      `{"entries":[{"topic":"a","events":[{"payloadJson":${number}}]}]}`,
      'application/json',
    ],
  ])('%s keeps the digits of %s as %s', async (path, body, type) => {
    const { status } = await server.send('POST', path, body, { 'content-type': type })
    expect(status).toBe(200)
    expect(await read('a')).toMatchObject([{ payload: number }])
    const { text } = await server.get('/v1/topics/a/events?payload=json')
    expect(text).toContain(`"payloadJson":${number}`)
  })

  const required = '"specversion":"1.0","source":"/a","type":"t"'
  const cloudEvent = `{${required},"id":"1","data":${number}}`

  test.each([
    [cloudEvent, 'application/cloudevents+json'],
    [`[ ${cloudEvent} ]`, 'application/cloudevents-batch+json'],
  ])('a CloudEvent keeps the digits of %s as %s', async (body, type) => {
    await server.send('POST', '/v1/topics/a/events', body, { 'content-type': type })
    expect(await read('a')).toMatchObject([{ payload: cloudEvent }])
    const { text } = await server.get('/v1/topics/a/events?payload=json')
    expect(text).toContain(`"payloadJson":${cloudEvent}`)
  })

  test('a CloudEvent in UTF-16 is stored as UTF-8 without a byte order mark', async () => {
    const payload = `{${required},"id":"ä"}`
    await server.send('POST', '/v1/topics/a/events', Buffer.from(`\ufeff${payload}`, 'utf16le'), {
      'content-type': 'application/cloudevents+json',
    })
    expect(await read('a')).toMatchObject([{ payload }])
  })

  test('a batch of CloudEvents is several events', async () => {
    const batch = `[\n  { "id": "1", ${required} },\n  { "id": "2", ${required} }\n]`
    const headers = { 'content-type': 'application/cloudevents-batch+json; charset=utf-8' }
    const { json } = await server.send('POST', '/v1/topics/a/events', batch, headers)
    expect(json).toMatchObject({ count: 2 })
    expect(await read('a')).toMatchObject([
      { payload: `{"id":"1",${required}}` },
      { payload: `{"id":"2",${required}}` },
    ])
  })

  test.each([
    ['a byte order mark', Buffer.from('\ufeff{"a":"ä"}'), 'application/json'],
    ['UTF-16', Buffer.from('\ufeff{"a":"ä"}', 'utf16le'), 'application/json'],
    ['a charset', Buffer.from('{"a":"ä"}', 'latin1'), 'application/json; charset="ISO-8859-1"'],
  ])('JSON with %s is stored as UTF-8 without a byte order mark', async (_title, body, type) => {
    await server.send('POST', '/v1/topics/a/events', body, { 'content-type': type })
    expect(await read('a')).toMatchObject([{ payload: '{"a":"ä"}' }])
  })

  test.each([
    ['gzip', gzipSync],
    ['deflate', deflateSync],
    ['br', brotliCompressSync],
  ])('a body is decompressed according to its content-encoding: %s', async (coding, pack) => {
    const headers = { 'content-encoding': coding, 'content-type': 'application/json' }
    const body = pack('[{"payload":"a"},{"payload":"b"}]')
    const { json } = await server.send('POST', '/v1/topics/a/events', body, headers)
    expect(json).toMatchObject({ count: 2 })
    const raw = pack(Buffer.from([0, 255]))
    await server.send('POST', '/v1/topics/b/events', raw, { 'content-encoding': coding })
    expect(await read('b')).toMatchObject([{ payloadBase64: 'AP8=' }])
  })

  test('a body that does not match its content-encoding is refused with the cause', async () => {
    const headers = { 'content-encoding': 'gzip' }
    const { status, json } = await server.send('POST', '/v1/topics/a/events', 'Faust', headers)
    expect(status).toBe(400)
    expect(json['message']).toContain(
      'The body is not valid gzip, although its content-encoding says so',
    )
  })

  test('a small body that decompresses to a large one is refused', async () => {
    const body = gzipSync(Buffer.alloc(18 * 1024 * 1024))
    const headers = { 'content-encoding': 'gzip' }
    const { status, json } = await server.send('POST', '/v1/topics/a/events', body, headers)
    expect([status, json['code']]).toEqual([413, 'GOETHE_EVENT_TOO_LARGE'])
  })

  test('a body without a JSON content type keeps its byte order mark', async () => {
    await server.send('POST', '/v1/topics/a/events', '\ufeffa;b', { 'content-type': 'text/csv' })
    expect(await read('a')).toMatchObject([{ payload: '\ufeffa;b' }])
  })

  test.each([
    ['/v1/topics/a/trim', '{"before":1769860800000000001}', 'application/json'],
    ['/v1/topics/a/cursors/c/seek', '{"to":1769860800000000001}', 'application/json'],
  ])('%s refuses a number that would lose digits in %s', async (path, body, type) => {
    const { status, json } = await server.send('POST', path, body, { 'content-type': type })
    expect(status).toBe(400)
    expect(json['message']).toMatch(/number \d+, which would lose digits; write it as text/)
  })

  test('a JSON body that is not UTF-8 is refused, and not changed', async () => {
    const body = Buffer.from('{"entries":[{"topic":"a","events":[{"payload":"\xff"}]}]}', 'latin1')
    const { status, json } = await server.send('POST', '/v1/append-all', body, {
      'content-type': 'application/json',
    })
    expect([status, json['code']]).toEqual([400, 'GOETHE_INVALID_ARGUMENT'])
  })

  test('an empty body is an empty event', async () => {
    await server.send('POST', '/v1/topics/a/events')
    expect(await read('a')).toMatchObject([{ payload: '' }])
  })

  test('an append with a wrong expectation is a conflict, which has the last event', async () => {
    await server.send('POST', '/v1/topics/a/events?expect=empty', 'x')
    const { status, json, headers } = await server.send('POST', '/v1/topics/a/events', 'y', {
      'goethe-expect': 'empty',
    })
    expect(status).toBe(409)
    expect(headers.get('content-type')).toContain('application/problem+json')
    expect(json).toMatchObject({
      code: 'GOETHE_CONFLICT',
      status: 409,
      details: { topic: 'a', lastId: expect.stringMatching(/^\d+$/), lastSequence: 1 },
    })
    expect((await server.send('POST', '/v1/topics/a/events?expect=seq:1', 'y')).status).toBe(200)
  })

  test.each(['', 'x', '1.5', '0x1'])('%j is not a valid producer sequence', async (sequence) => {
    const { status, json } = await server.send('POST', '/v1/topics/a/events', 'x', {
      'goethe-producer-id': 'till-3',
      'goethe-producer-sequence': sequence,
    })
    expect([status, json['code']]).toEqual([400, 'GOETHE_INVALID_ARGUMENT'])
    expect(json['message']).toContain('should be a whole number from 0')
  })

  test('an invalid condition is refused with the valid forms', async () => {
    const { status, json } = await server.send('POST', '/v1/topics/a/events?expect=5th', 'x')
    expect(status).toBe(400)
    expect(json['message']).toContain("'empty', an id, or seq:<sequence>")
  })

  test('a producer that repeats itself appends once', async () => {
    const path = '/v1/topics/a/events?producerId=till&producerSequence=1'
    await server.send('POST', path, 'x')
    expect((await server.send('POST', path, 'x')).json).toMatchObject({ repeated: true })
    expect(await read('a')).toHaveLength(1)
  })

  test('an append to several topics stores all or nothing', async () => {
    const entries = [
      { topic: 'a', events: [{ payload: '1' }] },
      { topic: 'b', events: [{ payload: '2' }], expect: 'empty' },
    ]
    const first = await server.send('POST', '/v1/append-all', { entries })
    expect(first.json['receipts']).toMatchObject([{ topic: 'a' }, { topic: 'b' }])
    expect((await server.send('POST', '/v1/append-all', { entries })).status).toBe(409)
    expect(await read('a')).toHaveLength(1)
  })

  test.each([
    ['invalid JSON', '[', 'application/json', 'The body is not valid JSON'],
    ['an empty list', '[]', 'application/json', 'The body contains no event; send at least one'],
    [
      'a line with invalid JSON',
      '{"payload":"a"}\nx',
      'application/x-ndjson',
      'Line 2 is not valid JSON',
    ],
    ['no CloudEvent', '[1]', 'application/cloudevents-batch+json', 'The event [0] is not a'],
    ['no batch', '{}', 'application/cloudevents-batch+json', 'must be a JSON array'],
    ['a number', '[1]', 'application/json', 'The event [0] is not a'],
    ['an unknown field', '[{"text":"a"}]', 'application/json', "unknown field 'text'"],
    ['two payloads', '[{"payload":"","payloadJson":1}]', 'application/json', 'has 2 of these'],
    ['a wrong type', '[{"payload":1}]', 'application/json', 'a payload that is not text'],
    ['lone surrogates', '[{"payload":"\\ud800"}]', 'application/json', 'lone surrogates'],
    ['bad base64', '[{"payloadBase64":"*"}]', 'application/json', 'not valid base64'],
  ])('%s is refused and appends nothing', async (_, body, type, message) => {
    const answer = await server.send('POST', '/v1/topics/a/events', body, { 'content-type': type })
    expect(answer.status).toBe(400)
    expect(answer.json['code']).toBe('GOETHE_INVALID_ARGUMENT')
    expect(answer.json['message']).toContain(message)
    expect((await server.get('/v1/topics/a')).status).toBe(404)
  })

  test('a body larger than limits.messageBytesMax is refused', async () => {
    const body = new Uint8Array(17 * 1024 * 1024 + 1)
    const answer = await server.send('POST', '/v1/topics/a/events', body)
    expect(answer).toMatchObject({ status: 413, json: { code: 'GOETHE_EVENT_TOO_LARGE' } })
  })

  test('an event larger than eventBytesMax is refused', async () => {
    const body = new Uint8Array(16 * 1024 * 1024 + 1)
    const answer = await server.send('POST', '/v1/topics/a/events', body)
    expect(answer).toMatchObject({ status: 413, json: { code: 'GOETHE_EVENT_TOO_LARGE' } })
  })
})

describe('names of topics', () => {
  test.each(['a/b', '../x', 'ä ö%', '日本?#&+', '%2F', "it's", 'x'.repeat(255), '語'.repeat(85)])(
    '%s is a topic',
    async (topic) => {
      const path = `/v1/topics/${encodeURIComponent(topic)}`
      expect((await server.send('POST', `${path}/events`, 'x')).json['topic']).toBe(topic)
      expect((await server.get(path)).json['topic']).toBe(topic)
      expect((await server.get('/v1/topics')).json['topics']).toEqual([topic])
    },
  )

  test('.. is a topic for clients that send it unchanged, and all clients can read it', async () => {
    expect(await rawStatus(server.url, 'POST', '/v1/topics/%2E%2E/events', 'x')).toBe(200)
    expect((await server.get('/v1/events?topic=..')).json['events']).toMatchObject([
      { topic: '..' },
    ])
  })

  test.each(['.', '..'])('a colon keeps the name %s in a path', async (name) => {
    const path = `/v1/topics/:${name}`
    expect((await server.send('POST', `${path}/events`, 'x')).json['topic']).toBe(name)
    expect((await server.get(`${path}/cursors/:${name}`)).json).toMatchObject({
      topic: name,
      consumer: name,
      lag: 1,
    })
  })

  test.each(['*', 'a:b', ':...', '\n', 'x'.repeat(256)])('%j is not a topic', async (topic) => {
    const path = `/v1/topics/${encodeURIComponent(topic)}/events`
    expect((await server.get(path)).status).toBe(400)
    expect((await server.send('POST', path, 'x')).status).toBe(400)
  })

  test('a malformed escape is an invalid request', async () => {
    expect(await rawStatus(server.url, 'GET', '/v1/topics/%zz/events')).toBe(400)
    expect(await rawStatus(server.url, 'GET', '/v1/topics/%ff/events')).toBe(400)
  })
})

describe('reading', () => {
  beforeEach(async () => {
    for (const payload of ['1', '2', '3']) {
      await server.send('POST', '/v1/topics/a/events', payload)
      await server.send('POST', '/v1/topics/ab/events', payload)
    }
  })

  const payloads = (events: Record<string, any>[]) => events.map(({ payload }) => payload)

  test.each([
    ['', ['1', '2', '3']],
    ['?reverse=true', ['3', '2', '1']],
    ['?from=seq:2', ['2', '3']],
    ['?from=end', []],
    ['?from=-1h', ['1', '2', '3']],
    ['?to=2020-01-01', []],
    ['?from=2020-01-01T00:00%2B02:00&limit=1', ['1']],
    ['?from=2020-01-01T00:00+02:00&limit=1', ['1']],
    ['?from=2&limit=1', ['2']],
    ['?limit=0', []],
  ])('%s finds %j', async (query, expected) => {
    expect(payloads(await read('a', query))).toEqual(expected)
  })

  test('a page says where the next one begins, forward and in reverse', async () => {
    for (const reverse of ['', '&reverse=true']) {
      const found: string[] = []
      let from = ''
      for (;;) {
        const { json } = await server.get(`/v1/topics/a/events?limit=1${reverse}${from}`)
        found.push(...payloads(json['events']))
        if (json['next'] === undefined) break
        from = `&from=${json['next']}`
      }
      expect(found).toEqual(reverse === '' ? ['1', '2', '3'] : ['3', '2', '1'])
    }
  })

  test('JSON payloads keep their text, on one line', async () => {
    const payload = '{ "id":\r\n12345678901234567890, "a\\n": 1.0 }'
    await server.send('POST', '/v1/topics/json/events', payload)
    const { text } = await server.get('/v1/topics/json/events?payload=json')
    expect(text).toContain('"payloadJson":{ "id": 12345678901234567890, "a\\n": 1.0 }}')
  })

  test('all topics, and those with a prefix, are read in the order of the log', async () => {
    const all = await server.get('/v1/events')
    expect(payloads(all.json['events'])).toEqual(['1', '1', '2', '2', '3', '3'])
    const some = await server.get('/v1/events?prefix=ab')
    expect(payloads(some.json['events'])).toEqual(['1', '2', '3'])
  })

  test('there are as many JSON lines as events', async () => {
    const { text, headers } = await server.get('/v1/events', { accept: 'application/x-ndjson' })
    expect(headers.get('content-type')).toContain('application/x-ndjson')
    expect(
      text
        .trim()
        .split('\n')
        .map((line) => JSON.parse(line).payload),
    ).toHaveLength(6)
  })

  test('seek finds the nearest event, or null', async () => {
    const { json } = await server.get('/v1/topics/a/seek?at=seq:2')
    expect(json).toMatchObject({ event: { sequence: 2, payload: '2' } })
    const none = await server.get('/v1/topics/a/seek?at=2100-01-01')
    expect(none.json).toEqual({ event: null })
    const previous = await server.get('/v1/topics/a/seek?at=2100-01-01&nearest=previous')
    expect(previous.json).toMatchObject({ event: { sequence: 3 } })
  })

  test.each([
    ['?from=1767225600', "'from' is '1767225600', but should be seq:1767225600"],
    ['?from=yesterday', "'from' is 'yesterday'"],
    ['?to=seq:5', "'to' is 'seq:5'"],
    ['?limit=-1', 'The query at limit must be >= 0'],
    ['?limit=x', 'The query at limit must be integer'],
    ['?form=start', "The query has an unknown field 'form'"],
    ['?payload=xml', 'text,json,base64'],
    ['?follow=true&reverse=true', "'follow' cannot be combined"],
  ])('%s is refused with the reason', async (query, message) => {
    const { status, json } = await server.get(`/v1/topics/a/events${query}`)
    expect(status).toBe(400)
    expect(json['message']).toContain(message)
  })

  test('a response is one line', async () => {
    for (const path of ['/livez', '/v1/topics', '/v1/topics/a/events', '/v1/topics/none']) {
      const { text } = await server.get(path)
      expect(text).toMatch(/^\{.*\}\n$/)
    }
  })
})

describe('topics and cursors', () => {
  beforeEach(async () => {
    await server.send('POST', '/v1/topics/a/events', [{ payload: '1' }, { payload: '2' }])
  })

  test('a topic can be described, limited by retention, trimmed and deleted', async () => {
    const path = '/v1/topics/a'
    expect((await server.send('PUT', `${path}/retention`, { count: 10 })).status).toBe(200)
    expect((await server.get(path)).json).toMatchObject({ count: 2, retention: { count: 10 } })
    await server.send('DELETE', `${path}/retention`)
    expect((await server.get(path)).json).toMatchObject({ retention: null })
    const trimmed = await server.send('POST', `${path}/trim`, { before: 'seq:2' })
    expect(trimmed.json).toMatchObject({ count: 1, throughSequence: 1 })
    expect((await server.send('DELETE', path)).json).toEqual({ deleted: 'a' })
    expect(await server.get(path)).toMatchObject({
      status: 404,
      json: { code: 'GOETHE_TOPIC_NOT_FOUND' },
    })
  })

  test('retention accepts the same durations and sizes as the command line', async () => {
    const path = '/v1/topics/a/retention'
    const retention = { ageMs: 2_592_000_000, bytes: 10_000_000_000, count: 5 }
    for (const body of [retention, { ageMs: '30d', bytes: '10GB', count: 5 }]) {
      expect((await server.send('PUT', path, body)).json).toEqual({ retention })
    }
  })

  test.each([
    ['PUT', 'retention', { ageMs: '6m' }, '6min where it is minutes'],
    ['PUT', 'retention', { bytes: '10 apples' }, 'a size such as'],
    ['PUT', 'retention', { ageMs: 0 }, 'ageMs'],
    ['POST', 'trim', { before: '20190503' }, '2019-05-03 where it is a time'],
    ['POST', 'trim', { before: '-6m' }, '-6min where it is minutes'],
  ])('%s %s %j is refused, and removes nothing', async (method, path, body, message) => {
    const { status, json } = await server.send(method, `/v1/topics/a/${path}`, body)
    expect(status).toBe(400)
    expect(json['message']).toContain(message)
    expect((await server.get('/v1/topics/a')).json).toMatchObject({ count: 2, retention: null })
  })

  test('a histogram counts events by time', async () => {
    const one = await server.get('/v1/topics/a/histogram?interval=1d')
    expect(one.json['buckets']).toMatchObject([{ count: 2, bytes: 2 }])
    expect((await server.get('/v1/histogram?prefix=b')).json['buckets']).toEqual([])
    expect((await server.get('/v1/histogram?interval=7q')).status).toBe(400)
  })

  test('a cursor can be taken over, committed with its session, moved and deleted', async () => {
    const path = '/v1/topics/a/cursors/reader'
    const [first, second] = await read('a')
    const begun = await server.send('POST', `${path}/begin`, {})
    expect(begun.json).toMatchObject({ id: '0', sequence: 0, session: 1 })
    const { session } = begun.json
    const commit = { id: first!['id'], sequence: 1, session }
    expect((await server.send('POST', `${path}/commit`, commit)).json).toMatchObject({ session })
    expect((await server.get(path)).json).toMatchObject({ id: first!['id'], sequence: 1, lag: 1 })
    expect((await server.get(`${path}/lag`)).json).toEqual({ lag: 1 })
    expect(await read('a', '?from=cursor:reader')).toMatchObject([{ sequence: 2 }])
    await server.send('POST', `${path}/begin`, {})
    const late = { id: second!['id'], sequence: 2, session }
    expect(await server.send('POST', `${path}/commit`, late)).toMatchObject({
      status: 409,
      json: { code: 'GOETHE_FENCED' },
    })
    const moved = await server.send('POST', `${path}/seek`, { to: 'start' })
    expect(moved.json).toMatchObject({ sequence: 0 })
    expect((await server.get('/v1/cursors?topic=a')).json['cursors']).toHaveLength(1)
    await server.send('DELETE', path)
    expect((await server.get('/v1/cursors')).json['cursors']).toEqual([])
  })

  test('the status has the id, the last id and whether the log accepts appends', async () => {
    const { json } = await server.get('/v1/status')
    expect(json).toMatchObject({ appendedEvents: 2, writable: true, store: { type: 'open' } })
    expect(json['lastId']).toMatch(/^\d{19}$/)
  })
})

describe('HEAD', () => {
  test.each(['/', '/v1/topics/a', '/v1/topics/missing', '/v1/topics/a/events'])(
    '%s has the status and the headers of GET',
    async (path) => {
      await server.send('POST', '/v1/topics/a/events', 'abc')
      const get = await server.get(path)
      const head = await server.send('HEAD', path)
      expect(head.status).toBe(get.status)
      for (const name of ['content-type', 'content-length', 'cache-control'])
        expect(head.headers.get(name)).toBe(get.headers.get(name))
    },
  )

  test.each(['text/event-stream', 'application/x-ndjson'])(
    'of a live read as %s ends at once, and reads no event',
    async (accept) => {
      await server.send('POST', '/v1/topics/a/events', 'abc')
      const path = '/v1/topics/a/events?follow=true&from=start'
      const { status, headers } = await server.send('HEAD', path, undefined, { accept })
      expect([status, headers.get('content-type')]).toEqual([200, `${accept}; charset=utf-8`])
      expect((await server.get('/metrics')).text).not.toMatch(/^goethe_read_events_total\S* [1-9]/m)
    },
  )
})

describe('the server', () => {
  test('is alive and ready, and has metrics', async () => {
    expect((await server.get('/livez')).json).toEqual({ alive: true })
    expect((await server.get('/readyz')).json).toMatchObject({ ready: true, store: 'open' })
    expect((await server.send('HEAD', '/livez')).status).toBe(200)
    expect((await server.send('HEAD', '/readyz')).status).toBe(200)
    await server.send('POST', '/v1/topics/a/events', 'abc')
    const { text } = await server.get('/metrics')
    for (const line of [
      'goethe_appended_events_total 1',
      'goethe_appended_bytes_total 3',
      '\ngoethe_log_writable 1',
      'goethe_connections{protocol="http"} ',
      'goethe_requests_total{protocol="http",method="POST /v1/topics/:topic/events",code="OK"} 1',
      'process_resident_memory_bytes ',
      'goethe_disk_free_bytes ',
    ]) {
      expect(text).toContain(line)
    }
  })

  test('/openapi.json describes every path with its body', async () => {
    const { json } = await server.get('/openapi.json')
    const { paths } = json as { paths: Record<string, Record<string, any>> }
    expect(Object.keys(paths).every((path) => path.startsWith('/v1/'))).toBe(true)
    const append = paths['/v1/topics/{topic}/events']!['post']
    expect(Object.keys(append.requestBody.content)).toEqual([
      'application/json',
      'application/x-ndjson',
      'application/cloudevents+json',
      'application/cloudevents-batch+json',
      'application/octet-stream',
    ])
    expect(Object.keys(paths['/v1/append-all']!['post'].requestBody.content)).toHaveLength(1)
  })

  test('/openapi.json describes errors with the content type that they are sent with', async () => {
    const { json } = await server.get('/openapi.json')
    const { paths } = json as { paths: Record<string, Record<string, any>> }
    const { headers } = await server.get('/v1/topics/none')
    const [sent] = headers.get('content-type')!.split(';')
    for (const operation of Object.values(paths).flatMap((path) => Object.values(path))) {
      expect(Object.keys(operation.responses.default.content)).toEqual([sent])
    }
  })

  test('/openapi.json gives each operation a name of its own, and one type of answer', async () => {
    const { json } = await server.get('/openapi.json')
    const { paths } = json as { paths: Record<string, Record<string, any>> }
    const operations = Object.values(paths).flatMap((path) => Object.values(path))
    for (const { operationId = '', summary, responses } of operations) {
      expect({ summary, operationId, types: Object.keys(responses[200].content) }).toEqual({
        summary,
        operationId: expect.stringMatching(/^[a-z][A-Za-z]+$/),
        types: ['application/json'],
      })
    }
    expect(new Set(operations.map(({ operationId }) => operationId)).size).toBe(operations.length)
  })

  test.each(['application/x-ndjson', 'text/event-stream'])(
    '/openapi.json describes an item of %s as it is sent',
    async (accept) => {
      const url = `${server.url}/v1/topics/described/events`
      await fetch(url, { method: 'POST', body: 'Faust' })
      const text = await (
        await fetch(`${url}?from=start&follow=false`, { headers: { accept } })
      ).text()
      const sent = Object.keys(JSON.parse(/\{.*/.exec(text)![0]))
      const { json } = await server.get('/openapi.json')
      const { paths } = json as { paths: Record<string, Record<string, any>> }
      const { schema } = paths['/v1/topics/{topic}/events']!['get']['x-other-content'][accept]
      expect(sent).toEqual(expect.arrayContaining(schema.required))
      expect(Object.keys(schema.properties)).toEqual(expect.arrayContaining(sent))
    },
  )

  test('an unknown path gets a problem, too', async () => {
    expect(await server.get('/v1/nothing')).toMatchObject({
      status: 404,
      json: { status: 404, message: expect.stringContaining('/openapi.json') },
    })
  })

  test.each([
    ['no UTF-8', '%E0%A4%A', 400],
    ['too long', 'a'.repeat(800), 414],
  ])('a name in a path that is %s gets a problem, too', async (_what, name, status) => {
    const { headers, ...answer } = await server.get(`/v1/topics/${name}`)
    expect(headers.get('content-type')).toContain('application/problem+json')
    expect(answer).toMatchObject({ status, json: { status, code: 'GOETHE_INVALID_ARGUMENT' } })
  })

  test('an unsupported method or content type gets a problem, too', async () => {
    expect((await server.send('PATCH', '/v1/topics')).status).toBe(404)
    const form = { 'content-type': 'application/x-www-form-urlencoded' }
    const { status, json } = await server.send('POST', '/v1/append-all', 'a=b', form)
    expect([status, json['code']]).toEqual([415, 'GOETHE_INVALID_ARGUMENT'])
  })

  test('request headers larger than 16 KiB are refused', async () => {
    const path = `/v1/topics?prefix=${'x'.repeat(20_000)}`
    expect(await rawStatus(server.url, 'GET', path)).toBe(431)
  })

  test('a request with too many header fields is refused before it has any effect', async () => {
    const fields = Array.from({ length: 300 }, (_, index) => [`x-${index}`, 'y'])
    const headers = { ...Object.fromEntries(fields), 'content-type': 'application/octet-stream' }
    const path = '/v1/topics/many-fields/events'
    const { status, json } = await server.send('POST', path, 'an event', headers)
    expect([status, json['code']]).toEqual([400, 'GOETHE_INVALID_ARGUMENT'])
    expect((await server.get('/v1/topics/many-fields')).status).toBe(404)
  })

  test('bytes that are not a request end only their connection', async () => {
    const { hostname, port } = new URL(server.url)
    const socket = connect(Number(port), hostname)
    socket.write('\0\x01\x02 no HTTP\r\n\r\n')
    socket.resume()
    await once(socket, 'close')
    expect((await server.get('/livez')).status).toBe(200)
  })
})

/** Sends a path unchanged, which `fetch` would normalize. */
function rawStatus(url: string, method: string, path: string, body = ''): Promise<number> {
  const { hostname, port } = new URL(url)
  return new Promise((resolve, reject) => {
    const request = httpRequest({ hostname, port, method, path }, (response) => {
      response.resume()
      response.on('end', () => {
        resolve(response.statusCode!)
      })
    })
    request.on('error', reject)
    request.end(body)
  })
}
