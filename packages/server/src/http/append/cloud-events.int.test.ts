import { CloudEvent, HTTP } from 'cloudevents'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import {
  type Answer,
  type TestServer,
  startTestServer,
} from '../../../tests-support/test-server.js'

let server: TestServer
beforeEach(async () => {
  server = await startTestServer()
})
afterEach(() => server[Symbol.asyncDispose]())

const path = '/v1/topics/orders/events'
const batchType = 'application/cloudevents-batch+json'
const structured = { accept: 'application/cloudevents+json' }

const placed = new CloudEvent({
  id: 'e-1',
  source: 'https://shop.example/checkout',
  type: 'com.example.order.placed',
  subject: 'order/17',
  time: '2026-01-31T12:00:00.000Z',
  datacontenttype: 'application/json',
  traceparent: '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',
  priority: 5,
  data: { item: 'Faust' },
})
const metadata = {
  id: 'e-1',
  source: 'https://shop.example/checkout',
  time: '2026-01-31T12:00:00.000Z',
  traceparent: '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01',
}

type Message = ReturnType<typeof HTTP.binary>

const send = ({ headers, body }: Message, query = '') => {
  const texts = Object.entries(headers).map(([name, value]) => [name, String(value)])
  return server.send(
    'POST',
    path + query,
    body as string | Uint8Array,
    Object.fromEntries(texts) as Record<string, string>,
  )
}

const read = async (query = ''): Promise<Record<string, any>[]> =>
  (await server.get(`${path}${query}`)).json['events']

/** Returns the CloudEvents of an answer, as the SDK reads them, without their places in the log. */
const cloudEventsOf = ({ headers, text }: Answer) => {
  const found = HTTP.toEvent({ headers: Object.fromEntries(headers), body: text })
  const events = (Array.isArray(found) ? found : [found]) as CloudEvent[]
  return events.map((event) => {
    event.validate()
    const { goetheid, goethetopic, ...rest } = event.toJSON()
    expect(goetheid).toMatch(/^\d{19}$/)
    expect(goethetopic).toBe('orders')
    return rest
  })
}

const all = async () => cloudEventsOf(await server.get(path, { accept: batchType }))
const seek = (query: string, headers = {}) =>
  server.get(`/v1/topics/orders/seek?at=start${query}`, headers)

