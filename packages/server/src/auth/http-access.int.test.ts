import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import type { FastifyInstance } from 'fastify'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { onEachStore } from '../../tests-support/each-store.js'
import { TestEventSource } from '../../tests-support/event-source.js'
import {
  type LimitedServer,
  tokenWithNothing,
  tokenWithOnly,
  tokenWithout,
} from '../../tests-support/limited-server.js'
import type { Answer } from '../../tests-support/test-server.js'
import type { Right } from '../identity.js'

let limited: LimitedServer
/** The routes that the server has registered, also those that /openapi.json leaves out. */
const registered: string[] = []

function noteRoutes(message: unknown): void {
  const { fastify } = message as { fastify: FastifyInstance }
  fastify.addHook('onRoute', ({ method, url }) => {
    const path = url.replaceAll(/:(\w+)/g, '{$1}').replace('/stream/*', '/stream/{stream}')
    for (const verb of [method].flat()) registered.push(`${verb} ${path}`)
  })
}

type Question = [method: string, path: string, body?: unknown, headers?: Record<string, string>]

const sse = { accept: 'text/event-stream' }
const ndjson = { accept: 'application/x-ndjson' }
const events = [{ payload: 'x' }]

/** This route has a status for each of its appends. */
const series = 'POST /v1/append-each'

const needs = (right: Right, about: (topic: string) => Question[]) => ({ right, about })

