import { setImmediate as nextTurn } from 'node:timers/promises'
import { ArgumentError } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { expect, test } from 'vitest'
import { checkWebOptions } from './options.js'
import { Requests } from './requests.js'

const urls = ['http://127.0.0.1:1']

test('a foreign 404 is final only until a request has worked', async () => {
  const statuses = [404, 404, 200, 404, 200]
  const fetch = async () => new Response('{}', { status: statuses.shift()! })
  const requests = new Requests(urls, checkWebOptions({ fetch }))
  const call = () => requests.call({ path: '/topics' })
  await expect(call()).rejects.toThrow(ArgumentError)
  await expect(call()).rejects.toThrow(ArgumentError)
  expect([await call(), await call()]).toEqual([{}, {}])
})

test('after calls have waited until their deadline, the next one goes to another server', async () => {
  const clock = manualClock()
  const fetch: typeof globalThis.fetch = async (url, init) =>
    (url as string).startsWith(urls[0]!)
      ? new Promise((_, reject) => (init!.signal!.onabort = reject))
      : new Response('{}')
  const requests = new Requests([...urls, 'http://127.0.0.1:2'], checkWebOptions({ fetch, clock }))
  const calls = [1, 2].map(() => requests.call({ path: '/topics' }).catch(({ code }) => code))
  clock.advance(30_000)
  expect(await Promise.all(calls)).toEqual(['GOETHE_DEADLINE', 'GOETHE_DEADLINE'])
  expect(requests.url).toBe('http://127.0.0.1:2')
})

test.each<[string, () => Promise<Response>]>([
  ['is down', () => Promise.reject(new Error('refused'))],
  ['is missing behind its gateway', async () => new Response('', { status: 502 })],
])('calls that fail together all leave a server that %s', async (_, fail) => {
  const ports: string[] = []
  const fetch: typeof globalThis.fetch = async (url) => {
    ports.push(new URL(url as string).port)
    return ports.at(-1) === '1' ? fail() : new Response('{}')
  }
  const requests = new Requests([...urls, 'http://127.0.0.1:2'], checkWebOptions({ fetch }))
  await Promise.all([1, 2].map(() => requests.call({ path: '/topics' })))
  expect(ports).toEqual(['1', '1', '2', '2'])
})

test('one lost call does not move the client from a server that answers others', async () => {
  const clock = manualClock()
  const fetch: typeof globalThis.fetch = async (url, init) =>
    (url as string).endsWith('/lost')
      ? new Promise((_, reject) => (init!.signal!.onabort = reject))
      : new Response('{}')
  const requests = new Requests([...urls, 'http://127.0.0.1:2'], checkWebOptions({ fetch, clock }))
  const lost = requests.call({ path: '/lost' }).catch(({ code }) => code)
  clock.advance(20_000)
  await requests.call({ path: '/topics' })
  clock.advance(10_000)
  expect([await lost, requests.url]).toEqual(['GOETHE_DEADLINE', urls[0]])
})

test('a call that has spent its time in a queue does not move the client back', async () => {
  const clock = manualClock()
  const fetch: typeof globalThis.fetch = (_, init) =>
    new Promise((_, reject) => (init!.signal!.onabort = reject))
  const requests = new Requests([...urls, 'http://127.0.0.1:2'], checkWebOptions({ fetch, clock }))
  const deadline = requests.deadline()
  for (const waitMs of [30_000, 1]) {
    const call = requests.call({ path: '/topics' }, undefined, deadline).catch(({ code }) => code)
    clock.advance(waitMs)
    expect([await call, requests.url]).toEqual(['GOETHE_DEADLINE', 'http://127.0.0.1:2'])
  }
})

test('a request does not wait for its answer if the signal has fired just before', async () => {
  const fetch = () => new Promise<Response>(() => undefined)
  const requests = new Requests(urls, checkWebOptions({ fetch, clock: manualClock() }))
  const patience = { deadline: requests.deadline(), signal: AbortSignal.abort() }
  await expect(requests.open({ path: '/events' }, patience)).rejects.toThrow(/aborted/)
})

