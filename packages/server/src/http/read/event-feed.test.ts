import { GoetheError, type LogEvent } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { expect, test, vi } from 'vitest'
import { eventFeed } from './event-feed.js'

test('heartbeats of a quiet feed leave nothing on the promise that it waits for', async () => {
  const clock = manualClock()
  // No event is ever appended to the topic.
  const nothing = new Promise<IteratorResult<LogEvent[]>>(() => undefined)
  const waits = vi.spyOn(nothing, 'then')
  const batches: AsyncIterableIterator<LogEvent[]> = {
    next: () => nothing,
    [Symbol.asyncIterator]: () => batches,
  }
  const feed = eventFeed(batches, {
    format: 'ndjson',
    payload: 'text',
    clock,
    heartbeatMs: 1000,
    stopping: new AbortController().signal,
    onRead: () => undefined,
    onError: () => undefined,
  })
  // The empty chunk sends the headers.
  expect((await feed.next()).value).toBe('')
  for (let heartbeat = 0; heartbeat < 5; heartbeat++) {
    const next = feed.next()
    // The feed starts to wait in the next turn.
    await new Promise((resolve) => setImmediate(resolve))
    clock.advance(1000)
    expect(await next).toEqual({ done: false, value: '\n' })
  }
  expect(waits).toHaveBeenCalledOnce()
})

test.each([
  ['GOETHE_UNAVAILABLE', AbortSignal.abort()],
  ['GOETHE_CLOSED', new AbortController().signal],
])('a feed that is cut short before its end says %s', async (code, stopping) => {
  const batches: AsyncIterableIterator<LogEvent[]> = {
    next: () => Promise.reject(new GoetheError('GOETHE_CLOSED', 'The log is closed')),
    [Symbol.asyncIterator]: () => batches,
  }
  const feed = eventFeed(batches, {
    format: 'ndjson',
    payload: 'text',
    clock: manualClock(),
    heartbeatMs: undefined,
    stopping,
    onRead: () => undefined,
    onError: () => undefined,
  })
  expect(JSON.parse((await feed.next()).value)).toMatchObject({ problem: { code } })
})