/** The routes that concern a topic, with their right. The first request needs no other. */
const routes: Record<string, ReturnType<typeof needs>> = {
  'GET /v1/topics/{topic}/events': needs('read', (topic) => [
    ['GET', `/v1/topics/${topic}/events`],
    ['GET', `/v1/topics/${topic}/events`, undefined, sse],
    ['GET', `/v1/topics/${topic}/events`, undefined, ndjson],
    ['GET', `/v1/topics/${topic}/events?follow=true`],
    ['GET', `/v1/topics/${topic}/events?from=end&follow=true`],
  ]),
  'POST /v1/topics/{topic}/events': needs('append', (topic) => [
    ['POST', `/v1/topics/${topic}/events`, 'x'],
  ]),
  'GET /v1/events': needs('read', (topic) => [
    ['GET', `/v1/events?topic=${topic}`],
    ['GET', `/v1/events?topic=orders-1&topic=${topic}`],
    ['GET', `/v1/events?topic=${topic}`, undefined, sse],
  ]),
  'GET /v1/seek': needs('read', (topic) => [
    ['GET', `/v1/seek?at=start&topic=${topic}`],
    ['GET', `/v1/seek?at=start&topic=orders-1&topic=${topic}`],
  ]),
  'POST /v1/tickets': needs('read', (topic) => [['POST', '/v1/tickets', { topic }]]),
  'GET /v1/topics/{topic}/seek': needs('read', (topic) => [
    ['GET', `/v1/topics/${topic}/seek?at=start`],
  ]),
  'POST /v1/append-all': needs('append', (topic) => [
    [
      'POST',
      '/v1/append-all',
      {
        entries: [
          { topic: 'orders-1', events },
          { topic, events },
        ],
      },
    ],
  ]),
  'POST /v1/topics/{topic}/run-scheduled': needs('append', (topic) => [
    ['POST', `/v1/topics/${topic}/run-scheduled`, { position: `${'0'.repeat(30)}:${topic}:k` }],
  ]),
  'GET /v1/scheduled': needs('read', (topic) => [['GET', `/v1/scheduled?topic=${topic}`]]),
  'PUT /v1/topics/{topic}/scheduled/{key}': needs('append', (topic) => [
    ['PUT', `/v1/topics/${topic}/scheduled/k`, { event: events[0], at: '2400-01-01' }],
  ]),
  'DELETE /v1/topics/{topic}/scheduled/{key}': needs('append', (topic) => [
    ['DELETE', `/v1/topics/${topic}/scheduled/k`],
  ]),
  'GET /v1/topics/{topic}': needs('read', (topic) => [['GET', `/v1/topics/${topic}`]]),
  'DELETE /v1/topics/{topic}': needs('admin', (topic) => [['DELETE', `/v1/topics/${topic}`]]),
  'GET /v1/topics/{topic}/histogram': needs('read', (topic) => [
    ['GET', `/v1/topics/${topic}/histogram`],
  ]),
  'GET /v1/histogram': needs('read', (topic) => [['GET', `/v1/histogram?topic=${topic}`]]),
  'PUT /v1/topics/{topic}/retention': needs('admin', (topic) => [
    ['PUT', `/v1/topics/${topic}/retention`, { count: 1 }],
  ]),
  'DELETE /v1/topics/{topic}/retention': needs('admin', (topic) => [
    ['DELETE', `/v1/topics/${topic}/retention`],
  ]),
  'GET /v1/topics/{topic}/removal-preview': needs('read', (topic) => [
    ['GET', `/v1/topics/${topic}/removal-preview?before=seq:1`],
  ]),
  'POST /v1/topics/{topic}/trim': needs('admin', (topic) => [
    ['POST', `/v1/topics/${topic}/trim`, { before: 'seq:1' }],
  ]),
  'POST /v1/topics/{topic}/delete': needs('admin', (topic) => [
    ['POST', `/v1/topics/${topic}/delete`, { lastId: '1' }],
  ]),
  'POST /v1/redact': needs('admin', (topic) => [
    ['POST', '/v1/redact', { topics: topic, match: { tags: ['person:1'] }, reason: 'x' }],
  ]),
  'POST /v1/topics/{topic}/settle': needs('admin', (topic) => [
    ['POST', `/v1/topics/${topic}/settle`, { id: '1', action: 'retry' }],
  ]),
  'POST /v1/topics/{topic}/discard': needs('admin', (topic) => [
    ['POST', `/v1/topics/${topic}/discard`, { ids: ['1'] }],
  ]),
  'POST /v1/topics/{topic}/replay': needs('admin', (topic) => [
    ['POST', `/v1/topics/${topic}/replay`, {}],
  ]),
  'POST /v1/topics/{topic}/consumers/{consumer}/take': needs('consume', (topic) => [
    ['POST', `/v1/topics/${topic}/consumers/reader/take`],
    ['POST', `/v1/topics/orders-1/consumers/reader/take?maxAttempts=1&deadLetter=${topic}`],
  ]),
  'POST /v1/consumers/{consumer}/take': needs('consume', (topic) => [
    ['POST', `/v1/consumers/reader/take?topic=${topic}`],
  ]),
  'POST /v1/consumers/{consumer}/cancel': needs('consume', (topic) => [
    ['POST', `/v1/consumers/worker/cancel?topic=${topic}&instance=one&received=&number=1`],
  ]),
  'POST /v1/consumers/{consumer}/busy': needs('consume', (topic) => [
    ['POST', `/v1/consumers/worker/busy?topic=${topic}&instance=one&orderBy=topic`, { busy: [] }],
  ]),
  'POST /v1/consumers/{consumer}/idle': needs('consume', (topic) => [
    ['POST', `/v1/consumers/waiter/idle?topic=${topic}&from=end`],
  ]),
  'POST /v1/projections/report': needs('consume', (topic) => [
    ['POST', '/v1/projections/report', { topics: topic, name: 'list' }],
  ]),
  'POST /v1/topics/{topic}/cursors/{consumer}/pause': needs('consume', (topic) => [
    ['POST', `/v1/topics/${topic}/cursors/reader/pause`],
  ]),
  'POST /v1/topics/{topic}/cursors/{consumer}/retry': needs('consume', (topic) => [
    ['POST', `/v1/topics/${topic}/cursors/reader/retry`, {}],
  ]),
  'POST /v1/topics/{topic}/cursors/{consumer}/resume': needs('consume', (topic) => [
    ['POST', `/v1/topics/${topic}/cursors/reader/resume`],
  ]),
  'POST /v1/topics/{topic}/cursors/{consumer}/hold': needs('consume', (topic) => [
    ['POST', `/v1/topics/${topic}/cursors/reader/hold`, { hold: false }],
  ]),
  'GET /v1/topics/{topic}/cursors/{consumer}/work': needs('consume', (topic) => [
    ['GET', `/v1/topics/${topic}/cursors/reader/work`],
  ]),
  'GET /v1/cursors': needs('consume', (topic) => [['GET', `/v1/cursors?topic=${topic}`]]),
  'GET /v1/topics/{topic}/cursors/{consumer}': needs('consume', (topic) => [
    ['GET', `/v1/topics/${topic}/cursors/reader`],
  ]),
  'DELETE /v1/topics/{topic}/cursors/{consumer}': needs('consume', (topic) => [
    ['DELETE', `/v1/topics/${topic}/cursors/reader`],
  ]),
  'GET /v1/topics/{topic}/cursors/{consumer}/lag': needs('consume', (topic) => [
    ['GET', `/v1/topics/${topic}/cursors/reader/lag`],
  ]),
  'GET /v1/topics/{topic}/cursors/{consumer}/missed': needs('consume', (topic) => [
    ['GET', `/v1/topics/${topic}/cursors/reader/missed`],
  ]),
  'POST /v1/topics/{topic}/cursors/{consumer}/begin': needs('consume', (topic) => [
    ['POST', `/v1/topics/${topic}/cursors/reader/begin`, {}],
  ]),
  'POST /v1/topics/{topic}/cursors/{consumer}/commit': needs('consume', (topic) => [
    ['POST', `/v1/topics/${topic}/cursors/reader/commit`, { id: '1', sequence: 1 }],
  ]),
  'POST /v1/topics/{topic}/cursors/{consumer}/seek': needs('consume', (topic) => [
    ['POST', `/v1/topics/${topic}/cursors/reader/seek`, { to: 'start' }],
  ]),
  'GET /v1/stream/{stream}': needs('read', (topic) => [
    ['GET', `/v1/stream/${topic}`],
    ['GET', `/v1/stream/${topic}?offset=-1&live=sse`],
  ]),
  'HEAD /v1/stream/{stream}': needs('read', (topic) => [['HEAD', `/v1/stream/${topic}`]]),
  'PUT /v1/stream/{stream}': needs('append', (topic) => [
    ['PUT', `/v1/stream/${topic}`, 'x'],
    [
      'PUT',
      '/v1/stream/orders-3',
      undefined,
      { 'stream-forked-from': `/v1/stream/${topic}`, 'stream-fork-offset': '-1' },
    ],
  ]),
  'POST /v1/stream/{stream}': needs('append', (topic) => [['POST', `/v1/stream/${topic}`, 'x']]),
  'DELETE /v1/stream/{stream}': needs('admin', (topic) => [['DELETE', `/v1/stream/${topic}`]]),
}

