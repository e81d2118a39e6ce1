import { setImmediate as nextTurn } from 'node:timers/promises'
import { EventLog } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { MemoryLevel } from 'memory-level'
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { keptAfterErasures } from '../../../core/tests-support/own-erasures.js'
import { freePort } from '../../../core/tests-support/free-ports.js'
import { steadyClock } from '../../../core/tests-support/steady-clock.js'
import { skippingClock } from '../../tests-support/hasty-clock.js'
import { TcpProxy } from '../../tests-support/tcp-proxy.js'
import { WebServer } from '../../tests-support/web-server.js'
import { type WebClient, type WebConnectOptions, connect } from './index.js'

let log: EventLog
let server: WebServer
let proxy: TcpProxy
let clients: WebClient[]

beforeEach(async () => {
  log = await EventLog.open(new MemoryLevel())
  server = await WebServer.start(log)
  proxy = await TcpProxy.start(Number(new URL(server.url).port))
  clients = []
})
afterEach(async () => {
  proxy.heal()
  await Promise.all(clients.map((client) => client.close()))
  await proxy.stop()
  await server.stop(0)
  await log.close()
})

/** A client that reaches the server through the proxy. */
function client(options?: WebConnectOptions, url = `http://127.0.0.1:${proxy.port}`): WebClient {
  const opened = connect(url, options)
  clients.push(opened)
  return opened
}

async function restart(): Promise<void> {
  await server.stop(0)
  server = await WebServer.start(log)
  proxy.target = Number(new URL(server.url).port)
}

/** How many reads the server has open. */
async function streams(): Promise<number> {
  const text = await (await fetch(`${server.url}/metrics`)).text()
  return Number(/^goethe_streams{.*"GET \/v1\/events"} (\d+)$/m.exec(text)?.[1] ?? 0)
}

const textsOf = async (topic: string) => (await log.read(topic).toArray()).map((e) => e.text())

test('a poll of a cursor is a takeover and a page, with or without events', async () => {
  const send = vi.fn<typeof fetch>(fetch)
  const cursor = client({ fetch: send }).cursor({ prefix: 'ord' }, 'mailer')
  await log.append('orders', ['a', 'b', 'c'])
  await cursor.commit((await cursor.read({ limit: 1 }).toArray())[0]!)
  for (const count of [2, 0]) {
    send.mockClear()
    const events = await cursor.read().toArray()
    expect([events.length, send.mock.calls.length]).toEqual([count, 2])
    if (count > 0) await cursor.commit(events.at(-1)!)
  }
})

test('reads go on without the checks that a server of release 0.14 refuses', async () => {
  let refusals = 0
  const own = client({
    async fetch(url, init) {
      const response = await fetch(String(url).replace(/refuseGaps|checkCursor/, 'later-$&'), init)
      if (response.ok) return response
      refusals++
      return new Response((await response.text()).replace('later-', ''), response)
    },
  })
  await log.append('orders', ['a', 'b'])
  expect(await own.read('*', { follow: true, limit: 2 }).toArray()).toHaveLength(2)
  expect(await own.read('orders').toArray()).toHaveLength(2)
  expect(await own.cursor('orders', 'mailer').read().toArray()).toHaveLength(2)
  expect(refusals).toBe(1)
})

