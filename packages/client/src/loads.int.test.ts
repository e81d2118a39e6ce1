/** `toArray` gets the events of an entity in one block. */
import type { LogEvent } from '@goethe/core'
import { afterEach, expect, it, vi } from 'vitest'
import { Served, untilConnected } from '../tests-support/served.js'
import { ReadSource } from './read-source.js'

afterEach(() => void vi.restoreAllMocks())

const match = { tags: ['order:7'] }
const contentOf = (events: LogEvent[]) =>
  events.map((event) => [
    event.id,
    event.sequence,
    event.topic,
    event.type,
    event.tags,
    event.metadata,
    event.text(),
  ])

async function withOrders(steps: number, bytes: number): Promise<Served> {
  const served = await Served.start()
  for (let step = 0; step < steps; step++) {
    const event = {
      type: `Step${step % 2}`,
      payload: `${step}`.padEnd(bytes),
      metadata: { step },
      ...match,
    }
    await served.log.append('orders', [event, ...Array<string>(300).fill('other')])
    await served.log.append('order-7', event)
  }
  return served
}

const reads = [
  { topic: 'orders', options: { match } },
  { topic: 'order-7', options: {} },
]

it.for(reads)(
  'gets a short answer from $topic at once, without an iteration in the client',
  async ({ topic, options }) => {
    await using served = await withOrders(10, 10)
    const load = vi.spyOn(ReadSource.prototype, 'load')
    const next = vi.spyOn(ReadSource.prototype, 'next')
    const events = await served.connect().read(topic, options).toArray()
    expect(await load.mock.results[0]!.value).toHaveLength(10)
    expect(next).not.toHaveBeenCalled()
    expect(events).toHaveLength(10)
    expect(contentOf(events)).toEqual(contentOf(await served.log.read(topic, options).toArray()))
  },
)

it.for(reads)(
  'streams a long answer from $topic, which the server does not load',
  async ({ topic, options }) => {
    await using served = await withOrders(100, 5000)
    const load = vi.spyOn(ReadSource.prototype, 'load')
    const events = await served.connect().read(topic, options).toArray()
    expect(await load.mock.results[0]!.value).toBeUndefined()
    expect(contentOf(events)).toEqual(contentOf(await served.log.read(topic, options).toArray()))
  },
)

it('ends a load when its reader closes or its signal fires', async () => {
  await using served = await withOrders(1, 10)
  const client = served.connect()
  await untilConnected(client)
  const reader = client.read('order-7')
  expect(await Promise.all([reader.toArray(), reader.close()])).toEqual([[], undefined])
  const stop = new AbortController()
  const loading = client.read('order-7', { signal: stop.signal }).toArray()
  stop.abort()
  await expect(loading).rejects.toMatchObject({ code: 'GOETHE_ABORTED' })
})
