import { expect, it, onTestFinished, vi } from 'vitest'
import { TcpProxy } from '../tests-support/tcp-proxy.js'
import { TestServer, memoryLog } from '../tests-support/test-server.js'
import { WebServer } from '../tests-support/web-server.js'
import { connect } from './index.js'
import { connect as connectWeb } from './web/index.js'

it.each(['gRPC', 'HTTP'])(
  'a deletion over %s succeeds although its answer is lost',
  async (way) => {
    const log = await memoryLog()
    const server = await (way === 'gRPC' ? TestServer.start(log) : WebServer.start(log))
    const proxy = await TcpProxy.start(
      Number(new URL('url' in server ? server.url : server.address).port),
    )
    onTestFinished(async () => {
      await proxy.stop()
      await server.stop(0)
      await log.close()
    })
    await using client =
      way === 'gRPC' ? connect(proxy.address) : connectWeb(proxy.address.replace('goethe', 'http'))
    await client.append('orders', 'Faust')
    log.once('delete', () => proxy.cut())
    await client.deleteTopic('orders')
    await expect(client.deleteTopic('orders')).rejects.toMatchObject({
      code: 'GOETHE_TOPIC_NOT_FOUND',
    })

    const first = await client.append('orders', 'Egmont')
    log.once('delete', () => proxy.cut())
    await client.deleteTopic('orders', { lastId: first.lastId })

    // The retry meets a new topic with the same name.
    const { lastId } = await client.append('orders', 'Stella')
    const deleteTopic = log.deleteTopic.bind(log)
    vi.spyOn(log, 'deleteTopic').mockImplementationOnce(async (...given) => {
      await deleteTopic(...given)
      await log.append('orders', 'Clavigo')
      proxy.cut()
    })
    await expect(client.deleteTopic('orders', { lastId })).rejects.toMatchObject({
      code: 'GOETHE_CONFLICT',
    })
    expect((await log.seek('orders', 'start'))?.text()).toBe('Clavigo')
  },
)