describe('appends', () => {
  test('of one turn go in one request, and each caller gets its own receipt', async () => {
    const send = vi.fn<typeof fetch>(fetch)
    const own = client({ fetch: send })
    const calls = Array.from({ length: 1000 }, (_, at) => own.append(`t${at % 7}`, [`${at}`, 'x']))
    const receipts = await Promise.all(calls)
    expect(send).toHaveBeenCalledOnce()
    expect(receipts[7]).toMatchObject({ topic: 't0', firstSequence: 3, count: 2, repeated: false })
    for (const [at, { topic, firstId }] of receipts.entries()) {
      expect((await log.seek(topic, firstId))!.text()).toBe(`${at}`)
    }
  })

  test('with a wrong one among them are stored without it', async () => {
    const own = client()
    const large = new Uint8Array(16 * 1024 * 1024 + 1)
    const payloads = ['a', 'b', large, 'c']
    const outcomes = await Promise.allSettled(payloads.map((payload) => own.append('t', payload)))
    expect(outcomes.map(({ status }) => status)).toEqual([
      'fulfilled',
      'fulfilled',
      'rejected',
      'fulfilled',
    ])
    expect(await textsOf('t')).toEqual(['a', 'b', 'c'])
  })

  test('are stored once, although their answers get lost', async () => {
    const own = client()
    await own.append('t', '0')
    for (let number = 1; number <= 5; number++) {
      proxy.cutAfter('down', 1)
      const receipt = await own.append('t', `${number}`)
      expect(receipt).toMatchObject({ firstSequence: number + 1, repeated: false })
    }
    expect(await textsOf('t')).toEqual(['0', '1', '2', '3', '4', '5'])
  })

  test.each([408, 429, 502])('are repeated after a bare status %i', async (status) => {
    const send = vi.fn<typeof fetch>(fetch).mockResolvedValueOnce(new Response(null, { status }))
    await client({ fetch: send, random: () => 0 }).append('t', '1')
    expect(await textsOf('t')).toEqual(['1'])
  })

  test.each([{}, { idempotencyKey: 'k' }])(
    'tell a conflict from a repetition after a lost answer (%j)',
    async (key) => {
      const send = vi.fn<typeof fetch>(fetch)
      const own = client({ fetch: send, random: () => 0 })
      const append = (topic: string) => {
        send.mockImplementationOnce(async (...request) => {
          await (await fetch(...request)).text()
          throw new TypeError('The answer is lost')
        })
        return own.append(topic, '1', { expect: 'empty', ...key })
      }
      await own.append('used', '0')
      await expect(append('used')).rejects.toMatchObject({ code: 'GOETHE_CONFLICT' })
      expect(await append('new')).toMatchObject({ lastSequence: 1 })
    },
  )

  test('with keys are repeated without a producer, and tell that they were', async () => {
    const send = vi.fn<typeof fetch>(fetch)
    const own = client({ fetch: send, random: () => 0 })
    await own.topics()
    send.mockImplementationOnce(async (...request) => {
      await (await fetch(...request)).text()
      throw new TypeError('The answer is lost')
    })
    const receipt = await own.append('t', { payload: '1', key: 'a' })
    expect(receipt).toMatchObject({ count: 0, lastSequence: 1, repeated: true })
    expect(await textsOf('t')).toEqual(['1'])
  })

  test('say that their outcome is unknown if they may not be repeated', async () => {
    const own = client({ idempotent: false })
    await own.append('t', '0')
    proxy.cutAfter('down', 1)
    proxy.onAccept((left) => {
      left.down = 1
    })
    await expect(own.append('t', '1')).rejects.toMatchObject({ code: 'GOETHE_OUTCOME_UNKNOWN' })
    proxy.onAccept(undefined)
    expect(await textsOf('t')).toEqual(['0', '1'])
  })

  test('say that their outcome is unknown if no answer comes in time', async () => {
    const own = client({ deadlineMs: 300, clock: steadyClock() })
    await own.topics()
    proxy.freeze('down')
    await expect(own.append('t', '1')).rejects.toMatchObject({ code: 'GOETHE_DEADLINE' })
  })
})

test('a client drops the states that it erases', async () => {
  expect(await keptAfterErasures(client())).toEqual([3, 2, 1, 0])
})

test('calls that follow each other share a connection', async () => {
  const own = client()
  for (let number = 1; number <= 5; number++) {
    await own.append('t', `${number}`)
    await own.read('t').toArray()
    await own.describe('none').catch(() => undefined)
  }
  expect(proxy.accepted).toBeLessThan(4)
})

test.each([
  ["The body at entries.0 has an unknown field 'unschedule'", true],
  ['The body at entries.0.expect is invalid: The last event of the topic must be this', true],
  ['The body at entries.0.unless.in must be string,object', true],
  ['The query at topic must be string', true],
  ['There is no GET /v1/projections; /openapi.json lists all paths', true],
  ['A type has at most 255 bytes', false],
])('the refusal "%s" points to an earlier server: %s', async (message, isOfVersion) => {
  const refuse = async () =>
    Response.json({ code: 'GOETHE_INVALID_ARGUMENT', message }, { status: 400 })
  const hint = isOfVersion ? '. Upgrade the server if it is older than this client' : ''
  await expect(client({ fetch: refuse }).append('t', '1')).rejects.toMatchObject({
    message: message + hint,
  })
})

