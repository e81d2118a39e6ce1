/**
 * Requests of many tiny items, within the limit of bytes. docs/reference/limits.md plans 1 GiB for the default
 * limits. To be quick, the server has an eighth of that as its heap, and an eighth of those limits.
 */
import { gzipSync } from 'node:zlib'
import { connect } from '@goethe/client'
import type { NewEvent } from '@goethe/core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { RawCaller, message } from './raw-call.js'
import { type ServerProcess, startServerProcess } from './server-process.js'

const bytesMax = 8 * 1024 * 1024
const json = 'application/json'
const lines = 'application/x-ndjson'
const events = '/v1/topics/t/events'
let server: ServerProcess

beforeAll(async () => {
  server = await startServerProcess({
    args: [
      ['--event-bytes-max', bytesMax - 1024 * 1024],
      ['--limits-message-bytes-max', bytesMax],
      ['--limits-in-flight-bytes-per-connection', bytesMax],
      ['--limits-in-flight-bytes', 4 * bytesMax],
      ['--disk-reserve-bytes', 0],
    ]
      .flat()
      .map(String),
    environment: { NODE_OPTIONS: '--max-old-space-size=128' },
  })
  await fetch(`${server.url}/v1/stream/s`, { method: 'PUT', headers: { 'content-type': json } })
})
afterAll(() => server[Symbol.asyncDispose]())

/** Repeats what is between « and », until the text nearly has the largest size. */
function filled(pattern: string): string {
  return pattern.replace(/«(.*)»/s, (_, item: string) =>
    item.repeat((0.85 * bytesMax) / item.length),
  )
}

async function post(path: string, type: string, text: string): Promise<number> {
  const headers = { 'content-type': type, 'content-encoding': 'gzip' }
  const answer = await fetch(server.url + path, {
    method: 'POST',
    headers,
    body: gzipSync(text, { level: 1 }),
  })
  await answer.arrayBuffer()
  return answer.status
}

const cloudEvent = '"specversion":"1.0","id":"1","source":"s","type":"T"'

test.for<[string, string, string, number]>([
  ['[«0,»0]', '/v1/stream/s', json, 413],
  ['[«{},»0]', events, json, 413],
  ['«\n»', events, lines, 413],
  ['«{"payload":""}\n»', events, lines, 413],
  ['[{"metadata":{"a":[«{},»0]}}]', events, json, 413],
  ['[{"payload":[«{},»0]}]', events, json, 400],
  ['[{«"a":0,»"b":0}]', events, json, 400],
  ['«[»', events, json, 400],
  ['[«{},»{}]', events, 'application/cloudevents-batch+json', 413],
  [`{${cloudEvent},"a":[«{},»0]}`, `${events}?onlyData=true`, 'application/cloudevents+json', 400],
  ['{"entries":[«{"events":[]},»{}]}', '/v1/append-all', json, 413],
  ['{"entries":[{"events":[«{},»{}]}]}', '/v1/append-all', json, 413],
  ['{"entries":[{"unless":{"match":[«{},»{}]}}]}', '/v1/append-all', json, 413],
])('HTTP refuses %j', async ([pattern, path, type, status]) => {
  expect(await post(path, type, filled(pattern))).toBe(status)
})

test('a payload can have any number of values, and is read as JSON', async () => {
  const path = '/v1/topics/one/events'
  expect(await post(path, json, filled('[{"payloadJson":[«{}, »0]}]'))).toBe(200)
  const answer = await fetch(`${server.url}${path}?payload=json`)
  expect((await answer.text()).slice(0, 500)).toContain('"payloadJson":[{},{}')
})

test('many requests just within the limit are stored, or asked to retry', async () => {
  const text = `[${'0,'.repeat(100_000)}0]`
  const statuses = await Promise.all(
    Array.from({ length: 4 }, () => post('/v1/stream/s', json, text)),
  )
  expect(statuses).toContain(204)
  expect(statuses.filter((status) => status !== 204 && status !== 429)).toEqual([])
})

/** A protobuf field with a length, whose varint has four bytes. */
function field(number: number, content: Uint8Array): Buffer {
  const length = [0, 7, 14, 21].map(
    (shift) => ((content.length >> shift) & 0x7f) | (shift < 21 ? 0x80 : 0),
  )
  return Buffer.concat([Buffer.from([8 * number + 2, ...length]), content])
}

const many = (...item: number[]): Buffer => Buffer.alloc(bytesMax - 1024, Buffer.from(item))
const empties = (number: number): Buffer => many(8 * number + 2, 0)

test.for<[string, string, () => Buffer]>([
  ['Append', 'payloads', () => empties(2)],
  ['Append', 'tags', () => field(7, empties(3))],
  ['Append', 'values in metadata', () => field(7, field(4, many(0x5b)))],
  ['Append', 'items of a condition', () => field(8, empties(1))],
  ['AppendAll', 'entries', () => empties(1)],
  ['AppendStream', 'parts', () => field(1, empties(6))],
  ['Read', 'items of a query', () => empties(8)],
  ['ReadPages', 'reads', () => empties(1)],
  ['Consume', 'acknowledgements', () => field(3, many(1))],
  ['Import', 'unknown fields', () => empties(15)],
  ['Status', 'unknown fields', () => empties(15)],
])('%s refuses millions of %s', async ([method, , bytes]) => {
  using caller = await RawCaller.open(server.grpc)
  expect(await caller.ask(method, message(bytes()))).toEqual({
    status: 3,
    message: expect.stringContaining('too many items'),
  })
})

test('the health check refuses millions of unknown fields', async () => {
  using caller = await RawCaller.open(server.grpc)
  expect(await caller.ask('/grpc.health.v1.Health/Check', message(empties(15)))).toMatchObject({
    status: 3,
  })
})

test.for<[string, number, (at: number) => NewEvent, string?]>([
  ['the option time', 32_000, () => ({ payload: '' }), '2019-05'],
  ['their own times and keys', 18_000, (at) => ({ key: `${at}`, time: new Date(at) })],
  [
    'times and tags',
    12_000,
    (at) => ({ tags: 'abcdef'.split('').map((tag) => tag + at) }),
    '2019-05',
  ],
])('events with %s count for their memory', async ([topic, count, eventOf, time]) => {
  const eventsOf = (length: number) => Array.from({ length }, (_, at) => eventOf(at))
  const path = `/v1/topics/${topic}/events${time === undefined ? '' : `?time=${time}`}`
  expect(await post(path, json, JSON.stringify(eventsOf(1.2 * count)))).toBe(413)
  await using client = connect(server.address)
  const append = (length: number) => client.append(topic, eventsOf(length), { time })
  await expect(append(1.2 * count)).rejects.toMatchObject({ code: 'GOETHE_EVENT_TOO_LARGE' })
  expect(await append(count)).toMatchObject({ count })
})

test('the client refuses an append of too many events, and sends the others', async () => {
  await using client = connect(server.address)
  const append = (count: number) =>
    client.append(`of-${count}`, new Array<Uint8Array>(count).fill(new Uint8Array(0)))
  expect(await Promise.allSettled([append(600_000), append(100_000)])).toMatchObject([
    { reason: { code: 'GOETHE_EVENT_TOO_LARGE' } },
    { value: { count: 100_000 } },
  ])
})
