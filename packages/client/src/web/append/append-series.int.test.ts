import { EventLog, GoetheError, type Receipt } from '@goethe/core'
import { needsAllKey } from '@goethe/core/internal/api'
import { manualClock } from '@goethe/core/testing'
import { MemoryLevel } from 'memory-level'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { WebServer } from '../../../tests-support/web-server.js'
import { type WebClient, type WebConnectOptions, connect } from '../index.js'

const start = 1_800_000_000_000_000_000n

let log: EventLog
let server: WebServer
let paths: string[]

beforeEach(async () => {
  log = await EventLog.open(new MemoryLevel(), { clock: manualClock(start) })
  server = await WebServer.start(log)
  paths = []
})
afterEach(async () => {
  await server.stop(0)
  await log.close()
})

type Series = (send: () => Promise<Response>, isTest: boolean) => Promise<Response>

/** Appends wait for the test of the route, so that the requests do not depend on a race. */
function client(onSeries: Series = (send) => send(), options?: WebConnectOptions): WebClient {
  let tested: Promise<unknown> | undefined
  return connect(server.url, {
    ...options,
    async fetch(url, init) {
      const path = new URL(url as string).pathname
      paths.push(path)
      if (path !== '/v1/append-each') return (await tested, fetch(url, init))
      const isTest = init?.body === '{"appends":[]}'
      const response = onSeries(() => fetch(url, init), isTest)
      if (isTest) tested = response
      return response
    },
  })
}

const timesOf = (count: number): bigint[] =>
  Array.from({ length: count }, (_, at) => BigInt(at + 1) * 1_000_000_000n)

const burst = (own: WebClient, count: number, topics = 3): Promise<Receipt>[] =>
  timesOf(count).map((time, at) =>
    own.append(`sensor-${at % topics}`, `${at}`, {
      time,
      ...(at % 3 === 0 && { idempotencyKey: `reading-${at}` }),
      ...(at % 3 === 1 && { expect: Math.floor(at / topics) }),
    }),
  )

/** The clock stands still, so the ids count the events. */
const idsOf = (count: number): bigint[] =>
  Array.from({ length: count }, (_, at) => start + BigInt(at))

const storedTimes = async (): Promise<bigint[]> =>
  (await log.read('*').toArray()).map(({ time }) => BigInt(+time) * 1_000_000n)

test.each([true, false])(
  'a burst with times and conditions takes few requests, with idempotent: %s',
  async (idempotent) => {
    await using own = client(undefined, { idempotent })
    const receipts = await Promise.all(burst(own, 250, 10))
    expect(receipts.map(({ firstId }) => firstId)).toEqual(idsOf(250))
    expect(await storedTimes()).toEqual(timesOf(250))
    expect(paths.length).toBeLessThan(25)
  },
)

test('each append of a series has its own outcome', async () => {
  await using own = client()
  const outcomes = await Promise.allSettled(
    timesOf(12).map((time, at) =>
      own.append('a', `${at}`, {
        time: at === 8 ? new Date('2200-01-01') : time,
        ...(at === 4 ? { expect: 'empty' } : { idempotencyKey: `key-${at}` }),
      }),
    ),
  )
  const codes = outcomes.flatMap((one, at) =>
    one.status === 'rejected' ? [[at, (one.reason as GoetheError).code]] : [],
  )
  expect(codes).toEqual([
    [4, 'GOETHE_CONFLICT'],
    [8, 'GOETHE_TIME_IN_FUTURE'],
  ])
  expect(await storedTimes()).toEqual(timesOf(12).filter((_, at) => at !== 4 && at !== 8))
})

test('no append of a series overtakes one that the client retries', async () => {
  const appendAll = log.appendAll.bind(log)
  let calls = 0
  vi.spyOn(log, 'appendAll').mockImplementation((...values) =>
    ++calls === 6
      ? Promise.reject(new GoetheError('GOETHE_UNAVAILABLE', 'Not now'))
      : appendAll(...values),
  )
  await using own = client()
  await Promise.all(burst(own, 12, 1))
  expect([calls, await storedTimes()]).toEqual([13, timesOf(12)])
})

test('the appends that an outage has refused go again together', async () => {
  const appendAll = log.appendAll.bind(log)
  let refusals = 0
  const isFirstSeries = (): boolean =>
    paths.at(-1) === '/v1/append-each' && paths.filter((path) => path === paths.at(-1)).length === 2
  vi.spyOn(log, 'appendAll').mockImplementation((...values) =>
    isFirstSeries() && ++refusals
      ? Promise.reject(new GoetheError('GOETHE_UNAVAILABLE', 'Not now'))
      : appendAll(...values),
  )
  await using own = client()
  await Promise.all(burst(own, 40, 40))
  expect(refusals).toBeGreaterThan(30)
  expect(await storedTimes()).toEqual(timesOf(40))
  expect(paths.length).toBeLessThan(10)
})

