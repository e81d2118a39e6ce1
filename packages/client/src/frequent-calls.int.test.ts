/** Frequent calls share a stream by default, which must change no result. stream-calls.int.test.ts tests the stream itself. */
import { GoetheError } from '@goethe/core'
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { Cursor } from '../../core/src/level/cursor/cursor.js'
import { everybody } from '../../server/src/identity.js'
import { recordSpans } from '../../server/tests-support/recorded-spans.js'
import { codeOf, holdCommits, reader, start } from '../tests-support/short-calls.js'
import { TestServer } from '../tests-support/test-server.js'

afterEach(() => {
  vi.useRealTimers()
  vi.restoreAllMocks()
})

async function repeat(count: number, call: () => Promise<unknown>): Promise<void> {
  for (let left = count; left > 0; left--) await call()
}

/** Resolves when the cursor has a session at its first event, and the stream takes calls. */
async function startStreaming(...args: Parameters<typeof start>) {
  const started = await start(...args)
  const { seek, commit, unary } = started
  await commit(1)
  let before: number
  do {
    before = unary().length
    await seek()
  } while (unary().length > before)
  return { ...started, unary: () => unary().slice(before) }
}

describe('a stream opens', () => {
  it('with the tenth call within ten seconds', async () => {
    const { seek, streams, clock } = await start({})
    await repeat(9, seek)
    clock.advance(10_001)
    await repeat(9, seek)
    clock.advance(9000)
    expect(streams).not.toHaveBeenCalled()
    await seek()
    expect(streams).toHaveBeenCalledOnce()
  })

  it('for no calls whose tokens change all the time', async () => {
    let count = 0
    const { seek, streams } = await start({ token: () => ['root', 'reader'][count++ % 2]! })
    await repeat(30, seek)
    expect(streams).not.toHaveBeenCalled()
  })

  it('only for its own token', async () => {
    let token = 'root'
    const { seek, streams, unary } = await startStreaming({ token: () => token })
    await repeat(15, async () => {
      token = 'stranger'
      expect(await codeOf(seek())).toBe('GOETHE_FORBIDDEN')
      token = 'root'
      await seek()
    })
    expect([streams.mock.calls.length, unary().length]).toEqual([1, 15])
  })

  it('once a minute on a connection that has too few places', async () => {
    const { seek, client, streams, unary, clock } = await start(
      {},
      { 'limits.streamsPerConnection': 1 },
    )
    await repeat(40, seek)
    expect(await client.describe('orders')).toMatchObject({ count: 200 })
    expect([streams.mock.calls.length, unary().length]).toEqual([1, 41])
    clock.advance(60_000)
    await repeat(10, seek)
    expect(streams).toHaveBeenCalledTimes(2)
  })
})

describe('behind a gateway', () => {
  it.for(['refuse', 'buffer'] as const)('no call waits if it will %s the stream', async (mode) => {
    const { commit, gateway, streams, unary, position } = await start({}, {}, true)
    gateway.mode = mode
    let sequence = 0
    await repeat(40, () => commit(++sequence))
    expect([streams.mock.calls.length, unary().length, await position()]).toEqual([1, 40, 40])
  })

  it.for(['up', 'down'] as const)(
    'calls go on if it silently drops what goes %s',
    async (direction) => {
      const { commit, seek, gateway, clock, streams, position } = await startStreaming({}, {}, true)
      gateway.drop(direction)
      const lost = Promise.all([codeOf(commit(2)), seek(7)])
      await expect.poll(position).toBe(direction === 'up' ? 1 : 2)
      clock.advance(1000)
      // Later calls do not wait for the ping.
      await commit(3)
      clock.advance(5000)
      expect(await lost).toMatchObject(['OK', { sequence: 7 }])
      await repeat(20, seek)
      expect([streams.mock.calls.length, await position()]).toEqual([1, 3])
    },
  )

  it.for([
    { deadlineMs: 30_000, commits: 100 },
    { deadlineMs: 4000, commits: 1 },
  ])('$commits dropped commits go on within $deadlineMs ms', async ({ deadlineMs, commits }) => {
    const { commit, gateway, clock, streams, position } = await startStreaming(
      { deadlineMs },
      {},
      true,
    )
    const write = vi.spyOn(streams.mock.results[0]!.value, 'write')
    gateway.drop('up')
    const lost = Array.from({ length: commits }, (_, at) => codeOf(commit(at + 2)))
    await expect.poll(() => write.mock.calls.length).toBeGreaterThan(0)
    clock.advance(deadlineMs / 2)
    expect(new Set(await Promise.all(lost))).toEqual(new Set(['OK']))
    expect(await position()).toBe(commits + 1)
  })
})

