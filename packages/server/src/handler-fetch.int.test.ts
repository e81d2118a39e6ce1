import { EventLog } from '@goethe/core'
import { type ManualClock, manualClock } from '@goethe/core/testing'
import { MemoryLevel } from 'memory-level'
import { type Mock, beforeEach, expect, test, vi } from 'vitest'
import type { Authorize } from './auth/application-callers.js'
import { type Handler, createHandler } from './handler.js'
import { RelayedResponse } from './http/mounted/relayed-response.js'

let clock: ManualClock
let log: EventLog
let handler: Handler<Request>
let authorize: Mock<Authorize<Request>>

beforeEach(async () => {
  clock = manualClock()
  log = await EventLog.open(new MemoryLevel(), { clock })
  authorize = vi.fn<Authorize<Request>>(() => true)
  const settings = { keepalive: { idleMs: 60_000 }, shutdown: { deadlineMs: 50 } }
  handler = await createHandler(log, { authorize, ...settings })
  // The clock stands still, so this hangs if a request is left open.
  return () => handler.close().then(() => log.close())
})

const events = '/v1/topics/orders/events'
const requestFor = (path: string, init: object = {}) =>
  new Request(`http://shop.example${path}`, { duplex: 'half', ...init } as RequestInit)
const ask = (path: string, init?: object) => handler.fetch(requestFor(path, init))
const stored = async () => (await log.read('orders').toArray()).map((event) => event.text())

/** Sends these chunks, and calls `atEnd` when the handler asks for more. */
function upload(chunks: string[], atEnd: (body: ReadableStreamDefaultController) => void) {
  const pull = (body: ReadableStreamDefaultController): void =>
    chunks.length > 0 ? body.enqueue(Buffer.from(chunks.shift()!)) : atEnd(body)
  return { method: 'POST', body: new ReadableStream({ pull }, { highWaterMark: 0 }) }
}

test('authorize gets the very request, whose body a refusal leaves unread', async () => {
  authorize.mockReturnValue(false)
  const request = requestFor(events, { method: 'POST', body: 'Faust' })
  expect((await handler.fetch(request)).status).toBe(403)
  expect(authorize.mock.calls[0]![0]).toBe(request)
  expect(request.bodyUsed).toBe(false)
})

test('fetch compiles only if authorize accepts a Request', async () => {
  const request = requestFor('/v1/topics', { headers: { role: 'guest' } })
  await using open = await createHandler(log, { authorize: () => true })
  await using typed = await createHandler(log, {
    authorize: ({ headers }: Request) => headers.get('role') !== 'guest',
  })
  await using untyped = await createHandler(log, {
    authorize: ({ headers }) => headers['role'] !== 'guest',
  })
  open satisfies Handler
  untyped satisfies Handler
  // @ts-expect-error This `authorize` expects the headers of Node.js, and would admit the guest.
  untyped.fetch satisfies (request: Request) => unknown
  expect((await open.fetch(request)).status).toBe(200)
  expect((await typed.fetch(request)).status).toBe(403)
})

test("a slash after the console's address leads back to it", async () => {
  expect((await ask('/ui/?a=1')).headers.get('location')).toBe('../ui?a=1')
})

test('a request of the other kind gets an error that names the right call', async () => {
  for (const given of [requestFor('/'), { req: { raw: requestFor('/') } }])
    expect(() => handler(given as never, {} as never)).toThrow('return handler.fetch(request)')
  await expect(handler.fetch({ url: '/', headers: {} } as never)).rejects.toThrow('call handler(')
})

test('empty chunks are neither the end of a body nor a body', async () => {
  await ask(
    events,
    upload(['', 'Fa', '', 'ust'], (body) => body.close()),
  )
  expect(await stored()).toEqual(['Faust'])
  const empty = { ...upload([''], (body) => body.close()), method: 'DELETE' }
  expect((await ask('/v1/topics/orders', empty)).status).toBe(200)
})