/**
 * These are never refused: the list is shortened, the status names no topic, and the deliveries of
 * others are unknown to the caller.
 */
const open = [
  'GET /v1/projections',
  'GET /metrics',
  'GET /cluster',
  'GET /v1/topics',
  'GET /v1/status',
  'GET /v1/erasure',
  'GET /v1/history',
  'GET /v1/caller',
  'POST /v1/deliveries/ack',
  'POST /v1/deliveries/nack',
  'POST /v1/deliveries/extend',
  'POST /v1/deliveries/postpone',
  'POST /v1/deliveries/check',
  'POST /v1/deliveries/release',
  'POST /v1/deliveries/leave',
]

/** These concern no topic, and need the right `admin` for all topics. */
const ofCluster = ['POST /v1/cluster/handover', 'GET /v1/database']

/** These need no token, and show nothing of the log. */
const anonymous = [
  'GET /',
  'GET /console/page.js',
  'GET /console/workflows.js',
  'GET /console/page.css',
  'GET /console/icon.svg',
  'GET /livez',
  'GET /readyz',
  'GET /openapi.json',
  'OPTIONS /v1/*',
]

const questionOf = (route: string) => route.split(' ') as Question

function ask([method, path, body, headers]: Question, token?: string): Promise<Answer> {
  const { send } = limited.server
  return send(method, path, body, {
    ...headers,
    ...(token !== undefined && { authorization: `Bearer ${token}` }),
  })
}

