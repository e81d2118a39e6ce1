import { once } from 'node:events'
import { connect } from 'node:net'
import { type Clock, EventLog, type GoetheErrorCode } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { openLog } from '@goethe/store'
import { ClassicLevel } from 'classic-level'
import { describe, expect, test } from 'vitest'
import { FaultyLevel, holdNextWrite } from '../../core/tests-support/faulty-level.js'
import { TestEventSource } from '../tests-support/event-source.js'
import { tempFolder } from '../tests-support/temp-folder.js'
import { startTestServer } from '../tests-support/test-server.js'
import type { Config } from './config/config.js'
import { defaultConfig } from './config/read-config.js'
import { startServer } from './goethe.js'
import { createLogger } from './observe/log-writer.js'

const mebibyte = 1024 * 1024
const silent = createLogger({ level: 'silent', format: 'json' })
const ports = { 'grpc-port': 0, 'http-port': 0 }

/** Waits for a condition without an event of its own, by turns of the event loop. */
async function until(condition: () => boolean | Promise<boolean>): Promise<void> {
  while (!(await condition())) await new Promise((resolve) => setImmediate(resolve))
}

/** A store that fails when the test says so. Each time it is opened, it starts without faults. */
class FaultyStore {
  level!: FaultyLevel
  opened = 0
  readonly #path: string
  readonly #clock: Clock

  constructor(path: string, clock: Clock) {
    this.#path = path
    this.#clock = clock
  }

