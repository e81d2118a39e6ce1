/** A server and a client for tests of the calls that can share a stream. */
import { Client as GrpcClient } from '@grpc/grpc-js'
import { GoetheError } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { expect, onTestFinished, vi } from 'vitest'
import { Cursor } from '../../core/src/level/cursor/cursor.js'
import { authorized } from '../../server/src/auth/authorized-log.js'
import { RunningCalls } from '../../server/src/auth/running-calls.js'
import { type Identify, type Identity, everybody } from '../../server/src/identity.js'
import { Metrics } from '../../server/src/observe/metrics.js'
import { type ConnectOptions, connect } from '../src/index.js'
import { Http2Gateway } from './http2-gateway.js'
import { TcpProxy } from './tcp-proxy.js'
import { TestServer, memoryLog } from './test-server.js'

export const reader: Identity = { name: 'reader', grants: [{ topics: 'orders', rights: ['read'] }] }
const stranger: Identity = { name: 'stranger', grants: [] }

export const codeOf = (call: Promise<unknown>): Promise<string> =>
  call.then(
    () => 'OK',
    ({ code }: GoetheError) => code,
  )

/** Lists the gRPC calls that clients begin from now on. */
export function watchCalls() {
  const unary = vi.spyOn(GrpcClient.prototype, 'makeUnaryRequest')
  const streams = vi.spyOn(GrpcClient.prototype, 'makeBidiStreamRequest')
  return {
    streams,
    // A client asks for the cluster when an answer is late.
    unary: () =>
      unary.mock.calls
        .map(([path]) => path.split('/')[2])
        .filter((name) => name !== 'DescribeCluster'),
  }
}

/** The server's clock stands still, and so does the client's unless the options have another. */
export async function start(
  options: ConnectOptions,
  flags: Record<string, unknown> = {},
  hasGateway = false,
) {
  const log = await memoryLog()
  await log.append('orders', new Array<string>(200).fill('Faust'))
  const events = await log.read('orders').toArray()
  const [serverClock, clock] = [manualClock(), manualClock()]
  const nowMs = (): number => Number(serverClock.now() / 1_000_000n)
  const callers = new Map(Object.entries({ root: everybody, reader, stranger }))
  const identify = vi.fn<Identify>(async ({ authorization }) => {
    const caller = callers.get(String(authorization).slice('Bearer '.length))
    if (caller !== undefined && nowMs() < (caller.expiresAtMs ?? Infinity)) return caller
    throw new GoetheError('GOETHE_UNAUTHENTICATED', 'The token is not valid')
  })
  const metrics = new Metrics()
  const recorded: string[] = []
  metrics.request = (_, method) => (code) => void recorded.push(`${method} ${code}`)
  const endedStreams: string[] = []
  metrics.stream = (_, method) => (code) => void endedStreams.push(`${method} ${code}`)
  const runningCalls = new RunningCalls(serverClock)
  const context = {
    identify,
    metrics,
    runningCalls,
    logFor: (caller: Identity) => authorized(log, caller),
  }
  const server = await TestServer.start(log, { flags, context }, serverClock)
  const proxy = await TcpProxy.start(server.address)
  const gateway = await Http2Gateway.start(proxy.port)
  const client = connect(hasGateway ? gateway.address : proxy.address, {
    token: 'root',
    clock,
    ...options,
  })
  onTestFinished(async () => {
    await client.close()
    await gateway.stop()
    await proxy.stop()
    await server.stop(0)
    await log.close()
  })
  const cursor = client.cursor('orders', 'billing')
  return {
    log,
    events,
    server,
    proxy,
    gateway,
    client,
    cursor,
    clock,
    serverClock,
    nowMs,
    callers,
    identify,
    runningCalls,
    recorded,
    endedStreams,
    seek: (sequence = 1) => client.seek('orders', sequence),
    commit: (sequence: number) => cursor.commit(events[sequence - 1]!),
    position: async () => (await log.cursor('orders', 'billing').position())?.sequence,
    ...watchCalls(),
  }
}

/** The server stores commits, but answers them only after `release`. */
export function holdCommits() {
  const commit = Reflect.get(Cursor.prototype, 'commit')
  let release!: () => void
  const released = new Promise<void>((resolve) => (release = resolve))
  let count = 0
  const calls = vi.spyOn(Cursor.prototype, 'commit').mockImplementation(async function (
    this: Cursor,
    event,
  ) {
    await commit.call(this, event)
    count++
    await released
  })
  onTestFinished(release)
  return {
    calls,
    release,
    stored: (least = 1) => expect.poll(() => count).toBeGreaterThanOrEqual(least),
  }
}
