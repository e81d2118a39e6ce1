import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { once } from 'node:events'
import { request } from 'node:http'
import { EventLog, GoetheError } from '@goethe/core'
import { type ManualClock, manualClock } from '@goethe/core/testing'
import type { FastifyInstance } from 'fastify'
import { MemoryLevel } from 'memory-level'
import { beforeEach, describe, expect, test, vi } from 'vitest'
import { hasPostgres } from '../../postgres/tests-support/postgres-server.js'
import { useDatabase } from '../../postgres/tests-support/test-database.js'
import { mount } from '../tests-support/mounted.js'
import type { Caller } from './auth/application-callers.js'
import { createHandler } from './handler.js'
import { DatabaseWatch } from './postgres/database-watch.js'

let clock: ManualClock
let log: EventLog

beforeEach(async () => {
  clock = manualClock()
  log = await EventLog.open(new MemoryLevel(), { clock })
  await log.append('orders', 'Faust')
  return () => log.close()
})

const events = '/v1/topics/orders/events'
const ways = ['ask', 'fetch'] as const
const post = { method: 'POST', body: 'Egmont' }
const json = { 'content-type': 'application/json' }

/** Also returns each method and path that the handler has registered. */
async function mountWithRoutes(options: Parameters<typeof mount>[1]) {
  const routes: { method: string; path: string }[] = []
  const watch = (message: unknown): void => {
    ;(message as { fastify: FastifyInstance }).fastify.addHook('onRoute', ({ method, url }) => {
      const path = url.replaceAll(/:\w+|\*/g, 'orders')
      routes.push(...[method].flat().map((one) => ({ method: one, path })))
    })
  }
  subscribe('fastify.initialization', watch)
  const app = await mount(log, options).finally(() => unsubscribe('fastify.initialization', watch))
  const some = ['/', '/readyz', '/openapi.json', events, '/v1/stream/orders']
  expect(routes.map(({ path }) => path)).toEqual(expect.arrayContaining(some))
  return { routes, ...app }
}

describe('authorize', () => {
  test.each(ways)('guards every route, and every other path (%s)', async (way) => {
    await using app = await mountWithRoutes({ authorize: async () => false })
    const others = ['', 'in', '/ui', '/ui/', '/nothing', '/%zz', `${events}?ticket=x`]
    const texts = new Set<string>()
    for (const { method, path } of [
      ...app.routes,
      ...others.map((one) => ({ method: 'GET', path: one })),
    ]) {
      const answer = await app[way](path, { method, redirect: 'manual' })
      expect([method, path, answer.status]).toEqual([method, path, 403])
      if (method !== 'HEAD') texts.add(await answer.text())
    }
    expect([...texts]).toEqual([expect.stringContaining('does not admit')])
  })

  test('gives no rights with any other value or an error, and shows no detail', async () => {
    const authorize = vi.fn<() => any>()
    await using app = await mount(log, { authorize })
    const refusal = await (await app.ask('/v1/status')).text()
    const grants = [{ topics: 'orders', rights: ['read'] }]
    const values = [
      1,
      'true',
      {},
      [],
      { name: 'lotte' },
      { grants },
      // Callers without a real name would share their rate limit and their workers.
      ...['', null, 17, ['lotte']].map((name) => ({ name, grants })),
      ...[
        'admin',
        { topics: '', rights: ['read'] },
        { topics: 'orders', rights: [] },
        { topics: 'orders', rights: ['write'] },
        { topics: {}, rights: ['read'] },
        { topics: { prefix: undefined }, rights: ['read'] },
        { topics: { prefix: '', except: 'salaries' }, rights: ['read'] },
      ].map((grant) => ({ name: 'a', grants: [grant] })),
    ]
    const failing = [() => Promise.reject(new Error('secret')), () => JSON.parse('secret')]
    for (const verdict of [...values.map((value) => () => value), ...failing]) {
      authorize.mockImplementation(verdict)
      const answer = await app.ask('/v1/status')
      expect([answer.status, await answer.text()]).toEqual([403, refusal])
    }
  })

  test('gives only the rights that it names, and no tickets', async () => {
    await log.append('salaries', 'secret')
    const grants = [{ topics: 'orders', rights: ['read'] }] as const
    await using app = await mount(log, { authorize: () => ({ name: 'lotte', grants }) })
    expect(await (await app.ask('/v1/topics')).json()).toMatchObject({ topics: ['orders'] })
    expect((await app.ask(events, post)).status).toBe(403)
    const asked = { method: 'POST', headers: json, body: '{"topic":"orders"}' }
    expect(await (await app.ask('/v1/tickets', asked)).text()).toContain('takes no tickets')
  })

  test.each<[Caller['grants'][number]['topics'], string[] | undefined]>([
    ['inbox-*', undefined],
    ['*', undefined],
    ['inbox-lotte', ['inbox-lotte']],
    ['inbox-*-a', ['inbox-*-a']],
    [{ prefix: 'inbox-*' }, ['inbox-*-a']],
    [{ prefix: 'inbox-' }, ['inbox-*-a', 'inbox-lotte']],
    [{ prefix: '' }, ['inbox-*-a', 'inbox-lotte', 'orders']],
  ])('with the topics %j shows %j', async (topics, shown) => {
    for (const topic of ['inbox-*-a', 'inbox-lotte']) await log.append(topic, 'a letter')
    await using app = await mount(log, {
      authorize: () => ({ name: 'user', grants: [{ topics, rights: ['read'] }] }),
    })
    const answer = await app.ask('/v1/topics')
    const json = (await answer.json()) as { topics?: string[] }
    expect([answer.status, json.topics]).toEqual([shown ? 200 : 403, shown])
  })

  test('admits a stream for five minutes', async () => {
    await using app = await mount(log)
    const feed = await app.ask(`${events}?follow=true`)
    clock.advance(300_000)
    expect(await feed.text()).toContain('GOETHE_CANCELLED')
  })

  test('holds nothing for a caller that leaves meanwhile', async () => {
    const leaving = new AbortController()
    let left: Promise<unknown> | undefined
    await using app = await mount(log, {
      limits: { tailsPerTopic: 1 },
      async authorize({ socket }) {
        left ??= new Promise((resolve) => socket.once('close', resolve))
        leaving.abort()
        await left
        return true
      },
    })
    const live = `${events}?follow=true`
    await expect(app.ask(live, { signal: leaving.signal })).rejects.toThrow('abort')
    expect((await app.ask(live)).status).toBe(200)
  })
})