describe('a server that cannot be reached', () => {
  test('is reported at once, and an append to it as not done', async () => {
    const own = client({}, `http://127.0.0.1:${await freePort()}`)
    const unavailable = { code: 'GOETHE_UNAVAILABLE' }
    await expect(own.topics()).rejects.toMatchObject(unavailable)
    await expect(own.append('t', '1')).rejects.toMatchObject(unavailable)
    await expect(own.read('t', { follow: true }).toArray()).rejects.toMatchObject(unavailable)
    await expect(own.consumer('t', 'c').run(() => undefined)).rejects.toMatchObject(unavailable)
  })

  test('is replaced by the next one of the list', async () => {
    const own = client({}, `http://127.0.0.1:${await freePort()},${server.url}`)
    expect((await own.append('t', '1')).firstSequence).toBe(1)
    expect(await own.topics()).toEqual(['t'])
  })
})

describe('a read that follows', () => {
  test('goes on behind the last event when connections break and the server restarts', async () => {
    const own = client()
    const events = own.read('t', { follow: true, from: 'end' })[Symbol.asyncIterator]()
    const first = events.next()
    await own.append('t', '1')
    expect((await first).value.text()).toBe('1')
    for (let number = 2; number <= 9; number++) {
      const next = number % 2 === 0 ? events.next() : undefined
      if (number === 5) await restart()
      else proxy.cut()
      await log.append('t', `${number}`)
      expect((await (next ?? events.next())).value.text()).toBe(`${number}`)
    }
    await events.return?.()
  })

  test('has no deadline once it has begun', async () => {
    const clock = skippingClock()
    const own = client({ clock, deadlineMs: 10_000 })
    await log.append('t', '1')
    const events = own.read('t', { follow: true })[Symbol.asyncIterator]()
    await events.next()
    const next = events.next()
    clock.skip(20_000)
    proxy.cut()
    // Several attempts fail before one succeeds.
    let attempts = 0
    proxy.onAccept((left) => {
      if (++attempts < 3) left.down = 1
    })
    await log.append('t', '2')
    expect((await next).value.text()).toBe('2')
    await events.return?.()
  })

  test('that is left while it connects leaves no connection', async () => {
    const own = client()
    const events = own.read('t', { follow: true })[Symbol.asyncIterator]()
    const next = events.next()
    await events.return?.()
    expect((await next).done).toBe(true)
    await log.append('t', '1')
    await expect.poll(streams).toBe(0)
  })

  test('ends its connection with the loop', async () => {
    const own = client()
    await own.append('t', '1')
    for await (const event of own.read('t', { follow: true })) {
      expect(event.text()).toBe('1')
      expect(await streams()).toBe(1)
      break
    }
    await expect.poll(streams).toBe(0)
  })

  test('takes turns with others if there are few connections', async () => {
    const own = client({ liveRequestsMax: 1 })
    const topics = ['a', 'b', 'c']
    const readers = topics.map((topic) => own.read(topic, { follow: true, limit: 3 }).toArray())
    const seen: string[] = []
    const consumer = own.consumer('a', 'worker')
    const working = consumer.run((event) => {
      if (seen.push(event.text()) === 3) void consumer.close()
    })
    for (const text of ['1', '2', '3']) for (const topic of topics) await own.append(topic, text)
    for (const events of await Promise.all(readers)) {
      expect(events.map((event) => event.text())).toEqual(['1', '2', '3'])
    }
    await working
    expect(seen).toEqual(['1', '2', '3'])
  })
})

describe('a consumer', () => {
  test('goes on when connections break and the server restarts', async () => {
    const own = client()
    const consumer = own.consumer('t', 'worker')
    const seen = new Set<string>()
    const working = consumer.run(
      (event) => {
        seen.add(event.text())
        if (seen.size === 9) void consumer.close()
      },
      { onError: () => undefined },
    )
    for (let number = 1; number <= 9; number++) {
      await log.append('t', `${number}`)
      await expect.poll(() => seen.size).toBe(number)
      if (number === 5) await restart()
      else proxy.cut()
    }
    await working
    expect([...seen]).toEqual(['1', '2', '3', '4', '5', '6', '7', '8', '9'])
  })

  test('goes on when the connection breaks during its first long wait', async () => {
    let isCut = false
    const send: typeof fetch = async (url, init) => {
      if (isCut) return fetch(url, init)
      const waitMs = Number(new URL(url as string).searchParams.get('waitMs'))
      if (waitMs === 1000) return Response.json({ deliveries: [] })
      isCut = true
      await log.append('t', 'x')
      throw new TypeError('fetch failed')
    }
    const deliveries = client({ fetch: send }).consumer('t', 'worker')[Symbol.asyncIterator]()
    expect((await deliveries.next()).value.event.text()).toBe('x')
  })

  test('gives back what the program leaves, and its attempt does not count', async () => {
    const own = client()
    await log.append('t', ['1', '2', '3'])
    const slow = own.consumer('t', 'worker')[Symbol.asyncIterator]()
    await slow.next()
    expect((await slow.next()).value.event.text()).toBe('2')
    // The slow one has taken the third event ahead.
    const { value } = await own.consumer('t', 'worker')[Symbol.asyncIterator]().next()
    expect([value.event.text(), value.attempt]).toEqual(['3', 1])
  })
})

