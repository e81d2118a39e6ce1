import { once } from 'node:events'
import { createServer } from 'node:http'
import { createServer as createHttp2Server } from 'node:http2'
import type { AddressInfo } from 'node:net'
import { afterEach, expect, it, vi } from 'vitest'
import { Served } from '../tests-support/served.js'
import { connect } from './connect.js'

afterEach(() => {
  vi.unstubAllEnvs()
})

it('calls to this machine do not go through the proxy of the environment', async () => {
  const asked: (string | undefined)[] = []
  const proxy = createServer()
  proxy.on('connect', ({ url }, socket) => {
    asked.push(url)
    socket.destroy()
  })
  proxy.listen(0, '127.0.0.1')
  await once(proxy, 'listening')
  vi.stubEnv('http_proxy', `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`)
  vi.stubEnv('no_proxy', '')
  await using served = await Served.start()
  expect(await served.connect().topics()).toEqual([])
  expect(asked).toEqual([])
  proxy.close()
})

it('a live read that gets only the error page of a gateway gives up', async () => {
  const gateway = createHttp2Server((_, response) => {
    response.writeHead(404, { 'content-type': 'text/html' }).end('<html>Not found</html>')
  })
  await once(gateway.listen(0, '127.0.0.1'), 'listening')
  const { port } = gateway.address() as AddressInfo
  await using log = connect(`goethe://127.0.0.1:${port}`, { deadlineMs: 1000 })
  await expect(log.read('a', { follow: true }).toArray()).rejects.toMatchObject({
    code: expect.stringMatching(/^GOETHE_(UNAVAILABLE|DEADLINE)$/),
  })
  gateway.close()
})
