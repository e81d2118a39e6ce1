import { once } from 'node:events'
import { request } from 'node:http'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { type TestStore, onEachStore } from '../../../tests-support/each-store.js'
import { type TestServer, startTestServer } from '../../../tests-support/test-server.js'

interface Delivery {
  token: string
  attempt: number
  event: Record<string, unknown>
}

const mailer = '/v1/topics/mails/consumers/mailer/take'
const settled = { count: 1, expired: [] }

onEachStore((store) => {
  describe('a consumer over HTTP', () => {
    declareConsumerTests(store)
  })

  test('deliveries belong to the caller who took them', async () => {
    const { server, token, rootToken } = await store.startLimitedServer()
    await using _ = server
    const as = (secret: string) => ({ authorization: `Bearer ${secret}` })
    const path = '/v1/topics/orders-1/consumers/worker/take'
    const { json } = await server.send('POST', path, undefined, as(token))
    const tokens = (json['deliveries'] as Delivery[]).map((delivery) => delivery.token)
    const ack = async (secret: string) => {
      return (await server.send('POST', '/v1/deliveries/ack', { tokens }, as(secret))).json
    }
    expect(await ack(rootToken)).toEqual({ count: 0, expired: tokens })
    expect(await ack(token)).toEqual(settled)
  })
})