test('a request that only the leader takes goes to the URL that a follower names', async () => {
  const asked: string[] = []
  const send: typeof fetch = async (url, init) => {
    asked.push(new URL(url as string).hostname)
    if (asked.length > 1) return fetch(url, init)
    const details = { leaderUrl: server.url }
    const problem = { code: 'GOETHE_NOT_LEADER', message: 'Another member leads', details }
    return new Response(JSON.stringify(problem), { status: 421 })
  }
  await log.append('t', 'x')
  const own = client({ fetch: send }, 'http://follower.example')
  const { value } = await own.consumer('t', 'worker')[Symbol.asyncIterator]().next()
  expect(value.event.text()).toBe('x')
  expect(asked).toEqual(['follower.example', '127.0.0.1'])
})

test('a busy worker tells the next server of its keys if its own server hangs', async () => {
  const clock = manualClock()
  const told: string[] = []
  const send: typeof fetch = async (url, init) => {
    const { origin, pathname } = new URL(url as string)
    if (!pathname.endsWith('/busy')) return fetch(url, init)
    told.push(origin)
    return new Promise((_, reject) => init!.signal!.addEventListener('abort', reject))
  }
  const urls = [`http://127.0.0.1:${proxy.port}`, server.url]
  const own = client({ clock, fetch: send }, urls.join())
  await log.append('jobs', { payload: 'pay', tags: ['account:1'] })
  await own.consumer('jobs', 'bank', { orderBy: 'account' })[Symbol.asyncIterator]().next()
  for (let seconds = 0; seconds < 6; seconds++) {
    clock.advance(1000)
    await nextTurn()
  }
  // The late notice goes out again before the next regular one.
  expect(told).toEqual([urls[0], urls[1], urls[1]])
})

test('a token is sent with each request, and a new one when it changes', async () => {
  const send = vi.fn<typeof fetch>(fetch)
  let number = 0
  const own = client({ fetch: send, token: () => `token-${++number}` })
  await own.topics()
  await own.append('t', 'x')
  const tokens = send.mock.calls.map(([, init]) => new Headers(init!.headers).get('authorization'))
  expect(tokens).toEqual(['Bearer token-1', 'Bearer token-2'])
})

test('wrong URLs and options are refused', () => {
  const wrong: [url: unknown, options?: object][] = [
    [''],
    ['localhost:1338'],
    ['goethe://127.0.0.1:1337'],
    ['http://user@127.0.0.1'],
    ['http://127.0.0.1/?a=b'],
    [[]],
    [5],
    ['http://127.0.0.1', { tls: true }],
    ['http://127.0.0.1', { token: 'a b' }],
    ['http://127.0.0.1', { fetch: 5 }],
    ['http://127.0.0.1', { liveRequestsMax: 0 }],
  ]
  for (const [url, options] of wrong) {
    expect(() => connect(url as string, options as WebConnectOptions)).toThrow(
      expect.objectContaining({ name: 'ArgumentError' }) as Error,
    )
  }
})

test('a topic and a consumer may have the name of a step in a path', async () => {
  const own = client()
  await own.append('..', 'x')
  expect(await own.read('..').toArray()).toHaveLength(1)
  await own.cursor('..', '.').seek('end')
  expect(await own.cursors()).toMatchObject([{ topic: '..', consumer: '.', lag: 0 }])
  await own.deleteTopic('..')
  expect(await own.topics()).toEqual([])
})

test('a time in the future refuses no other append of its request', async () => {
  const web = client()
  const outcomes = await Promise.allSettled([
    web.append('orders', 'Faust'),
    web.append('orders', 'Egmont', { time: new Date(Date.now() + 86_400_000) }),
    web.append('letters', 'Werther'),
  ])
  expect(outcomes).toMatchObject([
    { status: 'fulfilled' },
    { reason: { code: 'GOETHE_TIME_IN_FUTURE' } },
    { status: 'fulfilled' },
  ])
  expect((await log.read('*').toArray()).map((event) => event.text())).toEqual(['Faust', 'Werther'])
})
