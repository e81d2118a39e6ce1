import { once } from 'node:events'
import { type IncomingMessage, createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { EventLog } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { type Handler, createHandler } from '../../handler.js'

/** The status with which the application answers what the handler leaves to it. */
const ofApplication = 418
const events = '/log/v1/topics/orders/events'

let log: EventLog
let handler: Handler<unknown>

beforeAll(async () => {
  log = await EventLog.open(new MemoryLevel())
  await log.append('orders', 'Faust')
  handler = await createHandler(log, {
    authorize: () => true,
    basePath: '/log',
    log: { level: 'silent' },
  })
})

afterAll(() => handler.close().then(() => log.close()))

// A router of Express removes its prefix from `url`, and keeps the whole in `originalUrl`.
describe.each(['', '/admin'])("behind a router with the prefix '%s'", (prefix) => {
  let origin: string
  let last: IncomingMessage

  beforeAll(async () => {
    const server = createServer((request, response) => {
      const originalUrl = request.url!
      if (prefix !== '')
        Object.assign(request, { originalUrl, url: originalUrl.slice(prefix.length) })
      last = request
      handler(request, response, () => response.writeHead(ofApplication).end())
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    return () => server.close().closeAllConnections()
  })

  async function statusOf(path: string, init?: RequestInit): Promise<number> {
    const answer = await fetch(origin + prefix + path, { redirect: 'manual', ...init })
    await answer.body?.cancel()
    return answer.status
  }

  test.each([
    '/login',
    '/logs/v1/topics',
    '/logv1/topics',
    '/log-in?to=/log/',
    '/log.json',
    '/lo',
    '/old/log/',
  ])('%s is outside the base path', async (path) => {
    expect(await statusOf(path)).toBe(ofApplication)
    const answer = await handler.fetch(new Request(origin + path))
    expect(await answer.text()).toContain('not under the basePath')
  })

  test.each<[string, number, RequestInit?]>([
    ['/log', 302],
    ['/log?a=b', 302],
    ['/log/', 200],
    ['/log/ui', 200],
    ['/log/nothing', 404],
    [`${events}?limit=1`, 200],
    [`${events}?limit=many`, 400],
    [`${events}?follow=true`, 200],
    [events, 200, { method: 'POST', body: 'Egmont' }],
  ])("the application's request keeps its URL %s", async (path, status, init) => {
    expect(await statusOf(path, init)).toBe(status)
    expect(last.url).toBe(path)
  })
})