test('a signal aborts the appends that wait behind one with a time and a condition', async () => {
  await using own = client()
  await Promise.all(burst(own, 3))
  const stop = new AbortController()
  const appendAll = log.appendAll.bind(log)
  vi.spyOn(log, 'appendAll').mockImplementation((...values) => (stop.abort(), appendAll(...values)))
  const outcomes = await Promise.allSettled(
    timesOf(6)
      .slice(3)
      .map((time, at) => own.append('a', `${at}`, { time, expect: at, signal: stop.signal })),
  )
  const aborted = { reason: { code: 'GOETHE_ABORTED' } }
  expect(outcomes).toMatchObject([{ status: 'fulfilled' }, aborted, aborted])
  expect(await storedTimes()).toEqual(timesOf(4))
})

test('appends without conditions share a commit, although they follow one with a condition', async () => {
  await using own = client()
  await Promise.all(burst(own, 3))
  const appendAll = vi.spyOn(log, 'appendAll')
  await Promise.all(
    timesOf(30)
      .slice(3)
      .map((time, at) => own.append('a', `${at}`, { time, ...(at === 0 && { expect: 0 }) })),
  )
  expect(appendAll.mock.calls.length).toBeLessThanOrEqual(3)
  expect(await storedTimes()).toEqual(timesOf(30))
})

const losingResponses: Series = async (send, isTest) => {
  const response = await send()
  if (isTest) return response
  await response.text()
  throw new TypeError('fetch failed')
}

test('a series whose response is lost is stored once', async () => {
  await using own = client(losingResponses)
  const receipts = await Promise.all(burst(own, 12))
  expect(receipts.map(({ firstId }) => firstId)).toEqual(idsOf(12))
  expect(await storedTimes()).toEqual(timesOf(12))
})

test("each append of the program's own producer gets its receipt after a lost response", async () => {
  await using own = client(losingResponses)
  const receipts = await Promise.all(
    timesOf(70).map((time, at) =>
      own.append('a', `${at}`, { time, producer: { id: 'gateway', sequence: at + 1 } }),
    ),
  )
  expect(receipts.map(({ firstId }) => firstId)).toEqual(idsOf(70))
})

test.each(['exists', 1, start + 4n] as const)(
  'a lost response does not let a later append fulfil the expectation %s',
  async (expected) => {
    await using own = client(losingResponses)
    const earlier = burst(own, 4)
    const time = timesOf(5).at(-1)!
    const update = own.append('a', 'update', { time, expect: expected })
    const create = own.append('a', 'create', { time, expect: 'empty' })
    await expect(update).rejects.toMatchObject({ code: 'GOETHE_CONFLICT' })
    await Promise.all([...earlier, create])
    expect(await storedTimes()).toEqual(timesOf(5))
  },
)

test('without producers, only the appends with a key are repeated after a lost response', async () => {
  await using own = client(losingResponses, { idempotent: false })
  const outcomes = await Promise.allSettled(burst(own, 12))
  expect(outcomes.slice(9)).toMatchObject([
    { value: { repeated: true } },
    { reason: { code: 'GOETHE_OUTCOME_UNKNOWN' } },
    { reason: { code: 'GOETHE_OUTCOME_UNKNOWN' } },
  ])
  expect(await storedTimes()).toEqual(timesOf(12))
})

test.each<[string, Series]>([
  ['lacks the route', async () => new Response('Not Found', { status: 404 })],
  [
    'limits the body',
    async (send, isTest) => (isTest ? send() : new Response('', { status: 413 })),
  ],
])('the appends go one by one if a gateway %s', async (_, onSeries) => {
  await using own = client(onSeries, { idempotent: false })
  await Promise.all(burst(own, 12))
  expect(await storedTimes()).toEqual(timesOf(12))
})

test('the server refuses one idempotency key for a whole series', async () => {
  const response = await fetch(`${server.url}/v1/append-each`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'idempotency-key': 'all' },
    body: JSON.stringify({ appends: [{ entries: [{ topic: 'a', events: [{ data: 1 }] }] }] }),
  })
  expect([response.status, await storedTimes()]).toEqual([400, []])
})

test('the append of a command keeps its check for retentions in a series', async () => {
  await log.setRetention('limited', { count: 100 })
  await using own = client()
  await Promise.all(burst(own, 6))
  paths = []
  const unless = { match: { tags: ['seat'] }, [needsAllKey]: true }
  const appends = ['free', 'limited'].map((topic) =>
    own.append(topic, 'x', { time: start, unless }),
  )
  expect(await Promise.allSettled(appends)).toMatchObject([
    { status: 'fulfilled' },
    { reason: { code: 'GOETHE_EVENT_NOT_FOUND' } },
  ])
  expect(paths).toEqual(['/v1/append-each'])
})