onEachStore(({ isPostgres, startLimitedServer }) => {
  // A server on PostgreSQL refuses Durable Streams for every caller.
  const served = Object.entries(routes).filter(
    ([route]) => !isPostgres || !route.includes('/stream/'),
  )

  beforeAll(async () => {
    registered.length = 0
    subscribe('fastify.initialization', noteRoutes)
    // Some tests fail to authenticate on every route.
    limited = await startLimitedServer({
      flags: { 'limits-failed-attempts-per-minute': 0, httpAllowedOrigins: '*' },
    })
    unsubscribe('fastify.initialization', noteRoutes)
  })
  afterAll(() => limited.server[Symbol.asyncDispose]())

  describe('a token for orders-* over HTTP', () => {
    test('is tested on every route', () => {
      const tried = [...Object.keys(routes), ...open, ...ofCluster, ...anonymous, series]
      const heads = tried.map((route) => route.replace(/^GET/, 'HEAD'))
      expect([...new Set([...tried, ...heads])].sort()).toEqual(registered.toSorted())
    })

    test('gets the same status for HEAD as for GET, and so does a stranger', async () => {
      const questions = Object.values(routes).flatMap(({ about }) => about('secret'))
      questions.push(...[...open, ...ofCluster, ...anonymous].map(questionOf))
      for (const [method, ...rest] of questions) {
        if (method !== 'GET') continue
        for (const token of [limited.token, undefined]) {
          const { status } = await ask(['GET', ...rest], token)
          expect([rest, (await ask(['HEAD', ...rest], token)).status]).toEqual([rest, status])
        }
      }
    })

    test('gets its own refusal for each append of a series', async () => {
      const entries = [
        { topic: 'secret', events },
        { topic: 'orders-1', events, keepRecords: true },
      ]
      const body = { appends: entries.map((entry) => ({ entries: [entry] })) }
      const refusal = { error: { status: 403, code: 'GOETHE_FORBIDDEN' } }
      expect((await ask(['POST', '/v1/append-each', body], limited.token)).json).toMatchObject({
        results: [refusal, refusal],
      })
      expect((await ask(['POST', '/v1/append-each', body], undefined)).status).toBe(401)
    })

    test('cannot hand over the leadership of a cluster', async () => {
      const { status } = await ask(['POST', '/v1/cluster/handover'], limited.token)
      expect(status).toBe(403)
    })

    test.each(served)(
      '%s refuses other topics, in the same words whether they exist or not',
      async (_route, { about }) => {
        for (const topic of ['secret', 'orders', 'nowhere']) {
          for (const question of about(topic)) {
            const { status, json } = await ask(question, limited.token)
            expect(status).toBe(403)
            if (question[0] === 'HEAD') continue
            expect([question, status, json]).toEqual([
              question,
              403,
              {
                title: 'Forbidden',
                status: 403,
                code: 'GOETHE_FORBIDDEN',
                message: expect.stringMatching(
                  new RegExp(
                    `^Missing permission '(read|append|consume|admin)' on '${topic}'; ask the operator for it$`,
                  ),
                ) as string,
                details: {},
              },
            ])
          }
        }
      },
    )

    test.each([
      ['/v1/events', '*'],
      ['/v1/events?prefix=', '*'],
      ['/v1/events?prefix=orders', 'orders*'],
      ['/v1/events?prefix=s&follow=true', 's*'],
      ['/v1/seek?at=end', '*'],
      ['/v1/histogram', '*'],
      ['/v1/histogram?prefix=orders', 'orders*'],
    ])('GET %s is refused', async (path, topics) => {
      const { status, json } = await ask(['GET', path], limited.token)
      expect(status).toBe(403)
      expect(json['message']).toBe(
        `Missing permission 'read' on '${topics}'; ask the operator for it`,
      )
    })

    test('names in other encodings are the same names', async () => {
      for (const path of [
        '/v1/topics/%73ecret/events',
        '/v1/topics/orders-1%2F..%2F..%2Fsecret/../../secret/events',
        '/v1/topics/orders-1/../secret/events',
      ]) {
        const { status, text } = await ask(['GET', path], limited.token)
        expect(status).not.toBe(200)
        expect(text).not.toContain('in secret')
      }
    })

    test('lists only its own topics and cursors, page by page', async () => {
      const first = await ask(['GET', '/v1/topics?limit=1'], limited.token)
      expect(first.json).toEqual({ topics: ['orders-1'], next: 'orders-1' })
      const second = await ask(['GET', '/v1/topics?limit=1&after=orders-1'], limited.token)
      expect(second.json).toEqual({ topics: ['orders-2'], next: 'orders-2' })
      const third = await ask(['GET', '/v1/topics?limit=1&after=orders-2'], limited.token)
      expect(third.json).toEqual({ topics: [] })
      const { json } = await ask(['GET', '/v1/cursors'], limited.token)
      expect((json['cursors'] as { topic: string }[]).map(({ topic }) => topic)).toEqual([
        'orders-1',
        'orders-2',
      ])
    })

    test('follows its own topics by server-sent events, and gets nothing of others', async () => {
      await using source = await TestEventSource.open(
        `${limited.server.url}/v1/events?prefix=orders-`,
        { authorization: `Bearer ${limited.token}` },
      )
      const { log } = limited.server.server
      await log.append('secret', Buffer.from('unheard'))
      await log.append('orders', Buffer.from('unheard'))
      await log.append('orders-1', Buffer.from('heard'))
      const heard: string[] = []
      while (!heard.includes('heard')) {
        const event = await source.next()
        if (event!.data !== '') heard.push((JSON.parse(event!.data) as { payload: string }).payload)
      }
      expect(heard).toEqual(['in orders-1', 'in orders-2', 'heard'])
    })
  })

  describe('without a valid token', () => {
    test.each([
      ['none', undefined],
      ['a wrong one', 'goethe_wrong'],
    ])('%s: every route is refused', async (_title, token) => {
      const questions = Object.values(routes).flatMap(({ about }) => about('secret'))
      questions.push(...[...open, ...ofCluster].map(questionOf))
      for (const question of questions) {
        const { status, headers, json } = await ask(question, token)
        const code = question[0] === 'HEAD' ? undefined : 'GOETHE_UNAUTHENTICATED'
        expect([question, status, json['code']]).toEqual([question, 401, code])
        expect(headers.get('www-authenticate')).toBe('Bearer')
      }
    })

    test('health checks are answered', async () => {
      for (const path of ['/livez', '/readyz']) {
        expect((await limited.server.get(path)).status).toBe(200)
      }
    })

    test('metrics are refused, unless they are public', async () => {
      expect((await limited.server.get('/metrics')).json['code']).toBe('GOETHE_UNAUTHENTICATED')
      await using server = (await startLimitedServer({ flags: { httpPublicMetrics: true } })).server
      expect((await server.get('/metrics')).status).toBe(200)
    })
  })

  describe('every identified caller', () => {
    test('gets the metrics, which name no topic', async () => {
      const { status, text } = await ask(['GET', '/metrics'], limited.token)
      expect(status).toBe(200)
      expect(text).toContain('\ngoethe_log_writable 1')
      expect(text).not.toContain('secret')
    })
  })

  describe('the rights of routes', () => {
    // These tests change the log, so they have their own.
    let own: LimitedServer
    beforeAll(async () => {
      own = await startLimitedServer()
      await own.server.server.log.append('.stream/orders-9', {
        data: { contentType: 'text/plain' },
      })
      return () => own.server[Symbol.asyncDispose]()
    })
    const isAllowed = async ([method, path, body]: Question, token: string): Promise<boolean> => {
      const { status } = await own.server.send(method, path, body, {
        authorization: `Bearer ${token}`,
      })
      expect([401, 500]).not.toContain(status)
      return status !== 403
    }

    test.each(served)('%s needs its right and no other', async (route, { right, about }) => {
      const topic = `orders-of-${Object.keys(routes).indexOf(route)}`
      await own.server.server.log.append(topic, 'x')
      const [question] = about(topic) as [Question]
      // Administrators see cursors too, because these can keep events from being trimmed.
      const isForAdmins =
        route.endsWith('/work') ||
        route.endsWith('/hold') ||
        route === 'GET /v1/cursors' ||
        route === 'POST /v1/projections/report'
      expect(await isAllowed(question, tokenWithout(right))).toBe(isForAdmins)
      expect(await isAllowed(question, tokenWithNothing)).toBe(false)
      // A preview names holders, so its caller must also see the topic's cursors.
      const needsMore = route.endsWith('/removal-preview')
      expect(await isAllowed(question, tokenWithOnly(right))).toBe(!needsMore)
    })

    test.each(open)('%s needs no right', async (route) => {
      expect(await isAllowed(questionOf(route), tokenWithNothing)).toBe(true)
    })

    test.each(ofCluster)('%s needs admin', async (route) => {
      expect(await isAllowed(questionOf(route), tokenWithout('admin'))).toBe(false)
      expect(await isAllowed(questionOf(route), own.rootToken)).toBe(true)
    })

    test("no right lets a caller change the server's own topics", async () => {
      const allowed: string[] = []
      for (const [route, { right, about }] of Object.entries(routes)) {
        // Streams cannot have such names.
        if (right === 'read' || route.includes('/stream/')) continue
        for (const [method, path, body] of about('.stream/orders-9')) {
          const question: Question = [method, path.replace('.stream/', '.stream%2F'), body]
          if (await isAllowed(question, own.rootToken)) allowed.push(route)
        }
      }
      expect(allowed).toEqual([
        'DELETE /v1/topics/{topic}/retention',
        'GET /v1/topics/{topic}/cursors/{consumer}/work',
        'GET /v1/cursors',
      ])
    })

    test('a caller that may append nowhere is not told that it needs all topics', async () => {
      const entries = [{ topic: 'orders-1', events }]
      const { json } = await ask(['POST', '/v1/append-all', { entries }], tokenWithout('append'))
      expect(json['message']).toBe(
        "Missing permission 'append': the caller has it on no topic; ask the operator for it",
      )
    })

    test.each(['orders-1', '.stream/imported'])(
      'keepRecords in %s needs admin on all topics',
      async (topic) => {
        const question: Question = [
          'POST',
          '/v1/append-all',
          { entries: [{ topic, events, keepRecords: true }] },
        ]
        const answers = [own.token, tokenWithout('admin'), own.rootToken].map((token) =>
          isAllowed(question, token),
        )
        expect(await Promise.all(answers)).toEqual([false, false, true])
      },
    )
  })
})