function declareConsumerTests(store: TestStore): void {
  let server: TestServer

  beforeEach(async () => {
    server = await store.startTestServer()
  })
  afterEach(() => server[Symbol.asyncDispose]())

  const take = async (path: string, body?: object): Promise<Delivery[]> => {
    const { status, json } = await server.send('POST', path, body)
    expect([status, json]).toMatchObject([200, { deliveries: expect.any(Array) as unknown }])
    return json['deliveries'] as Delivery[]
  }
  const tell = async (action: string, deliveries: Delivery[], more: object = {}) => {
    const body = { tokens: deliveries.map(({ token }) => token), ...more }
    return (await server.send('POST', `/v1/deliveries/${action}`, body)).json
  }
  const append = (...payloads: string[]) => server.server.log.append('mails', payloads)
  const payloadsOf = (deliveries: Delivery[]) => deliveries.map(({ event }) => event['payload'])
  /** Resolves when this many requests wait for events. */
  const waiters = (count: number) => {
    const line = new RegExp(`^goethe_streams{.*POST .*/take"} ${count}$`, 'm')
    return expect.poll(async () => (await server.get('/metrics')).text).toMatch(line)
  }
  const lag = () => server.server.log.cursor('mails', 'mailer').lag()

  test('gets events that nobody else gets, and acknowledges them', async () => {
    await append('a', 'b', 'c')
    const [first] = await take(mailer)
    expect(first).toMatchObject({
      attempt: 1,
      event: { topic: 'mails', sequence: 1, payload: 'a' },
    })
    const others = await take(`${mailer}?max=10`)
    expect(payloadsOf(others)).toEqual(['b', 'c'])
    expect(await tell('ack', [first!])).toEqual(settled)
    expect(await tell('ack', [first!, ...others, first!])).toEqual({ count: 3, expired: [] })
    expect(await lag()).toBe(0)
  })

  test('has not lost a delivery that it has settled', async () => {
    await append('a', 'b', 'c')
    const all = await take(`${mailer}?max=3`)
    await tell('ack', [all[0]!])
    await tell('nack', [all[1]!], { delayMs: 60_000 })
    await tell('postpone', [all[2]!], { delayMs: 60_000 })
    for (const action of ['release', 'extend', 'check', 'ack', 'nack'])
      expect([action, await tell(action, all)]).toEqual([action, { count: 3, expired: [] }])
    expect(await lag()).toBeGreaterThan(0)
  })

  test('limits each tenant, and refuses half of such a limit', async () => {
    const events = ['a', 'a', 'b'].map((payload) => ({ payload, tags: [`tenant:${payload}`] }))
    await server.server.log.append('mails', events)
    const limited = `${mailer}?limitEachBy=tenant&limitEachConcurrency=1`
    expect(payloadsOf([...(await take(limited)), ...(await take(limited))])).toEqual(['a', 'b'])
    for (const half of ['limitEachBy=tenant', 'limitEachConcurrency=1']) {
      const { status, json } = await server.send('POST', `${mailer}?${half}`)
      expect([status, json['message']]).toEqual([400, expect.stringContaining("'limitEach")])
    }
  })

  test('leaves the bytes in flight to appends while it waits', async () => {
    const waiting = server.send('POST', `${mailer}?orderBy=to&instance=one`, { busy: ['to:lotte'] })
    await waiters(1)
    const { text } = await server.get('/metrics')
    await append('a')
    await waiting
    expect(text).toMatch(/^goethe_in_flight_bytes 0$/m)
  })

  test('blocks no key with a notice that comes after it has left', async () => {
    const busy = '/v1/consumers/mailer/busy?topic=mails&orderBy=topic&instance=one'
    await server.send('POST', '/v1/deliveries/leave', { instance: 'one' })
    await server.send('POST', busy, { busy: ['mails'] })
    await append('a')
    expect(await server.server.log.cursors()).toEqual([])
    expect(payloadsOf(await take(`${mailer}?orderBy=topic`))).toEqual(['a'])
  })

  test('waits for events, and gets an empty answer if none come', async () => {
    const waiting = take(mailer)
    await append('late')
    expect(payloadsOf(await waiting)).toEqual(['late'])
    expect(await take(`${mailer}?waitMs=1000`)).toEqual([])
  })

  test('gets an event again that it could not handle, until that is a dead letter', async () => {
    await append('bad')
    const path = `${mailer}?maxAttempts=2&deadLetter=mails-failed`
    const first = await take(path)
    expect(await tell('nack', first)).toEqual(settled)
    const second = await take(path)
    expect(second).toMatchObject([{ attempt: 2, event: { payload: 'bad' } }])
    expect(await tell('nack', second, { error: 'no such address' })).toEqual(settled)
    const [dead] = await server.server.log.read('mails-failed').toArray()
    expect(dead!.metadata).toMatchObject({ deadLetter: { attempts: 2, error: 'no such address' } })
    expect(await lag()).toBe(0)
  })

  test('reads several topics, selects events and keeps their order', async () => {
    const { log } = server.server
    const of = (payload: string, tag: string) => ({ type: 'Paid', tags: [tag], payload })
    await log.append('order-1', [of('a', 'customer:4'), 'plain'])
    await log.append('order-2', [of('b', 'customer:4'), of('c', 'customer:5')])
    await log.append('other', of('d', 'customer:6'))
    const path = '/v1/consumers/billing/take?prefix=order-&type=Paid&orderBy=customer&max=10'
    const first = await take(path)
    expect(payloadsOf(first)).toEqual(['a', 'c'])
    await tell('ack', first)
    expect(await take(path)).toMatchObject([{ event: { topic: 'order-2', payload: 'b' } }])
    expect(payloadsOf(await take('/v1/consumers/all/take?tag=customer:6'))).toEqual(['d'])
  })

  test('that goes away with an event loses it after the timeout', async () => {
    await append('a')
    const lost = await take(`${mailer}?ackTimeoutMs=50`)
    const again = await take(mailer)
    expect(again).toMatchObject([{ attempt: 2, event: { payload: 'a' } }])
    for (const action of ['ack', 'nack', 'extend']) {
      expect(await tell(action, lost)).toEqual({ count: 0, expired: [lost[0]!.token] })
    }
    expect(await tell('ack', [...lost, ...again])).toEqual({ count: 1, expired: [lost[0]!.token] })
  })

  test('that goes away while it waits takes no event with it', async () => {
    const leaving = new AbortController()
    const { signal } = leaving
    const left = fetch(server.url + mailer, { method: 'POST', signal })
    await waiters(1)
    const other = take(`${mailer}?payload=json`)
    await waiters(2)
    leaving.abort()
    await expect(left).rejects.toMatchObject({ name: 'AbortError' })
    await waiters(1)
    await append('a')
    const [delivery] = await other
    expect(delivery).toMatchObject({ attempt: 1, event: { payload: 'a' } })
  })

  describe('with an instance of its own', () => {
    const own = `${mailer}?instance=mine&maxInFlight=3&max=3`

    test('holds no more than it may, and gives back what it has not begun', async () => {
      await append('a', 'b', 'c', 'd')
      const [a, b, c] = await take(own)
      const other = take(mailer)
      expect(payloadsOf(await other)).toEqual(['d'])
      const next = take(mailer)
      expect(await tell('release', [b!])).toEqual(settled)
      expect(await next).toMatchObject([{ attempt: 1, event: { payload: 'b' } }])
      expect(await tell('ack', [a!, b!, c!])).toEqual({ count: 2, expired: [b!.token] })
    })

    test('gets again what was lost on the way', async () => {
      await append('a', 'b', 'c')
      const [a] = await take(`${own.replace('max=3', 'max=1')}&received=`)
      const lost = await take(`${own}&received=${a!.token}`)
      expect(payloadsOf(lost)).toEqual(['b', 'c'])
      const [b] = await take(`${own}&received=${a!.token}`)
      expect(b).toMatchObject({ attempt: 1, event: { payload: 'b' } })
      const [c] = await take(`${own}&received=${b!.token}`)
      expect(c).toMatchObject({ attempt: 1, event: { payload: 'c' } })
      expect(await tell('ack', [a!, b!, c!])).toEqual({ count: 3, expired: [] })
    })

    test('cancels a lost answer once, without an attempt', async () => {
      await append('a')
      const query = 'topic=mails&instance=mine&received='
      const cancel = () => server.send('POST', `/v1/consumers/mailer/cancel?${query}&number=1`)
      const lost = await take(`/v1/consumers/mailer/take?${query}`)
      expect((await cancel()).status).toBe(200)
      expect(await tell('extend', lost)).toMatchObject({ count: 0 })
      const again = await take(`/v1/consumers/mailer/take?${query}`)
      expect(again).toMatchObject([{ attempt: 1 }])
      await cancel()
      expect(await tell('ack', again)).toEqual(settled)
    })

    test('ignores a cancellation that a take has overtaken', async () => {
      await append('a')
      const query = 'topic=mails&instance=mine&received='
      const taken = await take(`/v1/consumers/mailer/take?${query}&number=2`)
      await server.send('POST', `/v1/consumers/mailer/cancel?${query}&number=1`)
      expect(await tell('ack', taken)).toEqual(settled)
    })

    test('may prefetch after a cancellation has overtaken its first take', async () => {
      await append('a')
      const query = 'topic=mails&instance=mine&received=&maxAttempts=5'
      await server.send('POST', `/v1/consumers/mailer/cancel?${query}&number=1`)
      const path = `/v1/consumers/mailer/take?${query}&number=2`
      const { json } = await server.send('POST', path, { prefetches: true })
      expect(json).toMatchObject({ deliveries: [{ attempt: 1 }], mayPrefetch: true })
    })

    test.each([
      [undefined, '', 1],
      [{ prefetches: true }, '', 1],
      [{ startsAll: true }, '', 3],
      [{ startsAll: true, prefetches: true }, '', 3],
      [undefined, '&limitName=mail&limitConcurrency=5', 3],
      [{ prefetches: true }, '&limitName=mail&limitConcurrency=5', 1],
      [{ startsAll: true, prefetches: true }, '&limitName=mail&limitConcurrency=5', 3],
    ])('that takes three events with %j%s has begun %i', async (body, more, count) => {
      await append('a', 'b', 'c')
      expect(await take(own + more, body)).toHaveLength(3)
      const { running } = await server.server.log.describeConsumer('mails', 'mailer')
      expect(running).toHaveLength(count)
    })

    test('gives everything back when it leaves', async () => {
      await append('a', 'b', 'c')
      const [, b] = await take(own)
      const left = await server.send('POST', '/v1/deliveries/leave', {
        instance: 'mine',
        begun: [b!.token],
      })
      expect(left.json).toEqual({ left: 'mine' })
      const others = await take(`${mailer}?max=3`)
      expect(others.map(({ attempt }) => attempt)).toEqual([2, 2, 1])
    })

    test('learns that somebody else has taken over the cursor', async () => {
      await append('a')
      const [a] = await take(own)
      await server.server.log.cursor('mails', 'mailer').read().toArray()
      const answer = await server.send('POST', '/v1/deliveries/ack', { tokens: [a!.token] })
      expect(answer).toMatchObject({ status: 409, json: { code: 'GOETHE_FENCED' } })
    })
  })

  test('may name 10,000 busy keys of the largest size', async () => {
    const busy = Array.from({ length: 10_000 }, (_, at) => `account:${at}`.padEnd(255, 'x'))
    const events = [busy.at(-1)!, 'account:free'].map((tag) => ({ payload: tag, tags: [tag] }))
    await server.server.log.append('mails', events)
    const query = 'topic=mails&instance=mine&orderBy=account&max=2'
    const told = await server.send('POST', `/v1/consumers/bank/busy?${query}`, { busy })
    expect(told.status).toBe(200)
    const { json } = await server.send('POST', `/v1/consumers/bank/take?${query}`, { busy })
    // PostgreSQL ignores busy keys, because its leases outlast each server and keep the order.
    const expected = store.isPostgres ? [busy.at(-1), 'account:free'] : ['account:free']
    expect(payloadsOf(json['deliveries'] as Delivery[])).toEqual(expected)
  })

  test('selects events of several kinds', async () => {
    const { log } = server.server
    await log.append('mails', [{ type: 'A', payload: '1' }, '2', { tags: ['b:1'], payload: '3' }])
    const match = encodeURIComponent('[{"types":["A"]},{"tags":["b:1"]}]')
    expect(payloadsOf(await take(`${mailer}?max=9&match=${match}`))).toEqual(['1', '3'])
    const page = await server.get(`/v1/topics/mails/events?match=${match}`)
    expect((page.json['events'] as unknown[]).length).toBe(2)
    for (const wrong of ['x', '5', '[]', '{"types":[]}', '{}&type=A']) {
      const { status, json } = await server.get(`/v1/events?match=${wrong}`)
      expect([status, json['code']]).toEqual([400, 'GOETHE_INVALID_ARGUMENT'])
    }
  })

  test('learns what is wrong with its requests', async () => {
    const wrong: [string, object | undefined, string][] = [
      ['/v1/topics/*/consumers/x/take', undefined, "cannot have the name '*'"],
      [`${mailer}?max=0`, undefined, 'max'],
      [mailer, { busy: 5 }, "'busy' must be a list"],
      [`${mailer}?instance=mine`, { running: [5] }, "'running' must be a list"],
      [`${mailer}?deadLetter=a:b`, undefined, "cannot contain ':'"],
      [`${mailer}?from=cursor:x`, undefined, "'from' cannot be another cursor"],
      ['/v1/deliveries/ack', { tokens: ['x'] }, "'x' is not the token of a delivery"],
      ['/v1/deliveries/ack', { tokens: [] }, 'tokens'],
      ['/v1/deliveries/ack', {}, 'tokens'],
    ]
    for (const [path, body, message] of wrong) {
      const { status, json } = await server.send('POST', path, body)
      expect([status, json['message']]).toEqual([400, expect.stringContaining(message)])
    }
    const unknown = `${crypto.randomUUID()}.1`
    const { json } = await server.send('POST', '/v1/deliveries/ack', { tokens: [unknown] })
    expect(json).toEqual({ count: 0, expired: [unknown] })
    const [known] = await (append('a'), take(mailer))
    const never = known!.token.replace(/1$/, '99')
    const answer = await server.send('POST', '/v1/deliveries/ack', { tokens: [never] })
    expect(answer.json).toEqual({ count: 0, expired: [never] })
  })

  test('continues on the next server when one stops', async () => {
    await append('a')
    const held = await take(mailer)
    const waiting = server.send('POST', `${mailer}?max=2`)
    await waiters(1)
    await server.server.stop({ deadlineMs: 5000 })
    expect(await waiting).toMatchObject({ status: 503, json: { code: 'GOETHE_UNAVAILABLE' } })
    const before = server
    server = await store.startNextServer(before)
    try {
      // PostgreSQL keeps the deliveries, and a directory hands their events out again.
      const isKept = store.isPostgres
      expect(await tell('ack', held)).toEqual(
        isKept ? settled : { count: 0, expired: [held[0]!.token] },
      )
      const again = isKept ? held : await take(mailer)
      expect(again).toMatchObject([{ attempt: isKept ? 1 : 2, event: { payload: 'a' } }])
      expect(await tell('ack', again)).toEqual(settled)
    } finally {
      await server[Symbol.asyncDispose]()
      server = before
    }
  })
}

test('a stopping server ends its instances before it waits for requests, because no ack can come', async () => {
  await using served = await startTestServer()
  const { log, addresses } = served.server
  await log.append('mails', 'a')
  await served.send('POST', `${mailer}?maxAttempts=2&deadLetter=failed&ackTimeoutMs=3600000`)
  const headers = { 'content-length': 2, expect: '100-continue' }
  const upload = request(`http://127.0.0.1:${addresses.http.port}/v1/topics/a/events`, {
    method: 'POST',
    headers,
  })
  await once(
    upload.on('error', () => undefined),
    'continue',
  )
  const stopped = served.server.stop({ deadlineMs: 3_600_000 })
  try {
    await expect.poll(() => log.describeConsumer('mails', 'mailer')).toMatchObject({ instances: 0 })
    expect(await log.topics()).toEqual(['mails'])
  } finally {
    upload.destroy()
    await stopped
  }
})