it('a stream outlasts the pauses between bursts of calls', async () => {
  const { seek, streams, unary, clock } = await startStreaming({})
  await repeat(3, async () => {
    clock.advance(9000)
    await repeat(3, seek)
  })
  expect([streams.mock.calls.length, unary()]).toEqual([1, []])
})

it('a client that leaves its idle streams open counts as no failure', async () => {
  const { client, proxy, endedStreams } = await startStreaming({})
  await client.append('orders', 'a')
  proxy.cut()
  await expect.poll(() => endedStreams.toSorted()).toEqual(['AppendStream OK', 'ReadPages OK'])
})

it('a slow commit runs once, and holds up no other call', async () => {
  const { commit, seek, clock, streams, unary } = await startStreaming({})
  const held = holdCommits()
  const slow = codeOf(commit(2))
  await held.stored()
  await repeat(10, async () => {
    const answer = new Promise((resolve) => streams.mock.results[0]!.value.once('data', resolve))
    clock.advance(1000)
    await answer
  })
  expect(await seek(7)).toMatchObject({ sequence: 7 })
  held.release()
  expect([await slow, held.calls.mock.calls.length, unary()]).toEqual(['OK', 1, []])
})

it('a deadline holds to the millisecond', async () => {
  const { commit, clock, streams, unary } = await startStreaming({ deadlineMs: 10_100 })
  const held = holdCommits()
  const ended = vi.fn<(code: string) => void>()
  const late = codeOf(commit(2)).then(ended)
  await held.stored()
  await repeat(10, async () => {
    const answer = new Promise((resolve) => streams.mock.results[0]!.value.once('data', resolve))
    clock.advance(1000)
    await answer
  })
  clock.advance(99)
  await held.stored()
  expect(ended).not.toHaveBeenCalled()
  clock.advance(1)
  await late
  expect([ended.mock.calls, unary()]).toEqual([[['GOETHE_DEADLINE']], []])
})

it('calls go on when their token expires and the function has a new one', async () => {
  let token = 'root'
  const { seek, commit, callers, nowMs, serverClock, position } = await start({
    token: () => token,
  })
  callers.set((token = 'short'), { ...everybody, expiresAtMs: nowMs() + 1000 })
  await repeat(30, seek)
  await commit(1)
  serverClock.advance(1000)
  expect(await codeOf(commit(2))).toBe('GOETHE_UNAUTHENTICATED')
  token = 'root'
  await commit(3)
  expect(await position()).toBe(3)
})

it('each call in the stream has the current rights, and counts under its method', async () => {
  const { seek, commit, cursor, callers, recorded, unary } = await startStreaming({})
  recorded.length = 0
  await seek()
  await cursor.read({ limit: 1 }).toArray()
  callers.set('root', reader)
  await codeOf(commit(2))
  expect(recorded).toEqual(['Seek OK', 'OpenCursor OK', 'CommitCursor GOETHE_FORBIDDEN'])
  expect(unary()).toEqual([])
})

it('a commit in flight runs once when the server stops, and later ones reach the next server', async () => {
  const { commit, server, proxy, log, position } = await startStreaming({ clock: undefined })
  const next = await TestServer.start(log)
  onTestFinished(() => next.stop(0))
  const held = holdCommits()
  const inFlight = codeOf(commit(2))
  await held.stored()
  proxy.target = next.port
  const stopped = server.stop()
  await proxy.nextPass('down')
  held.release()
  expect([await inFlight, held.calls.mock.calls.length]).toEqual(['OK', 1])
  await commit(3)
  await stopped
  expect(await position()).toBe(3)
})

it('a call within a trace stays in it, and the others get traces of their own', async () => {
  const { inTrace, tracesOf } = recordSpans()
  const { seek, unary } = await startStreaming({})
  await repeat(2, seek)
  const traceId = await inTrace(() => repeat(2, seek))
  const traces = tracesOf('goethe.v1.EventLog/Seek').slice(-4)
  expect(traces.slice(2)).toEqual([traceId, traceId])
  expect([new Set(traces).size, unary()]).toEqual([3, ['Seek', 'Seek']])
})