test.each([
  { origin: 'https://other.example' },
  { origin: 'null' },
  { 'sec-fetch-site': 'cross-site' },
  { 'sec-fetch-site': 'same-site' },
])('a request with %j reaches no route of the API', async (headers) => {
  await using app = await mountWithRoutes({})
  for (const { method, path } of app.routes) {
    const isPublic = ['GET', 'HEAD'].includes(method) && !/^\/(v1|metrics|cluster)/.test(path)
    if (isPublic) continue
    for (const way of ways) {
      const { status } = await app[way](path, {
        method,
        headers: headers as Record<string, string>,
      })
      expect([way, method, path, status]).toEqual([way, method, path, 403])
    }
  }
})

test("the application's own page may write behind a proxy that changes the host", async () => {
  await using app = await mount(log)
  const headers = { origin: 'https://shop.example', 'sec-fetch-site': 'same-origin' }
  expect((await app.ask(events, { headers, ...post })).status).toBe(200)
})

test('no payload is served as a page, a script or a style', async () => {
  await using app = await mount(log)
  const types = [
    'text/html',
    'text/javascript',
    'text/css',
    'image/svg+xml',
    'text/plain;a="b,text/html"',
  ]
  // A browser would take the last type of this invalid header.
  const invalid = { 'content-type': 'text/plain;a=b,text/html' }
  const refused = await app.ask('/v1/stream/list', {
    method: 'PUT',
    body: 'Egmont',
    headers: invalid,
  })
  expect(refused.status).toBe(415)
  const cloudEvent = { 'ce-specversion': '1.0', 'ce-source': '/a', 'ce-type': 'A' }
  for (const [index, type] of types.entries()) {
    const headers = { 'content-type': type }
    const stream = `/v1/stream/s${index}`
    await app.ask(stream, { method: 'PUT', body: 'Egmont', headers })
    await app.ask(events, {
      headers: { ...cloudEvent, 'ce-id': String(index), ...headers },
      ...post,
    })
    for (const path of [
      stream,
      `${stream}?offset=-1&live=long-poll`,
      '/v1/topics/orders/seek?at=end&binary=true',
    ]) {
      const answer = await app.ask(path)
      expect(await answer.text()).toBe('Egmont')
      expect(Object.fromEntries(answer.headers)).toMatchObject({
        'content-type': expect.stringMatching(/^(application\/octet-stream|text\/plain)$/),
        'content-security-policy': expect.stringContaining('sandbox'),
        'x-content-type-options': 'nosniff',
      })
    }
  }
})