test.each([
  { body: 'Faust' },
  { body: '[]', headers: { 'content-type': 'application/json', 'content-length': '2' } },
  { headers: { 'transfer-encoding': 'chunked' } },
  { headers: { 'content-length': '5' } },
])('an append with %j is refused if the application has taken its body', async (init) => {
  authorize.mockImplementation((request) => request.text().then(() => true))
  expect((await ask(events, { method: 'POST', ...init })).status).toBe(400)
  expect(await stored()).toEqual([])
})

test.each([{}, { 'content-length': '5' }, { 'transfer-encoding': 'chunked' }])(
  'an append with the headers %j is refused if the host may have dropped its body',
  async (headers) => {
    const send = (path: string, init: object) =>
      handler.fetch(new Request(`https://shop.example${path}`, init))
    const answer = await send(events, { method: 'POST', headers })
    expect([answer.status, await stored()]).toEqual([400, []])
    expect(await answer.text()).toContain('Send a Content-Type')
    await send(events, { method: 'POST', headers: { 'content-length': '0' } })
    expect(await stored()).toEqual([''])
    expect((await send('/v1/topics/orders', { method: 'DELETE' })).status).toBe(200)
  },
)

test.each([{}, { 'content-length': '5' }])(
  "a body with the headers %j that exceeds the host's limit gets 413",
  async (headers) => {
    for (const chunks of [[], ['Fa']]) {
      const error = Object.assign(new Error('Payload Too Large'), { status: 413 })
      const answer = await ask(events, { headers, ...upload(chunks, (body) => body.error(error)) })
      expect(await answer.json()).toMatchObject({ status: 413, code: 'GOETHE_EVENT_TOO_LARGE' })
    }
    expect(await stored()).toEqual([])
  },
)

test('a caller that leaves at any time stores nothing, and counts as no bug', async () => {
  const answers = [await ask(events, { method: 'POST', body: 'a', signal: AbortSignal.abort() })]
  for (const chunks of [[], ['Fa']]) {
    answers.push(
      await ask(
        events,
        upload([...chunks], (body) => body.error(new Error('reset'))),
      ),
    )
    const leaving = new AbortController()
    const cut = upload([...chunks], (body) => (leaving.abort(), body.close()))
    answers.push(await ask(events, { signal: leaving.signal, ...cut }))
  }
  const early = new AbortController()
  authorize.mockImplementationOnce(() => (early.abort(), true))
  answers.push(await ask(`${events}?follow=true`, { signal: early.signal }))
  expect(answers.map(({ status }) => status)).toEqual(Array(6).fill(499))
  expect(await (await ask('/metrics')).text()).not.toMatch(
    /GOETHE_INTERNAL|^goethe_in_flight_bytes [^0]/m,
  )
  expect(await stored()).toEqual([])
})

test('a body that never begins is cut off', async () => {
  const silent = upload([], () => void Promise.resolve().then(() => clock.advance(60_000)))
  expect((await ask(events, silent)).status).toBe(504)
})

test.each(['its timeout', 'the deadline of close'])(
  'a stalled reader holds few bytes, and gets an error at %s',
  async (end) => {
    await log.append('orders', Array<string>(500).fill('x'.repeat(10_000)))
    using write = vi.spyOn(RelayedResponse.prototype, 'write')
    const init = { headers: { accept: 'application/x-ndjson' } }
    const stalled = await ask(events, init)
    // Meanwhile, a later reader gets everything.
    expect((await (await ask(events, init)).text()).length).toBeGreaterThan(5_000_000)
    const { calls, contexts } = write.mock
    const held = calls.filter((_, at) => contexts[at] === contexts[0]).join('')
    expect(held.length).toBeLessThan(200_000)
    const closed = end === 'its timeout' ? undefined : handler.close()
    clock.advance(closed ? 50 : 60_000)
    await closed
    await expect(stalled.text()).rejects.toThrow('cut off')
  },
)

test('a Durable Stream is created, written and read', async () => {
  const created = await ask('/v1/stream/chat', { method: 'PUT', body: 'Fa' })
  expect(created.headers.get('location')).toBe('http://shop.example/v1/stream/chat')
  expect((await ask('/v1/stream/chat', { method: 'POST', body: 'ust' })).status).toBe(204)
  expect(await (await ask('/v1/stream/chat')).text()).toBe('Faust')
})
