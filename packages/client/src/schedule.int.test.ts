import type { BasicLogApi } from '@goethe/core'
import { expect, test, vi } from 'vitest'
import { startLimitedServer } from '../../server/tests-support/limited-server.js'
import { TcpProxy } from '../tests-support/tcp-proxy.js'
import { connect } from './index.js'
import { connect as connectWeb } from './web/index.js'

const at = new Date('2400-01-01')

async function start(protocol: 'grpc' | 'http') {
  const { server, token } = await startLimitedServer()
  const proxy = await TcpProxy.start(server.server.addresses[protocol].port)
  const options = { token, random: () => 0 }
  const client: BasicLogApi =
    protocol === 'grpc'
      ? connect(`goethe://127.0.0.1:${proxy.port}`, options)
      : connectWeb(`http://127.0.0.1:${proxy.port}`, options)
  return {
    client,
    proxy,
    async [Symbol.asyncDispose]() {
      proxy.heal()
      await client.close()
      await proxy.stop()
      await server[Symbol.asyncDispose]()
    },
  }
}

test.for(['grpc', 'http'] as const)(
  'over %s, a lost answer schedules nothing twice',
  async (protocol) => {
    await using served = await start(protocol)
    const { client, proxy } = served
    const topic = 'orders-due'
    await client.unschedule(topic, 'connects')
    for (const key of ['1', '2', '3']) {
      proxy.cutAfter('down', 1)
      await client.schedule(topic, key, { key, at: new Date(0) })
    }
    await vi.waitFor(async () => expect(await client.scheduled(topic)).toEqual([]), 30_000)
    expect((await client.read(topic).toArray()).map((event) => event.text())).toEqual([
      '1',
      '2',
      '3',
    ])
  },
)

test.for(['grpc', 'http'] as const)(
  'over %s, calls that go together fail alone',
  async (protocol) => {
    await using served = await start(protocol)
    const { client } = served
    const topic = 'orders-due'
    const aborting = new AbortController()
    const calls = [
      client.schedule(topic, 'x', { key: 'first', at }),
      client.schedule(topic, 'x', { key: 'forbidden', at, unless: { in: 'secret' } }),
      client.append(topic, [], {
        schedule: [{ event: 'x', key: 'aborted', at }],
        signal: aborting.signal,
      }),
      client.schedule(topic, 'x', { key: 'last', at }),
    ].map((call) =>
      call.then(
        () => 'done',
        ({ code }: { code: string }) => code,
      ),
    )
    aborting.abort()
    expect(await Promise.all(calls)).toEqual(['done', 'GOETHE_FORBIDDEN', 'GOETHE_ABORTED', 'done'])
    expect((await client.scheduled(topic)).map(({ key }) => key)).toEqual(['first', 'last'])
  },
)
