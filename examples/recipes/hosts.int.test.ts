// Isolated: Hono replaces the global classes `Request` and `Response`.
import { once } from 'node:events'
import { createServer } from 'node:http'
import { type Http2ServerRequest, createServer as createHttp2Server } from 'node:http2'
import type { AddressInfo, Server } from 'node:net'
import { createAdaptorServer } from '@hono/node-server'
import express from 'express'
import { fastify } from 'fastify'
import { EventLog } from 'goethe/core'
import { createHandler } from 'goethe/server'
import { Hono } from 'hono'
import Koa from 'koa'
import { MemoryLevel } from 'memory-level'
import { beforeAll, describe, expect, test, vi } from 'vitest'
import { hostChecks } from '../../scripts/platforms/host-checks.ts'
import { HostClient } from '../../scripts/platforms/host-client.ts'
import { withHono } from './mount-hono.js'
import { withExpress, withFastify, withKoa, withNode } from './mounts.js'

type Start = (log: EventLog) => Promise<{ server: Server; handler: { close(): Promise<void> } }>

const hosts: Record<string, Start> = {
  'node:http': (log) => withNode((_, response) => response.writeHead(404).end(), log),
  async 'node:http2'(log) {
    const authorize = ({ headers }: Http2ServerRequest) => headers.cookie === 'session=admin'
    const handler = await createHandler(log, { basePath: '/admin/log', authorize })
    return { handler, server: createHttp2Server(handler) }
  },
  async Express(log) {
    const app = express()
    return { handler: await withExpress(app, log), server: createServer(app) }
  },
  async Fastify(log) {
    const app = fastify()
    const handler = await withFastify(app, log)
    await app.ready()
    return { handler, server: app.server }
  },
  async Koa(log) {
    // Koa prints the error of each broken connection, whichever route it has.
    const app = Object.assign(new Koa(), { silent: true })
    const handler = await withKoa(app, log)
    const answer = app.callback()
    return { handler, server: createServer((request, response) => void answer(request, response)) }
  },
  async Hono(log) {
    const app = new Hono()
    return { handler: await withHono(app, log), server: createAdaptorServer(app) }
  },
}

describe.each(Object.entries(hosts))('in %s', (name, start) => {
  let client: HostClient
  let stop: () => Promise<unknown>

  beforeAll(async () => {
    // Hono replaces these classes, and other test files share this process.
    const { Request, Response } = globalThis
    const log = await EventLog.open(new MemoryLevel())
    const { server, handler } = await start(log)
    await once(server.listen(0, '127.0.0.1'), 'listening')
    const { port } = server.address() as AddressInfo
    client = new HostClient(`http://127.0.0.1:${port}`, name === 'node:http2')
    stop = () => handler.close().then(() => new Promise((resolve) => server.close(resolve)))
    return async () => {
      client.close()
      await stop()
      await log.close()
      Object.defineProperties(globalThis, {
        Request: { value: Request },
        Response: { value: Response },
      })
    }
  })

  test.each(Object.entries(hostChecks))('%s', async (_title, check) => {
    using errors = vi.spyOn(console, 'error')
    using warnings = vi.spyOn(process, 'emitWarning')
    await check(client, stop)
    expect([...errors.mock.calls, ...warnings.mock.calls]).toEqual([])
  })
})