it('calls need no timer, so fake timers do not stop them', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'Date', 'performance'] })
  const { cursor, position, unary } = await startStreaming({ clock: undefined })
  await repeat(5, async () => cursor.commit((await cursor.read({ limit: 10 }).toArray()).at(-1)!))
  expect([await position(), unary()]).toEqual([51, []])
})

describe('lookups', () => {
  it('share the stream, and have the results of single calls', async () => {
    const { client, cursor, log, unary } = await startStreaming({})
    const results = [client.describe('orders'), client.topics(), client.cursors(), cursor.lag()]
    const expected = [log.describe('orders'), log.topics(), log.cursors(), Promise.resolve(199)]
    expect(await Promise.all(results)).toEqual(await Promise.all(expected))
    expect(await codeOf(client.describe('missing'))).toBe('GOETHE_TOPIC_NOT_FOUND')
    expect(unary()).toEqual([])
  })

  it('leave room for commits if they are slow', async () => {
    const { cursor, commit, position } = await startStreaming({})
    let release!: (lag: number) => void
    const lag = vi
      .spyOn(Cursor.prototype, 'lag')
      .mockReturnValue(new Promise((resolve) => (release = resolve)))
    const slow = Promise.all(Array.from({ length: 70 }, () => cursor.lag()))
    await expect.poll(() => lag.mock.calls.length).toBe(70)
    await commit(2)
    release(0)
    await slow
    expect(await position()).toBe(2)
  })
})

describe('a cursor that polls', () => {
  it('needs one message for a read, and keeps its session', async () => {
    const { cursor, log, streams, unary } = await startStreaming({})
    await cursor.read({ limit: 1 }).toArray()
    const write = vi.spyOn(streams.mock.results[0]!.value, 'write')
    const commit = vi.spyOn(Cursor.prototype, 'commit')
    for (const first of [2, 12]) {
      const events = await cursor.read({ limit: 10 }).toArray()
      expect(events).toEqual(await log.read('orders', { from: first, limit: 10 }).toArray())
      await cursor.commit(events.at(-1)!)
    }
    const sessions = commit.mock.contexts.map((one) => (one as Cursor).session)
    expect(sessions).toEqual([expect.any(Number), sessions[0]])
    expect([write.mock.calls.length, streams.mock.calls.length, unary()]).toEqual([4, 1, []])
  })

  it('makes the server check its page with the object that has taken it over', async () => {
    const { cursor } = await startStreaming({})
    const begin = vi.spyOn(Cursor.prototype, 'begin')
    const missedTo = vi.spyOn(Cursor.prototype, 'missedTo')
    await cursor.read().toArray()
    expect(missedTo).toHaveBeenCalledOnce()
    expect(missedTo.mock.contexts[0]).toBe(begin.mock.contexts[0])
  })

  it('fences a failed commit that arrives after its next read has begun', async () => {
    const { cursor, commit, events } = await startStreaming({})
    await cursor.read({ limit: 1 }).toArray()
    const calls = vi.spyOn(Cursor.prototype, 'commit')
    calls.mockRejectedValueOnce(new GoetheError('GOETHE_DEADLINE', 'A gateway has given up'))
    await codeOf(commit(50))
    expect(await cursor.read({ limit: 1 }).toArray()).toMatchObject([{ sequence: 2 }])
    expect(await codeOf((calls.mock.contexts[0] as Cursor).commit(events[49]!))).toBe(
      'GOETHE_FENCED',
    )
  })

  it('gets only matching events, also beyond the first page', async () => {
    const { client, log, unary } = await startStreaming({})
    const payload = 'x'.repeat(30_000)
    for (let at = 0; at < 12; at++)
      await log.append(`big-${at % 2}`, { type: at % 3 ? 'A' : 'B', payload })
    const [topics, match] = [{ prefix: 'big-' }, { types: ['A'] }]
    const events = await client.cursor(topics, 'large', { match }).read().toArray()
    expect(events.map(({ id }) => id)).toEqual(
      (await log.read(topics, { match }).toArray()).map(({ id }) => id),
    )
    expect(events).toHaveLength(8)
    expect(unary()).not.toContain('OpenCursor')
  })
})
