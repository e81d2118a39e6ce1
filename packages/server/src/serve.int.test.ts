import { EventLog } from '@goethe/core'
import { withTracing } from '@goethe/extensions/opentelemetry'
import { withSchemas } from '@goethe/extensions/schemas'
import { propagation } from '@opentelemetry/api'
import { MemoryLevel } from 'memory-level'
import { beforeEach, expect, test, vi } from 'vitest'
import { hashToken } from './auth/tokens.js'
import { startServer } from './goethe.js'
import { serve } from './serve.js'

const ports = { http: { port: 0 }, grpc: { port: 0 } }
let log: EventLog

beforeEach(async () => {
  log = await EventLog.open(new MemoryLevel())
  return () => log.close()
})

test('it checks tokens, ends its streams, and leaves the log as it was', async () => {
  const grants = [{ topics: '*', rights: ['read'] }] as const
  const tokens = [{ name: 'lotte', sha256: hashToken('secret'), grants }]
  await using server = await serve(log, { auth: { tokens }, ...ports })
  const url = `http://127.0.0.1:${server.addresses.http.port}/v1/events?follow=true`
  expect((await fetch(url)).status).toBe(401)
  const feed = await fetch(url, { headers: { authorization: 'Bearer secret' } })
  expect(log.listenerCount('error')).toBe(0)
  await server.stop()
  expect(await feed.text()).toContain('the server stops')
  expect(log.eventNames()).toEqual([])
  await log.append('orders', 'Faust')
})

test("with withTracing, a caller's event gets the trace context", async () => {
  const fields = { traceparent: `00-${'1'.repeat(32)}-${'2'.repeat(16)}-01` }
  using _inject = vi
    .spyOn(propagation, 'inject')
    .mockImplementation((_, carrier) => void Object.assign(carrier as object, fields))
  await using server = await serve(withSchemas(withTracing(log), {}), ports)
  const url = `http://127.0.0.1:${server.addresses.http.port}/v1/topics/orders/events`
  await fetch(url, { method: 'POST', body: 'Faust' })
  expect((await log.seek('orders', 'end'))?.metadata).toEqual(fields)
})

test('a port that is in use leaves the log open', async () => {
  await using first = await serve(log, ports)
  const second = serve(log, { ...ports, grpc: first.addresses.grpc })
  await expect(second).rejects.toMatchObject({ code: 'GOETHE_UNAVAILABLE' })
  expect(log.listenerCount('commit')).toBe(1)
  await log.append('orders', 'Faust')
})

test.each([
  [{ data: './log' }, "'data' is for opening a log"],
  [{ postgres: { schema: 'a' } }, "'postgres.schema' is for opening a log"],
  [{ http: { prot: 0 } }, "did you mean 'http.port'?"],
  [{ http: { port: 'any' } }, "'http.port' in the settings is 'any'"],
  [{ http: { host: '0.0.0.0', port: 0 } }, 'without authentication'],
])('it refuses the settings %j', async (settings, text) => {
  await expect(serve(log, { ...ports, ...settings } as never)).rejects.toThrow(text)
})

test('it refuses what it cannot serve, and names the remedy', async () => {
  const refusalOf = (given: unknown) => serve(given as never, ports).catch(String)
  for (const wrapped of [new Proxy(withSchemas(log, {}), {}), withSchemas(new Proxy(log, {}), {})])
    expect(await refusalOf(wrapped)).toContain('Pass the log that you have wrapped')
  expect(await refusalOf(Promise.resolve(log))).toContain('await it')
  expect(await refusalOf(undefined)).toContain('openLog()')
})

test('startServer names the remedy for a log and for plain options', async () => {
  for (const given of [log, { log }, ports, undefined])
    await expect(startServer(given as never)).rejects.toThrow(/readConfig.*serve\(log, settings\)/)
})
