/** Signals, limits and pauses of workers whose connection or server fails. */
import { once } from 'node:events'
import {
  type BasicLogApi,
  type Clock,
  type ConsumerApi,
  type Delivery,
  EventLog,
} from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { MemoryLevel } from 'memory-level'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { steadyClock } from '../../core/tests-support/steady-clock.js'
import { authorized } from '../../server/src/auth/authorized-log.js'
import { WorkerRegistry } from '../../server/src/consume/worker-registry.js'
import { hastyClock } from '../tests-support/hasty-clock.js'
import { TcpProxy } from '../tests-support/tcp-proxy.js'
import { TestServer } from '../tests-support/test-server.js'
import { WebServer } from '../tests-support/web-server.js'
import { connect } from './index.js'
import { connect as connectWeb } from './web/index.js'

const limit = { name: 'jobs-mail', concurrency: 1 }
const limitEach = { by: 'tenant', concurrency: 1 }
const expired = { code: 'GOETHE_DELIVERY_EXPIRED' }
const patient = { timeout: 20_000 }

describe.each(['gRPC', 'HTTP'])('a worker over %s', (way) => {
  it('keeps a job while the server answers, and gives it up without an attempt once it is cut off', async () => {
    const { log, client, proxy } = await serve(way, hastyClock())
    const confirm = vi.spyOn(WorkerRegistry.prototype, 'confirmRole')
    onTestFinished(() => confirm.mockRestore())
    await log.append('jobs', ['watched', 'unwatched'])
    const worker = client.consumer('jobs', 'worker', {
      ackTimeoutMs: 14_000,
      maxAttempts: 2,
      deadLetter: 'jobs-dead',
    })
    const [watched, unwatched] = [await next(worker), await next(worker)]
    const { signal } = watched
    await expect
      .poll(() => {
        watched.extend()
        return confirm.mock.calls.length
      }, patient)
      .toBeGreaterThan(11)
    expect(signal.aborted).toBe(false)
    proxy.freeze()
    await once(signal, 'abort')
    proxy.heal()
    await expect(watched.ack()).rejects.toMatchObject(expired)
    // This handler could not have stopped, so its work still counts.
    await unwatched.ack()
    expect(await next(log.consumer('jobs', 'worker'))).toMatchObject({
      event: { sequence: 1 },
      attempt: 1,
    })
  })

  it('does not give back a last attempt that it has stopped after a cut', async () => {
    const { log, client, proxy } = await serve(way, hastyClock())
    await log.append('jobs', 'pay')
    const worker = client.consumer('jobs', 'worker', { maxAttempts: 1, ackTimeoutMs: 14_000 })
    const { signal } = await next(worker)
    proxy.freeze()
    await once(signal, 'abort')
    proxy.heal()
    await log.append('jobs', 'later')
    expect((await next(worker)).event.text()).toBe('later')
  })

  it('gives a job up if its server answers, but may have a successor', async () => {
    const { log, client } = await serve(way, hastyClock())
    await log.append('jobs', 'slow')
    const { signal } = await next(client.consumer('jobs', 'worker', { limit }))
    const confirm = vi
      .spyOn(WorkerRegistry.prototype, 'confirmRole')
      .mockRejectedValue(new Error('cut off'))
    onTestFinished(() => confirm.mockRestore())
    await once(signal, 'abort')
    expect(signal.reason).toMatchObject(expired)
  })

  it('hears of a restart, and keeps its place until its handler has ended', async () => {
    const { log, client, restart } = await serve(way, hastyClock())
    await log.append('jobs', 'slow')
    const held = await next(client.consumer('jobs', 'worker', { limit }))
    const aborted = once(held.signal, 'abort')
    const restarted = await restart()
    await aborted
    const describeWorker = () => restarted.describeConsumer('jobs', 'worker')
    await expect
      .poll(describeWorker, patient)
      .toMatchObject({ instances: 1, limit: { running: 1 } })
    await client.append('jobs-other', 'waiting')
    expect(await describeWorker()).toMatchObject({ running: [], limit: { running: 1 } })
    await expect(held.nack()).rejects.toMatchObject(expired)
    // The log's clock stands still, so only the worker's report can free the place.
    expect((await next(restarted.consumer('jobs-other', 'other', { limit }))).event.text()).toBe(
      'waiting',
    )
  })

  it("keeps its tenant's place through a restart, until its handler has ended", async () => {
    const { log, client, restart } = await serve(way, hastyClock())
    await log.append('jobs', [jobOf('a'), jobOf('a'), jobOf('b')])
    const held = await next(client.consumer('jobs', 'worker', { limitEach }))
    const aborted = once(held.signal, 'abort')
    const restarted = await restart()
    await aborted
    // The log does not wait for a worker that was alone.
    await expect
      .poll(() => restarted.describeConsumer('jobs', 'worker'), patient)
      .toMatchObject({ instances: 1 })
    const other = restarted.consumer('jobs', 'worker', { limitEach })
    expect((await next(other)).event.tags).toEqual(['tenant:b'])
    const following = next(other)
    expect(await Promise.race([following, client.topics()])).toEqual(['jobs'])
    await expect(held.nack()).rejects.toMatchObject(expired)
    // The log's clock stands still, so only the worker's report can free the place.
    expect((await following).event.tags).toEqual(['tenant:a'])
  })

  it("keeps both its order and its tenant's place through a restart", async () => {
    const { log, client, restart } = await serve(way, hastyClock())
    const options = { orderBy: 'order', limitEach }
    const tags = [
      ['tenant:a', 'order:1'],
      ['tenant:a', 'order:2'],
      ['tenant:b', 'order:1'],
      ['tenant:c', 'order:3'],
    ]
    await log.append(
      'jobs',
      tags.map((own) => ({ tags: own })),
    )
    const held = await next(client.consumer('jobs', 'worker', { hold: false, ...options }))
    const aborted = once(held.signal, 'abort')
    // With the first event gone, only the worker's report holds back the next two.
    await log.trim('jobs', { before: 2 })
    const restarted = await restart()
    await aborted
    await expect
      .poll(() => restarted.describeConsumer('jobs', 'worker'), patient)
      .toMatchObject({ instances: 1 })
    const other = restarted.consumer('jobs', 'worker', { hold: false, ...options })
    expect((await next(other)).event.sequence).toBe(4)
    const following = next(other)
    expect(await Promise.race([following, client.topics()])).toEqual(['jobs'])
    await expect(held.nack()).rejects.toMatchObject(expired)
    const freed = [await following, await next(other)].map(({ event }) => event.sequence)
    expect(freed.toSorted((a, b) => a - b)).toEqual([2, 3])
  })

  it("holds no tenant's place for a job that it has not started", async () => {
    const { log, client } = await serve(way, manualClock())
    await log.append(
      'jobs',
      Array.from({ length: 20 }, (_, index) => jobOf(`${index}`)),
    )
    const worker = client.consumer('jobs', 'worker', { limitEach })
    for (let count = 0; count < 10; count++) await (await next(worker)).ack()
    const other = log.consumer('jobs', 'worker', { limitEach })
    for (let count = 0; count < 10; count++) await next(other)
    expect(await log.cursors()).toMatchObject([{ running: 10, waiting: 0 }])
  })

  it('uses none of the rate while it closes', async () => {
    const { log, client } = await serve(way, steadyClock())
    const rate = { limit: { name: 'jobs-mail', count: 3, perMs: 3_600_000 } }
    await log.append('jobs', 'running')
    const worker = client.consumer('jobs', 'worker', rate)
    const sequences: number[] = []
    await worker.run(
      async (_, { ack }) => {
        await worker.close()
        await ack()
        await client.append('jobs', ['second', 'third'])
        const other = log.consumer('jobs', 'worker', rate)
        while (sequences.length < 2) {
          const delivery = await next(other)
          sequences.push(delivery.event.sequence)
        }
      },
      { concurrency: 8 },
    )
    expect(sequences.toSorted((a, b) => a - b)).toEqual([2, 3])
  })

  it("needs the right to consume its limit's name", async () => {
    const { log, client } = await serve(way, steadyClock())
    await log.append('jobs', 'any')
    const worker = client.consumer('jobs', 'worker', { limit: { ...limit, name: 'billing' } })
    await expect(next(worker)).rejects.toMatchObject({ code: 'GOETHE_FORBIDDEN' })
  })
})