describe('appending CloudEvents', () => {
  test('in the binary mode, the data is the payload', async () => {
    expect((await send(HTTP.binary(placed))).status).toBe(200)
    expect(await read()).toEqual([
      expect.objectContaining({
        type: 'com.example.order.placed',
        tags: ['subject:order/17'],
        metadata: { ...metadata, priority: '5', datacontenttype: 'application/json' },
        payload: '{"item":"Faust"}',
      }),
    ])
  })

  test('in the structured mode, the payload is the whole CloudEvent, byte for byte', async () => {
    const { headers, body } = HTTP.structured(placed)
    const spaced = JSON.stringify(JSON.parse(String(body)), null, 2)
    await send({ headers, body: spaced })
    expect(await read()).toEqual([
      expect.objectContaining({
        type: 'com.example.order.placed',
        tags: ['subject:order/17'],
        metadata: { ...metadata, priority: 5, datacontenttype: 'application/cloudevents+json' },
        payload: spaced,
      }),
    ])
  })

  test('each CloudEvent of a batch is an event', async () => {
    const other = placed.cloneWith({ id: 'e-2', subject: 'order/18' })
    const batch = { headers: { 'content-type': batchType }, body: JSON.stringify([placed, other]) }
    await send(batch)
    expect(await read('?tag=subject:order/18')).toMatchObject([
      { sequence: 2, metadata: { id: 'e-2' }, payload: JSON.stringify(other) },
    ])
  })

  test('with onlyData, the payload is the data in every mode', async () => {
    const bytes = new Uint8Array([0, 255])
    const photo = new CloudEvent({
      source: '/a',
      type: 't',
      datacontenttype: 'image/png',
      data: bytes,
    })
    const text = new CloudEvent({
      source: '/a',
      type: 't',
      datacontenttype: 'text/xml',
      data: '<a/>',
    })
    const batch = {
      headers: { 'content-type': batchType },
      body: `[${String(photo)},${String(text)},{"specversion":"1.0","id":"1","source":"/a","type":"t","data":{"n": 1.0}}]`,
    }
    const other = placed.cloneWith({ id: 'e-2' })
    for (const message of [HTTP.binary(placed), HTTP.structured(other), batch]) {
      expect((await send(message, '?onlyData=true')).status).toBe(200)
    }
    expect(await read()).toMatchObject([
      { payload: '{"item":"Faust"}', metadata: { datacontenttype: 'application/json' } },
      { payload: '{"item":"Faust"}', metadata: { datacontenttype: 'application/json' } },
      { payloadBase64: 'AP8=', metadata: { datacontenttype: 'image/png' } },
      { payload: '<a/>', metadata: { datacontenttype: 'text/xml' } },
      { payload: '{"n":1.0}', metadata: { datacontenttype: 'application/json' } },
    ])
  })

  test('a repeated source and id is stored once, in whichever mode and with whichever header', async () => {
    const batchOf = (...events: CloudEvent<unknown>[]) => ({
      headers: { 'content-type': batchType, 'idempotency-key': crypto.randomUUID() },
      body: JSON.stringify(events),
    })
    const retry = placed.cloneWith({ traceparent: `00-${'1'.repeat(32)}-${'2'.repeat(16)}-01` })
    const other = placed.cloneWith({ source: '/other' })
    await send({ ...HTTP.binary(placed), body: JSON.stringify(placed.data, undefined, 2) })
    expect((await send(HTTP.structured(retry))).json).toMatchObject({ count: 0, repeated: true })
    expect((await send(batchOf(placed, other))).json).toMatchObject({ count: 1, repeated: false })
    const reused = other.cloneWith({ data: { item: 'Egmont' } })
    expect(await send(batchOf(placed.cloneWith({ id: 'e-2' }), reused))).toMatchObject({
      status: 409,
      json: { message: expect.stringContaining("The CloudEvent [1] has the 'source' and 'id'") },
    })
    expect(await read()).toHaveLength(2)
  })

  test('a JSON list in the binary mode is one event', async () => {
    await send({ headers: HTTP.binary(placed).headers, body: '[{"payload":"a"}]' })
    expect(await read()).toMatchObject([{ payload: '[{"payload":"a"}]' }])
  })

  test('what is not a valid CloudEvent is refused, unless it is raw', async () => {
    const { 'ce-type': _type, ...headers } = HTTP.binary(placed).headers
    const json = { 'content-type': 'application/cloudevents+json' }
    const bodies = ['{"specversion":"1.0","id":"1"}', '{"specversion":"0.3"}', 'no JSON']
    const messages = [
      { headers, body: '{}' },
      { headers: { 'content-type': batchType }, body: `[${String(placed)},{"id":"2"}]` },
      ...bodies.map((body) => ({ headers: json, body })),
    ]
    for (const message of messages) {
      expect(await send(message)).toMatchObject({
        status: 400,
        json: { message: expect.stringContaining('add raw=true') },
      })
      await send(message, '?raw=true')
    }
    const events = await read()
    expect(events.map(({ payload }) => payload)).toEqual(messages.map(({ body }) => body))
    for (const event of events) expect(event).not.toHaveProperty('metadata')
  })

  test('raw keeps the attributes out', async () => {
    await send(HTTP.structured(placed), '?raw=true')
    expect((await read())[0]).not.toHaveProperty('type')
  })

  test.each([
    [{ 'ce-specversion': '1.0' }, 'a', "The request is not a CloudEvent: its 'id' is missing"],
    [{}, '[{"payload":"a"}]', "The request is not a CloudEvent: it has no 'specversion'"],
    [
      { 'content-type': 'application/cloudevents+json' },
      '{"specversion":"0.3"}',
      "The body is not a CloudEvent: its 'specversion' is not '1.0'",
    ],
    [
      { 'content-type': batchType },
      '[{"specversion":"1.0","id":"1","source":"/a","type":"t","data_base64":"*"}]',
      "The event [0] is not a CloudEvent: its 'data_base64' is not valid base64",
    ],
  ])('with onlyData, %j %s is refused', async (headers, body, message) => {
    const { status, json } = await send({ headers, body }, '?onlyData=true')
    expect(status).toBe(400)
    expect(json['message']).toContain(message)
    expect((await server.get('/v1/topics/orders')).status).toBe(404)
  })
})

test('an empty batch is accepted, and creates no topic', async () => {
  expect((await send({ headers: { 'content-type': batchType }, body: '[]' })).status).toBe(204)
  expect((await server.get('/v1/topics/orders')).status).toBe(404)
})