  open(): Promise<EventLog> {
    this.opened++
    this.level = new FaultyLevel(new ClassicLevel(this.#path))
    return EventLog.open(this.level, { clock: this.#clock })
  }
}

describe('a disk with too little space', () => {
  test('accepts no appends until more than the reserve is free again', async () => {
    const clock = manualClock(new Date())
    let freeBytes = 2000 * mebibyte
    const space = () => Promise.resolve({ freeBytes, totalBytes: 4000 * mebibyte })
    await using server = await startTestServer({ clock, space })
    const append = () => server.send('POST', '/v1/topics/a/events', 'x')
    const look = async (expected: string) => {
      clock.advance(5000)
      await until(() => server.server.storeState.type === expected)
    }
    expect((await append()).status).toBe(200)

    freeBytes = 100 * mebibyte
    await look('read-only')
    const refused = await append()
    expect(refused).toMatchObject({
      status: 503,
      json: { code: 'GOETHE_READ_ONLY', details: { retryDelayMs: 5000 } },
    })
    expect(refused.headers.get('retry-after')).toBe('5')
    for (const part of ['100.0 MiB free', 'reserve of 512 MiB']) {
      expect(refused.json['message']).toContain(part)
    }
    // Only the server's log names the directory.
    expect(refused.json['message']).not.toContain(server.folder.path)
    expect(server.lines).toContainEqual(
      expect.objectContaining({ msg: refused.json['message'], data: server.folder.path }),
    )
    const ready = await server.get('/readyz')
    expect(ready).toMatchObject({ status: 200, json: { ready: true, store: 'read-only' } })
    expect(ready.json['reasons'][0]).toContain('100.0 MiB free')
    expect((await server.get('/metrics')).text).toContain('goethe_log_writable 0')
    // Reads still work, and so do writes that free space.
    expect((await server.get('/v1/topics/a/events')).json['events']).toHaveLength(1)
    expect((await server.send('DELETE', '/v1/topics/a')).status).toBe(200)

    // Slightly more than the reserve is not enough, because the space would soon be short again.
    freeBytes = 520 * mebibyte
    clock.advance(5000)
    await until(async () =>
      (await server.get('/metrics')).text.includes(`_free_bytes ${freeBytes}`),
    )
    expect((await append()).status).toBe(503)
    freeBytes = 600 * mebibyte
    await look('open')
    expect((await append()).status).toBe(200)
  })

  test('does not prevent the start, and the log is read-only', async () => {
    const space = () => Promise.resolve({ freeBytes: 1, totalBytes: 2 })
    await using server = await startTestServer({ space })
    expect((await server.send('POST', '/v1/topics/a/events', 'x')).json['code']).toBe(
      'GOETHE_READ_ONLY',
    )
  })

  test('does not stop appends if its free space cannot be determined', async () => {
    const space = () => Promise.reject(new Error('ENOSYS'))
    await using server = await startTestServer({ space })
    expect((await server.send('POST', '/v1/topics/a/events', 'x')).status).toBe(200)
    expect(server.lines.some(({ msg }) => msg === 'The free disk space cannot be determined')).toBe(
      true,
    )
  })
})

describe('a failed write', () => {
  test('reopens the log once there is space, with all acknowledged events', async () => {
    await using folder = await tempFolder()
    const clock = manualClock(new Date())
    const store = new FaultyStore(folder.path, clock)
    let freeBytes = 2000 * mebibyte
    const space = () => Promise.resolve({ freeBytes, totalBytes: 4000 * mebibyte })
    await using server = await startTestServer({ clock, space, openLog: () => store.open() })
    const append = (payload: string) => server.send('POST', '/v1/topics/a/events', payload)
    await append('1')
    await using source = await TestEventSource.open(`${server.url}/v1/topics/a/events`)
    await source.event()

    freeBytes = 0
    store.level.faults.write = () => Promise.reject(new Error('No space left on device'))
    expect((await append('2')).json['code']).toBe('GOETHE_WRITE_FAILED')
    expect(server.server.storeState).toMatchObject({ type: 'failed' })
    // This append was certainly not executed.
    expect((await append('3')).json).toMatchObject({ code: 'GOETHE_READ_ONLY' })
    expect((await server.get('/v1/topics/a/events')).json['events']).toHaveLength(1)
    expect(await server.get('/readyz')).toMatchObject({
      status: 503,
      json: { reasons: [expect.stringContaining('No space left on device')] },
    })
    clock.advance(5000)
    await until(async () => (await server.get('/metrics')).text.includes('_free_bytes 0'))
    expect(store.opened).toBe(1)

    // Below the reserve it opens for trims.
    freeBytes = 200 * mebibyte
    clock.advance(5000)
    await until(() => server.server.storeState.type === 'read-only')
    expect(
      (
        await server.send('POST', '/v1/topics/a/trim', '{"before":"seq:1"}', {
          'content-type': 'application/json',
        })
      ).status,
    ).toBe(200)

    freeBytes = 2000 * mebibyte
    clock.advance(5000)
    await until(() => server.server.storeState.type === 'open')
    expect(store.opened).toBe(2)
    // The reader's stream ends with the error, and the reader finds all events when it reconnects.
    expect((await source.event())?.data).toContain('GOETHE_WRITE_FAILED')
    expect(await source.event()).toBeUndefined()
    expect((await append('4')).status).toBe(200)
    const { json } = await server.get('/v1/topics/a/events')
    expect(json['events'].map(({ payload }: { payload: string }) => payload)).toEqual(['1', '4'])
    expect((await server.get('/readyz')).status).toBe(200)
  })

  test('a log that cannot be reopened is tried again each time', async () => {
    await using folder = await tempFolder()
    const clock = manualClock(new Date())
    const store = new FaultyStore(folder.path, clock)
    let attempts = 0
    const openLog = () => (++attempts === 2 ? Promise.reject(new Error('IO error')) : store.open())
    await using server = await startTestServer({ clock, openLog })
    store.level.faults.write = () => Promise.reject(new Error('IO error'))
    await server.send('POST', '/v1/topics/a/events', 'x')
    clock.advance(5000)
    await until(() => server.lines.some(({ msg }) => msg === 'The log could not be opened again'))
    expect(await server.get('/v1/topics')).toMatchObject({
      status: 503,
      json: { code: 'GOETHE_UNAVAILABLE' },
    })
    clock.advance(5000)
    await until(() => server.server.storeState.type === 'open')
    expect(attempts).toBe(3)
  })

  test('a damaged store stays open for reading', async () => {
    await using folder = await tempFolder()
    const clock = manualClock(new Date())
    const store = new FaultyStore(folder.path, clock)
    await using server = await startTestServer({ clock, openLog: () => store.open() })
    await server.send('POST', '/v1/topics/a/events', 'x')
    store.level.faults.write = () =>
      Promise.reject(new Error('Corruption: block checksum mismatch'))
    await server.send('POST', '/v1/topics/a/events', 'y')
    const ready = await server.get('/readyz')
    expect(ready).toMatchObject({ status: 200, json: { store: 'read-only' } })
    expect(ready.json['reasons'][0]).toContain('damaged')
    clock.advance(5000)
    expect((await server.get('/v1/topics/a/events')).json['events']).toHaveLength(1)
    expect(store.opened).toBe(1)
  })
})

describe('stopping', () => {
  test('accepted work is finished and acknowledged', async () => {
    await using folder = await tempFolder()
    const level = new FaultyLevel(new ClassicLevel(folder.path))
    await using server = await startTestServer({ openLog: () => EventLog.open(level) })
    const { held, release } = holdNextWrite(level)
    const append = server.send('POST', '/v1/topics/a/events', 'x')
    await held
    const stopped = server.server.stop()
    // A second call returns the same promise.
    expect(server.server.stop()).toBe(stopped)
    release()
    expect(await append).toMatchObject({ status: 200, json: { count: 1 } })
    await stopped
    expect(server.lines.at(-1)).toMatchObject({ msg: 'Goethe has stopped' })
    await expect(fetch(`${server.url}/livez`)).rejects.toThrow('fetch failed')
    await using log = await EventLog.open(new ClassicLevel(folder.path))
    expect(await log.read('a').toArray()).toHaveLength(1)
  })

  test('an open connection learns that the server stops and is not ready', async () => {
    await using folder = await tempFolder()
    const level = new FaultyLevel(new ClassicLevel(folder.path))
    await using server = await startTestServer({ openLog: () => EventLog.open(level) })
    const { port } = new URL(server.url)
    const socket = connect(Number(port), '127.0.0.1')
    const text = readAll(socket)
    const { held, release } = holdNextWrite(level)
    // Pipelined: the second request waits for the first, and by then the server is stopping.
    socket.write(
      'POST /v1/topics/a/events HTTP/1.1\r\nhost: localhost\r\ncontent-length: 1\r\n\r\nx',
    )
    await held
    const stopped = server.server.stop()
    socket.write('GET /readyz HTTP/1.1\r\nhost: localhost\r\n\r\n')
    release()
    await stopped
    expect(await text).toContain('HTTP/1.1 200 OK')
  })

  test('work that does not end within the deadline is cut off', async () => {
    await using folder = await tempFolder()
    const clock = manualClock(new Date())
    const level = new FaultyLevel(new ClassicLevel(folder.path))
    await using server = await startTestServer({ clock, openLog: () => EventLog.open(level) })
    const { held, release } = holdNextWrite(level)
    const append = server.send('POST', '/v1/topics/a/events', 'x').catch((error: unknown) => error)
    await held
    const stopped = server.server.stop({ deadlineMs: 1000 })
    clock.advance(1000)
    expect(await append).toBeInstanceOf(Error)
    release()
    await stopped
  })
})

describe('starting', () => {
  test('a host name to listen on is resolved to one address', async () => {
    await using server = await startTestServer({ flags: { httpHost: 'localhost' } })
    const { host, port } = server.server.addresses.http
    const named = host.includes(':') ? `[${host}]` : host
    expect((await fetch(`http://${named}:${port}/livez`)).status).toBe(200)
  })

  test('a directory that another server has open leaves nothing running', async () => {
    await using server = await startTestServer()
    const config = defaultConfig({ data: server.folder.path, ...ports })
    const lines: string[] = []
    const logger = createLogger(config.log, { write: (line: string) => void lines.push(line) })
    await expect(startServer(config, { logger })).rejects.toMatchObject({
      code: 'GOETHE_LOCKED' satisfies GoetheErrorCode,
      message: expect.stringContaining(String(process.pid)),
    })
    // A server that never ran does not log that it has stopped.
    expect(lines.filter((line) => line.includes('has stopped'))).toEqual([])
  })

  test('a cluster member does not start with the log of a single server', async () => {
    await using folder = await tempFolder()
    await (await EventLog.open(new ClassicLevel(folder.path))).close()
    const single = defaultConfig({ data: folder.path, ...ports })
    const config: Config = { ...single, cluster: { ...single.cluster, mode: 'etcd' } }
    await expect(startServer(config, { logger: silent })).rejects.toMatchObject({
      code: 'GOETHE_INVALID_STORE',
      message: expect.stringContaining('contains the log of a single server'),
    })
  })

  test('an occupied port is named, and the log is closed again', async () => {
    await using server = await startTestServer()
    await using folder = await tempFolder()
    const { port } = server.server.addresses.http
    const config = defaultConfig({ data: folder.path, 'grpc-port': 0, 'http-port': port })
    await expect(startServer(config, { logger: silent })).rejects.toMatchObject({
      code: 'GOETHE_UNAVAILABLE',
      message: expect.stringContaining(`127.0.0.1:${port} (http.host, http.port)`),
    })
    await using _log = await openLog(folder.path)
  })

  test('an occupied gRPC port logs no closed HTTP connections, because there are none', async () => {
    await using server = await startTestServer()
    await using folder = await tempFolder()
    const { port } = server.server.addresses.grpc
    const config = defaultConfig({ data: folder.path, 'grpc-port': port, 'http-port': 0 })
    const lines: string[] = []
    const logger = createLogger(config.log, { write: (line: string) => void lines.push(line) })
    await expect(startServer(config, { logger })).rejects.toMatchObject({
      message: expect.stringContaining(`127.0.0.1:${port} (grpc.host, grpc.port)`),
    })
    expect(lines.map((line) => JSON.parse(line).msg)).toContain('HTTP listens')
    expect(lines.filter((line) => line.includes('shutdown deadline'))).toEqual([])
  })
})

describe('the caller', () => {
  test('is identified for each request, and gets its own log', async () => {
    await using server = await startTestServer({
      identify: ({ authorization }) => Promise.resolve({ name: String(authorization), grants: [] }),
      logFor: (log, { name }) => {
        return new Proxy(log, {
          get: (target, key) => {
            if (key === 'topics') return () => Promise.resolve([name])
            const value: unknown = Reflect.get(target, key, target)
            return typeof value === 'function' ? value.bind(target) : value
          },
        })
      },
    })
    const { json } = await server.get('/v1/topics', { authorization: 'Bearer x' })
    expect(json).toEqual({ topics: ['Bearer x'] })
  })

  test('can send limits.requestsPerSecond requests', async () => {
    const clock = manualClock(new Date())
    await using server = await startTestServer({ clock, flags: { limitsRequestsPerSecond: 2 } })
    const statuses = [await ask(), await ask(), await ask()]
    expect(statuses).toEqual([200, 200, 429])
    clock.advance(1000)
    expect(await ask()).toBe(200)
    async function ask(): Promise<number> {
      return (await server.get('/v1/topics')).status
    }
  })
})

async function readAll(socket: ReturnType<typeof connect>): Promise<string> {
  let text = ''
  socket.setEncoding('utf8').on('data', (chunk: string) => (text += chunk))
  await once(socket, 'close')
  return text
}
