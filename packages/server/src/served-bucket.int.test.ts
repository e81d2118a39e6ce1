import { mkdir, rename } from 'node:fs/promises'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { type Clock, systemClock } from '@goethe/core'
import { beforeEach, expect, test, vi } from 'vitest'
import { tempFolder } from '../tests-support/temp-folder.js'
import { type TestServer, startTestServer } from '../tests-support/test-server.js'
import { hashToken } from './auth/tokens.js'
import { defaultConfig } from './config/read-config.js'

let parent: string
let bucket: string

beforeEach(async () => {
  const folder = await tempFolder()
  parent = join(folder.path, 'mounted')
  await mkdir(parent)
  bucket = pathToFileURL(join(parent, 'orders')).href
  return () => folder[Symbol.asyncDispose]()
})

const serve = (flags = {}, clock?: Clock) =>
  startTestServer({
    clock,
    flags: { bucket, 'bucket.intervalMs': 10, 'disk.checkIntervalMs': 10, ...flags },
  })
const texts = async ({ server }: TestServer) =>
  (await server.log.read('orders').toArray()).map(({ payload }) => Buffer.from(payload).toString())
const until = (check: () => unknown) => vi.waitFor(check, { timeout: 120_000, interval: 20 })
const disconnect = () => rename(parent, `${parent}-away`)
const reconnect = () => rename(`${parent}-away`, parent)

const system = systemClock()
/** The pauses between two attempts take a fiftieth of their time. */
const hurried: Clock = {
  ...system,
  setTimer: (callback, delayMs, kind) =>
    system.setTimer(callback, delayMs < 5000 ? delayMs / 50 : delayMs, kind),
}

test('a replica follows the writer, and refuses writes', async () => {
  await using writer = await serve({ durability: 'bucket' })
  await using replica = await serve({ 'bucket.replica': true })
  await writer.server.log.append('orders', 'Faust')
  await until(async () => expect(await texts(replica)).toEqual(['Faust']))
  await expect(replica.server.log.append('orders', 'Egmont')).rejects.toMatchObject({
    code: 'GOETHE_READ_ONLY',
  })
  expect((await replica.get('/readyz')).json).toMatchObject({ ready: true, store: 'read-only' })
  expect((await replica.get('/metrics')).text).toContain('\ngoethe_bucket_replica 1')
  expect((await writer.get('/metrics')).text).toContain('goethe_bucket_replica 0')
})

test('a server hands its bucket over, and ends with the reason', async () => {
  const minutes: (() => void)[] = []
  /** Writers look for a knock every 20 ms, and a minute passes when the test says so. */
  const clock: Clock = {
    ...system,
    setTimer(callback, delayMs, kind) {
      if (delayMs !== 60_000)
        return system.setTimer(
          callback,
          delayMs === 2000 && kind === 'background' ? 20 : delayMs,
          kind,
        )
      if (kind !== 'background') minutes.push(callback)
      return () => undefined
    },
  }
  await using old = await serve({ 'bucket.intervalMs': '1h' }, clock)
  await old.server.log.append('orders', 'Faust')
  await using next = await serve({ 'bucket.takeOver': true }, clock)
  expect(await old.server.stopped).toMatchObject({ code: 'GOETHE_FENCED' })
  expect(await texts(next)).toEqual(['Faust'])
  const worker = next.server.log.consumer('orders', 'bank', { orderBy: 'topic' })
  const told = new Promise((onEnd) => worker.attend!({ busyKeys: [], onEnd }))
  const [delivery] = await worker.take(1)
  const live = next.server.log
    .read('orders', { follow: true })
    .toArray()
    .catch((error) => error)
  await using last = await serve({ 'bucket.takeOver': true })
  await until(() => expect(JSON.stringify(next.lines)).toContain('ends in a minute'))
  expect((await next.get('/readyz')).status).toBe(503)
  // Clients retry this code, on a new connection.
  expect(await told).toMatchObject({ code: 'GOETHE_UNAVAILABLE' })
  expect(await live).toMatchObject({ code: 'GOETHE_UNAVAILABLE' })
  await expect(delivery!.ack()).rejects.toMatchObject({ code: 'GOETHE_UNAVAILABLE' })
  const { status, headers } = await next.get('/v1/topics/orders?consistency=linearizable')
  expect([status, headers.get('connection')]).toEqual([503, 'close'])
  expect((await next.get('/v1/topics/orders/events')).status).toBe(503)
  expect((await next.get('/metrics')).status).toBe(200)
  minutes.at(-1)!()
  expect(await next.server.stopped).toBeUndefined()
  expect(await texts(last)).toEqual(['Faust'])
})

test('an outage shows in status, metrics and log, with details only for operators', async () => {
  const tokens = [
    {
      name: 'operator',
      sha256: hashToken('operator'),
      grants: [{ topics: '*', rights: ['admin'] }],
    },
    { name: 'clerk', sha256: hashToken('clerk'), grants: [] },
  ]
  await using served = await serve({ 'auth.tokens': tokens }, hurried)
  const get = (path: string, token: string) =>
    served.get(path, { authorization: `Bearer ${token}` })
  await disconnect()
  await served.server.log.append('orders', 'Faust')
  await until(async () =>
    expect((await get('/metrics', 'clerk')).text).toContain('\ngoethe_bucket_failing 1'),
  )
  expect((await get('/v1/status', 'operator')).json['bucket']).toMatchObject({
    url: bucket,
    error: { message: expect.stringContaining(bucket) },
  })
  const { text, json } = await get('/v1/status', 'clerk')
  expect(json['bucket'].error.code).toMatch(/^GOETHE_/)
  expect(text).not.toContain('mounted')
  await reconnect()
  await until(() =>
    expect(JSON.stringify(served.lines)).toMatch(/the bucket failed.*bucket works again/),
  )
  await until(async () =>
    expect((await get('/metrics', 'clerk')).text).toContain('goethe_bucket_failing 0'),
  )
})

test('with durability bucket, a server serves reads during an outage, and writes after it', async () => {
  await using served = await serve({ durability: 'bucket' }, hurried)
  const { log } = served.server
  await log.append('orders', 'Faust')
  await disconnect()
  const appended = log.append('orders', 'Egmont')
  await until(() => expect(JSON.stringify(served.lines)).toContain('the bucket failed'))
  expect(await texts(served)).toEqual(['Faust'])
  await reconnect()
  await appended
  expect(await texts(served)).toEqual(['Faust', 'Egmont'])
})

test('a server that stops before the bucket has its writes says so', async () => {
  await using served = await serve({ 'bucket.intervalMs': '1h' }, hurried)
  await served.server.log.append('orders', 'Faust')
  await disconnect()
  await served.server.stop()
  expect((await served.server.stopped)?.message).toContain(bucket)
  await using forgetful = await startTestServer({ flags: { data: served.folder.path } })
  expect(JSON.stringify(forgetful.lines)).toContain('nothing is copied')
})

test.each([
  [{ bucket: 's3://a:mephisto@b/c' }, 'bucket.url must be'],
  [
    { bucket: 's3://b', 'bucket.endpoint': 'http://a:mephisto@127.0.0.1' },
    'bucket.endpoint must be',
  ],
  [{ durability: 'bucket' }, 'without bucket.url'],
  [{ bucket: 's3://b', 'bucket.replica': true, 'bucket.takeOver': true }, 'never writes'],
])('the settings %j are refused, and no password is repeated', (flags, problem) => {
  expect(() => defaultConfig(flags)).toThrow(problem)
  expect(() => defaultConfig(flags)).not.toThrow('mephisto')
})
