import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { EventLog } from '@goethe/core'
import { createHandler } from '@goethe/server'
import { MemoryLevel } from 'memory-level'
import { beforeEach, expect, test } from 'vitest'
import { connect } from './index.js'

let log: EventLog
let origin: string

/** The gateway redirects `/STATUS/to/PATH` to that path, and `/STATUS/only/NAME/…` to `/NAME`. */
beforeEach(async () => {
  log = await EventLog.open(new MemoryLevel())
  await log.append('orders', 'Faust')
  const handler = await createHandler(log, { authorize: () => true })
  const gateway = createServer((request, response) => {
    const [, status, path, name] = /^\/(\d+)\/(?:to(.*)|only(\/\w+))/.exec(request.url!) ?? []
    if (status !== undefined) response.writeHead(Number(status), { location: path ?? name }).end()
    else if (request.url!.startsWith('/page'))
      response.writeHead(200, { 'content-type': 'text/html' }).end('<title>Log in</title>\n\n')
    else if (request.url === '/json')
      response.writeHead(200, { 'content-type': 'application/json' }).end('{}')
    else handler(request, response)
  }).listen(0, '127.0.0.1')
  await once(gateway, 'listening')
  origin = `http://127.0.0.1:${(gateway.address() as AddressInfo).port}`
  return async () => {
    await handler.close()
    gateway.close().closeAllConnections()
    await log.close()
  }
})

const live = { follow: true, limit: 1 }

test.each(['/302/only/page', '/302/only/json', '/302/to/page'])(
  'all calls reject if %s leads to a login',
  async (path) => {
    await using client = connect(origin + path)
    for (const call of [
      () => client.read('orders', live).toArray(),
      () => client.append('orders', 'Egmont'),
      () => client.deleteTopic('orders'),
    ]) {
      await expect(call()).rejects.toMatchObject({
        code: 'GOETHE_UNAUTHENTICATED',
        message: expect.stringContaining('has redirected the request'),
      })
    }
  },
)

test('a live read does not take a page without a redirect for a stream', async () => {
  await using client = connect(`${origin}/page`, { deadlineMs: 300 })
  await expect(client.read('orders', live).toArray()).rejects.toThrow(/a web page|within 300 ms/)
})

test.each([1, 100_000])(
  'an append of %i bytes names the redirect that made it a GET',
  async (size) => {
    await using client = connect(`${origin}/301/to`)
    await expect(client.append('orders', 'x'.repeat(size))).rejects.toThrow('was redirected to')
    expect(await client.topics()).toEqual(['orders'])
  },
)

test('a redirect that keeps the method works', async () => {
  await using client = connect(`${origin}/308/to`)
  expect(await client.append('orders', 'Egmont')).toMatchObject({ firstSequence: 2 })
  expect((await client.read('orders', live).toArray())[0]?.text()).toBe('Faust')
})
