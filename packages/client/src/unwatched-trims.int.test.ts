/** A trim comes while a live read has no connection, so that no server sees it overtake the read. */
import type { BasicLogApi, EventLog, LogEvent, ReadOptions, ReadTopics } from '@goethe/core'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { TcpProxy } from '../tests-support/tcp-proxy.js'
import { TestServer, memoryLog } from '../tests-support/test-server.js'
import { WebServer } from '../tests-support/web-server.js'
import { connect } from './index.js'
import { connect as connectWeb } from './web/index.js'

const ways = {
  async gRPC(log: EventLog) {
    const server = await TestServer.start(log)
    const proxy = await TcpProxy.start(server.address)
    return { server, proxy, client: connect(proxy.address) }
  },
  async HTTP(log: EventLog) {
    const server = await WebServer.start(log)
    const proxy = await TcpProxy.start(server.url)
    return { server, proxy, client: connectWeb(`http://127.0.0.1:${proxy.port}`) }
  },
}

const selections: ReadTopics[] = [['shop/orders', 'shop/invoices'], { prefix: 'shop/' }, '*']

const missed = (topic: string) => ({ code: 'GOETHE_EVENT_NOT_FOUND', details: { topic } })

describe.each(Object.keys(ways) as (keyof typeof ways)[])('a follower over %s', (way) => {
  async function setUp() {
    const log = await memoryLog()
    const { server, proxy, client } = await ways[way](log)
    onTestFinished(async () => {
      await client.close()
      await proxy.stop()
      await server.stop(0)
      await log.close()
    })
    const offline = async (change: () => Promise<unknown>): Promise<void> => {
      proxy.refuse()
      proxy.cut()
      await change()
      proxy.heal()
    }
    const follow = (topics: ReadTopics, options?: ReadOptions) => {
      const events = (client as BasicLogApi).read(topics, { ...options, follow: true })
      const iterator = events[Symbol.asyncIterator]()
      return async () => ((await iterator.next()).value as LogEvent).text()
    }
    const empty = (topic: string) => log.trim(topic, { before: 'end' })
    return { log, client, offline, follow, empty }
  }

  test('rejects if a topic of which it has had no event loses a new one', async () => {
    const { log, offline, follow, empty } = await setUp()
    await log.append('shop/orders', 'first')
    const followers = selections.map((topics) => follow(topics))
    for (const next of followers) expect(await next()).toBe('first')
    await offline(async () => {
      await log.append('shop/invoices', 'lost')
      await log.append('shop/orders', 'second')
      await empty('shop/invoices')
    })
    for (const next of followers)
      await expect(next()).rejects.toMatchObject(missed('shop/invoices'))
  })

  test('rejects if its one topic loses the first event after its start', async () => {
    const { log, client, offline, follow, empty } = await setUp()
    const next = follow('shop/orders', { from: 'end' })()
    // An append of this client waits until the read knows its start.
    await client.append('other', 'event')
    await offline(async () => {
      await log.append('shop/orders', 'lost')
      await empty('shop/orders')
      await log.append('shop/orders', 'second')
    })
    await expect(next).rejects.toMatchObject(missed('shop/orders'))
  })

  test('rejects if it began at the next sequence, or if dead letters are trimmed', async () => {
    const { log, client, offline, follow, empty } = await setUp()
    await log.append('jobs', 'first')
    const withLetters = [
      follow(['jobs', 'jobs/dead-letters']),
      follow({ prefix: 'job' }, { deadLetters: true }),
    ]
    for (const next of withLetters) expect(await next()).toBe('first')
    const fromSequence = follow('jobs', { from: 2 })()
    fromSequence.catch(() => undefined)
    // This read has begun after the other one, on the same server.
    const later = follow('jobs')
    expect(await later()).toBe('first')
    await client.topics()
    await offline(async () => {
      await log.append('jobs/dead-letters', 'lost', { keepRecords: true })
      await empty('jobs/dead-letters')
    })
    for (const next of withLetters)
      await expect(next()).rejects.toMatchObject(missed('jobs/dead-letters'))
    await offline(async () => {
      await log.append('jobs', 'lost')
      await empty('jobs')
      await log.append('jobs', 'third')
    })
    await expect(fromSequence).rejects.toMatchObject(missed('jobs'))
  })

  test('asks for trims when it has reconnected, and not at a later event', async () => {
    const { log, offline, follow } = await setUp()
    await log.append('shop/orders', 'first')
    const next = follow({ prefix: 'shop/' })
    expect(await next()).toBe('first')
    const topics = vi.spyOn(log, 'topics')
    const second = next()
    await offline(() => Promise.resolve())
    await expect.poll(() => topics.mock.calls.length, { timeout: 20_000 }).toBe(1)
    await log.append('shop/invoices', 'second')
    expect(await second).toBe('second')
    expect(topics).toHaveBeenCalledOnce()
  })

  test.each(['shop/', '*'])('asks once for a long list of topics like %s1', async (prefix) => {
    const { log, offline, follow, empty } = await setUp()
    const list = Array.from({ length: 50 }, (_, at) => `${prefix}${at}`)
    await log.append(list[0]!, 'first')
    const next = follow(list)
    expect(await next()).toBe('first')
    const topics = vi.spyOn(log, 'topics')
    await offline(() => log.append(list[49]!, 'lost').then(() => empty(list[49]!)))
    await expect(next()).rejects.toMatchObject(missed(list[49]!))
    // The HTTP server also looks up each name with a star, which may be a mistaken pattern.
    const checks = topics.mock.calls.filter(([options]) => options?.trimmedAfter !== undefined)
    expect(checks).toHaveLength(1)
  })

  test('ends at once if it is closed while it asks for trims', async () => {
    const { log, client, offline } = await setUp()
    await log.append('shop/orders', 'first')
    const reader = client.read('*', { follow: true })
    const events = reader[Symbol.asyncIterator]()
    await events.next()
    const answer = Promise.withResolvers<string[]>()
    const topics = vi.spyOn(log, 'topics').mockReturnValue(answer.promise)
    const pending = events.next()
    await offline(() => Promise.resolve())
    await expect.poll(() => topics.mock.calls.length, { timeout: 20_000 }).toBe(1)
    await reader.close()
    expect(await pending).toMatchObject({ done: true })
    await client.close()
    answer.resolve([])
  })

  test('goes on after trims of what it has had, of other topics, and before it began', async () => {
    const { log, offline, follow, empty } = await setUp()
    await log.append('shop/orders', 'first')
    await log.append('shop/invoices', 'gone before')
    await empty('shop/invoices')
    const followers = selections.slice(0, 2).map((topics) => follow(topics))
    const skipping = follow('*', { skipTrimmed: true })
    for (const next of [...followers, skipping]) expect(await next()).toBe('first')
    await offline(async () => {
      await log.append('shopping', 'not wanted')
      await Promise.all([empty('shop/orders'), empty('shopping')])
      await log.append('shop/orders', 'second')
    })
    for (const next of [...followers, skipping]) expect(await next()).toBe('second')
  })
})