/** Three servers that answer only `/refused`. */
function silentServers() {
  const clock = manualClock()
  const fetch: typeof globalThis.fetch = async (url, init) =>
    (url as string).endsWith('/refused')
      ? Response.json({ code: 'GOETHE_CONFLICT', message: 'refused' }, { status: 409 })
      : new Promise((_, reject) => (init!.signal!.onabort = reject))
  const all = [1, 2, 3].map((port) => `http://127.0.0.1:${port}`)
  const requests = new Requests(all, checkWebOptions({ fetch, clock }))
  /** Starts a call, lets the time pass, and returns the port of the next call. */
  return async (waitMs: number, { path = '/topics', leftMs = 30_000 } = {}) => {
    requests.call({ path }, undefined, requests.options.nowMs() + leftMs).catch(() => undefined)
    await nextTurn()
    clock.advance(waitMs)
    await nextTurn()
    return new URL(requests.url).port
  }
}

test('a timeout at the previous server does not keep the client at a silent one', async () => {
  const call = silentServers()
  expect([await call(25_000), await call(5000), await call(30_000)]).toEqual(['1', '2', '3'])
})

test('a refusal shows that the server is not silent', async () => {
  const call = silentServers()
  expect([await call(20_000), await call(10_000, { path: '/refused' })]).toEqual(['1', '1'])
})

test('the waits of queued calls add up to a silence', async () => {
  const call = silentServers()
  const queued = () => call(10_000, { leftMs: 10_000 })
  expect([await queued(), await queued(), await queued()]).toEqual(['1', '2', '2'])
})

test('a short call that is cut off first does not hide a longer wait', async () => {
  const call = silentServers()
  expect([await call(25_000), await call(5000, { leftMs: 1000 })]).toEqual(['1', '2'])
})

test('a refusal that breaks off is retried', async () => {
  const broken = new ReadableStream({ pull: (body) => body.error(new Error('reset')) })
  const answers = [new Response(broken, { status: 409 }), new Response('{}')]
  const requests = new Requests(urls, checkWebOptions({ fetch: async () => answers.shift()! }))
  expect(await requests.call({ path: '/topics' })).toEqual({})
})

test.each<[string, () => Promise<Response>]>([
  ['headers', () => new Promise(() => undefined)],
  ['body', async () => new Response(new ReadableStream())],
  ['body of a refusal', async () => new Response(new ReadableStream(), { status: 421 })],
])('a call ends although fetch ignores its signal in the %s', async (_, fetch) => {
  const clock = manualClock()
  const call = new Requests(urls, checkWebOptions({ fetch, clock })).call({ path: '/topics' })
  await nextTurn()
  clock.advance(30_000)
  await expect(call).rejects.toMatchObject({ code: 'GOETHE_DEADLINE' })
})

test('a notice gets past twenty dead connections within ten seconds', async () => {
  const clock = manualClock()
  let count = 0
  const fetch = async () =>
    ++count > 20 ? new Response('{}') : new Promise<never>(() => undefined)
  new Requests(urls, checkWebOptions({ fetch, clock })).notify(
    { path: '/busy' },
    new AbortController().signal,
  )
  for (let second = 0; second < 10; second++) {
    clock.advance(1000)
    await nextTurn()
  }
  expect(count).toBeGreaterThan(20)
})

test('many workers do not flood a stalled server, and double again after it', async () => {
  const clock = manualClock()
  let count = 0
  const fetch: typeof globalThis.fetch = (_, init) =>
    new Promise((_, reject) => {
      count++
      init!.signal!.onabort = reject
    })
  const requests = new Requests(urls, checkWebOptions({ fetch, clock }))
  const requestsOf = async (workers: number, rounds: number) => {
    count = 0
    const end = new AbortController()
    const acks = Array.from({ length: workers }, () =>
      requests.insist({ path: '/ack' }, 0, end.signal),
    )
    clock.advance(rounds * 2000)
    end.abort()
    await Promise.allSettled(acks)
    return count
  }
  expect(await requestsOf(32, 10)).toBeLessThanOrEqual(128 + 32 * 10)
  expect(await requestsOf(1, 3)).toBe(15)
})