it('a pause takes back the events that a worker over gRPC has prefetched', async () => {
  // With this clock, the worker never returns them by itself.
  const { log, client } = await serve('gRPC', manualClock())
  await log.append('jobs', Array.from({ length: 100 }, String))
  const worker = client.consumer('jobs', 'worker')
  for (let count = 0; count < 20; count++) void (await next(worker)).ack()
  const running = await next(worker)
  await client.pauseConsumer('jobs', 'worker')
  await running.ack()
  const following = next(worker)
  expect(await Promise.race([following, client.topics()])).toEqual(['jobs'])
  await client.resumeConsumer('jobs', 'worker')
  expect(await following).toMatchObject({ event: { sequence: 22 }, attempt: 1 })
})

it('an event that a worker over HTTP has prefetched counts as running once it has begun', async () => {
  const { log, client } = await serve('HTTP', steadyClock())
  await log.append('jobs', Array.from({ length: 7 }, String))
  const worker = client.consumer('jobs', 'worker')
  for (let count = 0; count < 5; count++) await next(worker)
  const running = async () => (await log.describeConsumer('jobs', 'worker')).running
  await expect.poll(running, patient).toHaveLength(5)
})

function jobOf(tenant: string): { tags: string[] } {
  return { tags: [`tenant:${tenant}`] }
}

async function next(worker: ConsumerApi): Promise<Delivery> {
  return (await worker[Symbol.asyncIterator]().next()).value as Delivery
}

/** The server's clock stands still, and its caller has rights only for names that begin with 'jobs'. */
async function serve(way: string, clientClock: Clock) {
  const clock = manualClock()
  const level = new MemoryLevel()
  let log = await EventLog.open(level, { clock })
  const grants = [{ topics: 'jobs*', rights: ['append', 'consume', 'read'] }] as const
  const context = { logFor: () => authorized(log, { name: 'team', grants }) }
  const listen = () =>
    way === 'gRPC'
      ? TestServer.start(log, { context }, clock)
      : WebServer.start(log, { context, clock })
  let server = await listen()
  const port = () => Number(new URL('url' in server ? server.url : server.address).port)
  const proxy = await TcpProxy.start(port())
  const options = { clock: clientClock, deadlineMs: 600_000 }
  const client: BasicLogApi =
    way === 'gRPC'
      ? connect(proxy.address, options)
      : connectWeb(proxy.address.replace('goethe:', 'http:'), options)
  onTestFinished(async () => {
    await client.close()
    await proxy.stop()
    await server.stop(0)
    await log.close()
  })
  const restart = async (): Promise<EventLog> => {
    await server.stop(0)
    await log.close()
    await level.open()
    log = await EventLog.open(level, { clock })
    server = await listen()
    proxy.target = port()
    return log
  }
  return { log, client, proxy, restart }
}
