import { expect, test } from 'vitest'
import { TestEventSource } from '../../../tests-support/event-source.js'
import { startTestServer } from '../../../tests-support/test-server.js'

const text = { 'content-type': 'text/plain' }
const polled = '/v1/stream/live?offset=now&live=long-poll'
const streamed = '/v1/stream/live?offset=now&live=sse'

/** Resolves once this many readers wait for new events. */
async function waiting(
  { get }: { get: (path: string) => Promise<{ text: string }> },
  count: number,
) {
  const readers = async () =>
    (await get('/metrics')).text.match(/^goethe_\w*tails?\b.* (\d+)$/m)?.[1]
  await expect.poll(readers).toBe(String(count))
}

test('live readers end when the server stops', async () => {
  await using server = await startTestServer()
  await server.send('PUT', '/v1/stream/live', 'x', text)
  await using source = await TestEventSource.open(server.url + streamed)
  expect(await source.event()).toMatchObject({ event: 'control' })
  const poll = server.get(polled)
  await waiting(server, 2)
  const stopped = server.server.stop({ deadlineMs: 10_000 })
  const { status, json } = await poll
  expect([status, json['code']]).toEqual([503, 'GOETHE_UNAVAILABLE'])
  expect(await source.next()).toBeUndefined()
  await stopped
})

test('live readers learn that their stream was deleted', async () => {
  await using server = await startTestServer()
  await server.send('PUT', '/v1/stream/live', 'x', text)
  await using source = await TestEventSource.open(server.url + streamed)
  const poll = server.get(polled)
  await waiting(server, 2)
  await server.send('DELETE', '/v1/stream/live')
  expect((await poll).status).toBe(404)
  expect(await source.event()).toMatchObject({ event: 'control' })
  expect(await source.next()).toBeUndefined()
})

test('a quiet stream of events has heartbeats, and the limit of readers applies', async () => {
  const flags = { keepaliveTimeMs: '1s', limitsTailsPerTopic: 1 }
  await using server = await startTestServer({ flags })
  await server.send('PUT', '/v1/stream/live', 'x', text)
  await using source = await TestEventSource.open(server.url + streamed)
  expect(await source.event()).toMatchObject({ event: 'control' })
  expect(await source.next()).toMatchObject({ comment: 'heartbeat' })
  const { status, headers } = await server.get(polled)
  expect([status, headers.get('retry-after')]).toEqual([429, '1'])
})

test("an empty stream whose name ends with '*' can be read and awaited", async () => {
  await using server = await startTestServer()
  await server.send('PUT', '/v1/stream/five*', '', text)
  expect((await server.get('/v1/stream/five*?offset=-1')).status).toBe(200)
  const poll = server.get('/v1/stream/five*?offset=now&live=long-poll')
  await waiting(server, 1)
  await server.send('POST', '/v1/stream/five*', 'hotel', text)
  expect((await poll).text).toBe('hotel')
})