describe('reading CloudEvents', () => {
  test.each([
    ['subject', 'März.pdf', 'März.pdf'],
    ['subject', '100%de', '100%de'],
    ['source', 'https://example.com/my%20files', 'https://example.com/my%20files'],
    ['source', 'https://example.com/my%2520files', 'https://example.com/my%20files'],
    ['dataschema', 'https://example.com/a%22b', 'https://example.com/a%22b'],
    ['dataschema', 'https://example.com/März', 'https://example.com/M%C3%A4rz'],
  ])('the header for %s %s comes back as %s', async (name, sent, value) => {
    const { headers, body } = HTTP.binary(placed)
    await send({
      headers: { ...headers, [`ce-${name}`]: Buffer.from(sent).toString('latin1') },
      body,
    })
    expect(await all()).toMatchObject([{ type: placed.type, [name]: value }])
  })

  test.each([
    ['the binary mode', () => HTTP.binary(placed), { priority: '5' }],
    ['the structured mode', () => HTTP.structured(placed), {}],
  ])('a CloudEvent that arrived in %s comes back in every mode', async (_mode, message, change) => {
    await send(message())
    const expected = { ...placed.toJSON(), ...change }
    expect(await all()).toEqual([expected])
    expect(cloudEventsOf(await seek('', structured))).toEqual([expected])
    expect(cloudEventsOf(await seek('&binary=true'))).toEqual([{ ...expected, priority: '5' }])
  })

  test('data that is not JSON comes back as it was', async () => {
    const data = new Uint8Array([0, 255, 128])
    const event = { source: '/a', type: 't', data, datacontenttype: 'image/png' }
    await send(HTTP.binary(new CloudEvent(event)))
    await send(HTTP.structured(new CloudEvent(event)))
    await send(
      HTTP.structured(new CloudEvent({ ...event, data: '<a/>', datacontenttype: 'a/xml' })),
    )
    const { text } = await server.get(path, { accept: batchType })
    const batch = JSON.parse(text) as Record<string, unknown>[]
    expect(batch.map(({ data: value, data_base64 }) => value ?? data_base64)).toEqual([
      'AP+A',
      'AP+A',
      '<a/>',
    ])
    const raw = await fetch(`${server.url}/v1/topics/orders/seek?at=seq:2&binary=true`)
    expect(raw.headers.get('content-type')).toBe('image/png')
    expect(new Uint8Array(await raw.arrayBuffer())).toEqual(data)
  })

  test('any other event becomes a valid CloudEvent', async () => {
    await server.send('POST', path, [
      {
        type: 'OrderPlaced',
        tags: ['order:17', 'customer:4'],
        metadata: { userId: 4, trace: { span: 'a' }, none: null },
        payload: '{"total":12345678901234567890}',
      },
      { payload: 'ä' },
      { payloadBase64: '/w==' },
      { payload: '' },
    ])
    const events = await read()
    const { text, headers } = await server.get(path, { accept: batchType })
    expect(headers.get('content-type')).toBe(`${batchType}; charset=utf-8`)
    expect(text).toContain('"data":{"total":12345678901234567890}')
    const common = (index: number) => ({
      specversion: '1.0',
      id: events[index]!['id'],
      source: '/v1/topics/orders',
      type: 'goethe.event',
      time: events[index]!['time'],
      goetheid: events[index]!['id'],
      goethetopic: 'orders',
    })
    const batch = JSON.parse(text) as object[]
    expect(batch).toEqual([
      {
        ...common(0),
        type: 'OrderPlaced',
        datacontenttype: 'application/json',
        userid: 4,
        trace: '{"span":"a"}',
        goethetags: '["order:17","customer:4"]',
        data: { total: Number('12345678901234567890') },
      },
      { ...common(1), datacontenttype: 'text/plain; charset=utf-8', data: 'ä' },
      { ...common(2), datacontenttype: 'application/octet-stream', data_base64: '/w==' },
      common(3),
    ])
    for (const event of batch) new CloudEvent(event).validate()
  })

  test('a log can copy the events of another one', async () => {
    const event = { type: 'OrderPlaced', tags: ['order:17', 'subject:a'], payload: '{"a":1}' }
    await server.send('POST', path, [event])
    const { text } = await server.get(path, { accept: batchType })
    await send({ headers: { 'content-type': batchType }, body: text }, '?onlyData=true')
    const [original, copy] = await read()
    expect(copy).toMatchObject({ ...event, tags: ['subject:a', 'order:17'] })
    expect(copy!['metadata']).toEqual({
      id: original!['id'],
      source: '/v1/topics/orders',
      time: original!['time'],
      datacontenttype: 'application/json',
    })
  })

  test('a CloudEvent that was stored without attributes comes back, too', async () => {
    await send(HTTP.structured(placed), '?raw=true')
    expect(await all()).toEqual([placed.toJSON()])
  })

  test('batches continue after the last goetheid, until one is empty', async () => {
    await server.send('POST', path, [{ payload: '1' }, { payload: '2' }, { payload: '3' }])
    const found: unknown[] = []
    let from = ''
    for (;;) {
      const { text } = await server.get(`${path}?limit=2${from}`, { accept: batchType })
      const batch = JSON.parse(text) as Record<string, unknown>[]
      if (batch.length === 0) break
      found.push(...batch.map(({ data }) => data))
      from = `&from=after:${String(batch.at(-1)!['goetheid'])}`
    }
    expect(found).toEqual([1, 2, 3])
  })

  test('a batch cannot follow', async () => {
    const { status, json } = await server.get(`${path}?follow=true`, { accept: batchType })
    expect(status).toBe(400)
    expect(json['message']).toContain("'follow' cannot be combined with a batch of CloudEvents")
  })

  test('a position without an event is not found', async () => {
    for (const [query, headers] of [
      ['', structured],
      ['&binary=true', {}],
    ] as const) {
      const { status, json } = await seek(query, headers)
      expect([status, json['code']]).toEqual([404, 'GOETHE_EVENT_NOT_FOUND'])
    }
  })

  test('a payload that is a web page cannot act as a page of the server', async () => {
    const type = { 'content-type': 'text/html', 'ce-specversion': '1.0', 'ce-id': '1' }
    await send({
      headers: { ...type, 'ce-source': '/a', 'ce-type': 't' },
      body: '<script></script>',
    })
    const { headers, text } = await seek('&binary=true')
    expect(text).toBe('<script></script>')
    expect(headers.get('content-type')).toBe('text/html')
    expect(headers.get('content-security-policy')).toContain('sandbox')
  })
})
