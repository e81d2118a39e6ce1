import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { type Server, createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { promisify } from 'node:util'
import { gzipSync } from 'node:zlib'
import fastifyCompress from '@fastify/compress'
import { Module } from '@nestjs/common'
import { NestFactory } from '@nestjs/core'
import type { NestExpressApplication } from '@nestjs/platform-express'
import compression from 'compression'
import express, { type RequestHandler } from 'express'
import session from 'express-session'
import { type FastifyRequest, fastify } from 'fastify'
import { EventLog } from 'goethe/core'
import { createHandler } from 'goethe/server'
import { MemoryLevel } from 'memory-level'
import { beforeAll, describe, expect, test } from 'vitest'
import { blocks } from '../snippets/code-blocks.js'
import { withExpress, withFastify, withNode } from './mounts.js'

type Start = (log: EventLog) => Promise<{ server: Server; handler: { close(): Promise<void> } }>

const onExpress =
  (...before: RequestHandler[]): Start =>
  async (log) => {
    const app = express().use(compression({ threshold: 0 }), ...before)
    return { server: createServer(app), handler: await withExpress(app, log) }
  }

const onNest =
  (parsesFirst: boolean): Start =>
  async (log) => {
    class AppModule {}
    Module({})(AppModule)
    const options = { logger: false, rawBody: parsesFirst } as const
    const app = await NestFactory.create<NestExpressApplication>(AppModule, options)
    app.use(compression({ threshold: 0 }))
    if (parsesFirst) app.useBodyParser('json')
    // NestJS has the same `use`.
    const handler = await withExpress(app as never, log)
    await app.init()
    return { server: app.getHttpServer(), handler }
  }

/** The handler gets the bytes of each body. */
const exact: Record<string, Start> = {
  'node:http': (log) => withNode((_, response) => response.writeHead(404).end(), log),
  Express: onExpress(),
  'Express behind raw()': onExpress(express.raw({ type: '*/*' })),
  NestJS: onNest(false),
  'NestJS behind its parser, with rawBody': onNest(true),
  async Fastify(log) {
    const app = fastify()
    await app.register(fastifyCompress, { threshold: 0, globalDecompression: false })
    const handler = await withFastify(app, log)
    await app.ready()
    return { server: app.server, handler }
  },
}

const parsed: Record<string, Start> = {
  'Express behind its parsers': onExpress(express.json(), express.text(), express.urlencoded()),
  async 'Fastify behind its parsers'(log) {
    const authorize = ({ headers }: FastifyRequest): boolean => headers.cookie === 'session=admin'
    const handler = await createHandler(log, { basePath: '/admin/log/', authorize })
    const app = fastify().all('/admin/log*', handler)
    await app.ready()
    return { server: app.server, handler }
  },
}

let log: EventLog
let url: string
let started: Awaited<ReturnType<Start>>

function use(start: Start): void {
  beforeAll(async () => {
    log = await EventLog.open(new MemoryLevel())
    const { server, handler } = (started = await start(log))
    await once(server.listen(0, '127.0.0.1'), 'listening')
    url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/admin/log`
    return async () => {
      await handler.close()
      server.close().closeAllConnections()
      await log.close()
    }
  })
}

const cookie = 'session=admin'
const get = (path: string) => fetch(url + path, { headers: { cookie } })
const send = (method: string, path: string, body: string | Buffer, headers = {}) =>
  fetch(url + path, {
    method,
    body: new Uint8Array(Buffer.from(body)),
    headers: { cookie, 'content-type': 'application/json', ...headers },
  })
const append = (body: string | Buffer, headers = {}) =>
  send('POST', '/v1/topics/orders/events', body, headers)
const last = async () => (await log.seek('orders', 'end'))?.text()

/** `JSON.parse` changes each of these. */
const delicate = [
  '{ "a": 1.0 }',
  '{"a":12345678901234567891}',
  '{"a":99999999999999.99}',
  '{"a":1e400,"b":1e3}',
  '{"2":0,"1":0}',
]

describe.each(Object.entries({ ...exact, ...parsed }))('%s', (name, start) => {
  use(start)

  test('shows the console only after a login, also without the last slash', async () => {
    expect((await fetch(`${url}/`)).status).toBe(403)
    const page = await get('?a=1')
    expect(page.url).toBe(`${url}/ui?a=1`)
    expect(await page.text()).toContain('console/page.js')
    expect((await get('/ui/?a=1')).url).toBe(page.url)
    expect(await (await get('/console/page.js')).text()).toContain('v1/caller')
    expect((await get('in')).status).toBe(404)
  })

  test('takes JSON and text', async () => {
    await append('{"item":"Götz"}')
    expect(await last()).toBe('{"item":"Götz"}')
    await append('Götz', { 'content-type': 'text/plain' })
    expect(await last()).toBe('Götz')
    await send('PUT', '/v1/topics/orders/retention', '{ "count": 100 }')
    expect((await log.describe('orders')).retention).toMatchObject({ count: 100 })
  })

  test('keeps its limit on bodies', async () => {
    const body = JSON.stringify({ count: 'x'.repeat(70_000) })
    expect((await send('PUT', '/v1/topics/orders/retention', body)).status).toBe(413)
  })

  test.each(name in exact ? delicate : [])(
    'stores %s as it was sent, also if it is compressed',
    async (body) => {
      expect((await append(body)).status).toBe(200)
      expect(await last()).toBe(body)
      expect((await append(gzipSync(body), { 'content-encoding': 'gzip' })).status).toBe(200)
      expect(await last()).toBe(body)
    },
  )

  test.each(name in parsed ? delicate : [])(
    'refuses %s, and says how to mount it',
    async (body) => {
      const before = await last()
      expect(await (await append(body)).text()).toContain('before its body parsers')
      expect(await last()).toBe(before)
    },
  )

  test('names a new stream by its whole path', async () => {
    const created = await send('PUT', '/v1/stream/chat', '[]')
    expect(created.headers.get('location')).toBe(`${url}/v1/stream/chat`)
  })

  test('answers a live read of JSON lines before its first event', async () => {
    const headers = { cookie, accept: 'application/x-ndjson' }
    const feed = await fetch(`${url}/v1/topics/quiet/events?follow=true`, { headers })
    await log.append('quiet', 'Faust')
    const reader = feed.body!.pipeThrough(new TextDecoderStream()).getReader()
    expect((await reader.read()).value).toMatch(/^\{.*Faust/)
    await reader.cancel()
  })

  // It must be the last test.
  test('sends live events at once, until it closes', async () => {
    const feed = await get('/v1/topics/live/events?follow=true')
    await log.append('live', 'Faust')
    let text = ''
    for await (const chunk of feed.body!.pipeThrough(new TextDecoderStream()))
      if ((text += chunk).includes('Faust')) await started.handler.close()
    expect(text).toContain('the server stops')
    expect((await get('/v1/topics')).status).toBe(503)
    await log.append('live', 'Egmont')
  })
})

describe.each<[string, RequestHandler]>([
  ['has discarded the body', (request, _, next) => void request.resume().on('end', next)],
  ['listens to the body', (request, _, next) => (request.on('data', () => undefined), next())],
  ['has parsed a form', express.urlencoded()],
])('behind middleware that %s', (_, middleware) => {
  use(onExpress(middleware))

  test('an append fails with the remedy, and other requests work', async () => {
    const form = { 'content-type': 'application/x-www-form-urlencoded' }
    expect(await (await append('a=1', form)).text()).toContain('before its body parsers')
    expect((await get('/v1/topics')).status).toBe(200)
    expect((await send('POST', '/nothing', '{}')).ok).toBe(false)
  })
})

describe('behind express-session', () => {
  const store = new session.MemoryStore()
  use(async (given) => {
    const handler = await createHandler(given, { authorize: () => true })
    const sessions = session({ store, secret: 'Faust', resave: true, saveUninitialized: true })
    return { server: createServer(express().use('/admin/log', sessions, handler)), handler }
  })

  test('the end of a stream stores a new session, but undoes no logout', async () => {
    const count = promisify(store.length.bind(store))
    const first = await fetch(`${url}/v1/events`, {
      headers: { cookie, accept: 'application/x-ndjson' },
    })
    await first.text()
    expect(await count()).toBe(1)
    const headers = { cookie: first.headers.get('set-cookie')!.split(';')[0]! }
    const feed = await fetch(`${url}/v1/events?follow=true`, { headers })
    expect(feed.status).toBe(200)
    store.clear()
    await Promise.all([started.handler.close(), feed.text()])
    expect(await count()).toBe(0)
  })
})

describe('behind a hook of Fastify', () => {
  use(async (given) => {
    const app = fastify().addHook(
      'onRequest',
      async ({ url: path }, reply) =>
        void reply.header('set-cookie', path.endsWith('?invalid') ? 'Ł' : cookie),
    )
    const handler = await withFastify(app, given)
    await app.ready()
    return { server: app.server, handler }
  })

  test('an invalid header fails the request, which does not hang', async () => {
    expect((await get('/v1/topics?invalid')).status).toBe(500)
  })

  test("an answer keeps the hook's headers", async () => {
    expect((await get('/v1/topics')).headers.get('set-cookie')).toBe(cookie)
  })
})

test('the manual shows these recipes', () => {
  const read = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8')
  const inFunctions = ['mounts.ts', 'mount-hono.ts', 'own-events.ts'].map(read).join('')
  const whole = ['serve.mjs', 'own-events.html'].map(read).join('')
  const code = inFunctions.replaceAll(/^ {2}/gm, '') + whole
  const shown = blocks(read('../../docs/3-connect/serving.md'), ['js', 'ts', 'html'])
  // `npm run platforms` takes the recipes for Bun and Nuxt from the page.
  for (const block of shown.filter((one) => !/Bun\.serve|Nuxt/.test(one)))
    expect(code).toContain(block)
})