test('the limits on bodies and streams hold', async () => {
  await using app = await mount(log, { limits: { messageBytesMax: '4 KiB', tailsPerTopic: 1 } })
  expect((await app.ask(events, { method: 'POST', body: 'x'.repeat(5000) })).status).toBe(413)
  const first = await app.ask(`${events}?follow=true`)
  expect([(await app.ask(`${events}?follow=true`)).status, first.status]).toEqual([429, 200])
})

test('close cuts off an unfinished request at its deadline', async () => {
  await using app = await mount(log, { shutdown: { deadlineMs: 50 } })
  const headers = { expect: '100-continue', 'content-length': 9 }
  const upload = request(app.url + events, { method: 'POST', headers })
  const failed = once(upload, 'error')
  await once(upload, 'continue')
  const closed = app.handler.close()
  clock.advance(50)
  await Promise.all([closed, failed])
  expect(await log.read('orders').toArray()).toHaveLength(1)
})

test.each(ways)('a closed handler closes the connection of each caller (%s)', async (way) => {
  const authorize = vi.fn<() => boolean>().mockReturnValueOnce(true)
  await using app = await mount(log, { authorize })
  await app.handler.close()
  for (const expected of [503, 403]) {
    const { status, headers } = await app[way](events)
    expect([status, headers.get('connection')]).toEqual([expected, 'close'])
  }
})

test('callers learn that the log has closed', async () => {
  await using app = await mount(log)
  const feed = await app.ask(`${events}?follow=true`)
  await log.close()
  await feed.text()
  for (const init of [{}, post])
    expect(await (await app.ask(events, init)).json()).toMatchObject({ code: 'GOETHE_CLOSED' })
  expect(await (await app.ask('/readyz')).json()).toMatchObject({ reasons: ['The log is closed'] })
  await expect(mount(log)).rejects.toMatchObject({ code: 'GOETHE_CLOSED' })
})

test('it looks for expired streams only in a log that has streams', async () => {
  const topics = vi.spyOn(log, 'topics')
  const looks = (): boolean => {
    topics.mockClear()
    clock.advance(10_000)
    return topics.mock.calls.length > 0
  }
  await using first = await mount(log)
  expect(looks()).toBe(false)
  await first.ask('/v1/stream/chat', { method: 'PUT', headers: { 'stream-ttl': '600' } })
  expect(looks()).toBe(true)
  await first.handler.close()
  expect([looks(), log.eventNames()]).toEqual([false, []])
  await using _second = await mount(log)
  expect(looks()).toBe(true)
})

test('callers do not get the details that concern only the process of the log', async () => {
  const details = { retryDelayMs: 5, service: 'bucket', hasAdvice: true, hasNoLog: true } as const
  await using app = await mount(log)
  vi.spyOn(log, 'topics').mockRejectedValue(new GoetheError('GOETHE_UNAVAILABLE', '', { details }))
  expect(await (await app.ask('/v1/topics')).json()).toHaveProperty('details', { retryDelayMs: 5 })
})

test.each([
  [{ authorize: undefined }, "needs the option 'authorize'"],
  [{ basePath: 'admin' }, "such as '/admin/log'"],
  [{ basepath: '/admin' }, "no setting 'basepath'"],
  [{ http: { allowedOrigins: ['*'] } }, "A handler has no setting 'http.allowedOrigins'"],
])('it refuses the options %j', async (options, text) => {
  await expect(createHandler(log, { authorize: () => true, ...options } as never)).rejects.toThrow(
    text,
  )
})

describe.skipIf(!hasPostgres)('on PostgreSQL', () => {
  const database = useDatabase()

  test('it asks the database only for requests, which get the current state', async () => {
    const stored = await database.open({ clock }, database.newPool({ max: 1 }))
    await using app = await mount(stored)
    using check = vi.spyOn(DatabaseWatch.prototype, 'check')
    clock.advance(60_000)
    expect(check).not.toHaveBeenCalled()
    const { lastId } = await stored.append('orders', 'Faust')
    expect(await (await app.ask('/v1/status')).json()).toMatchObject({
      lastId: String(lastId),
      appendedEvents: 1,
      postgres: { isReachable: true, schema: stored.schema },
    })
    expect((await app.ask('/v1/database')).status).toBe(200)
    clock.advance(60_000)
    expect(check).toHaveBeenCalledOnce()
    await stored.close()
    expect(await (await app.ask(events)).json()).toMatchObject({ code: 'GOETHE_CLOSED' })
    expect((await app.ask('/readyz')).status).toBe(503)
  })
})
