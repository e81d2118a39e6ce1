import { EventLog, type ReadTopics } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { MemoryLevel } from 'memory-level'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { removals } from '../../../core/tests-support/removals.js'
import { type LiveOptions, type LiveRequest, liveResponse } from './index.js'

let log: EventLog
let firstId: bigint

beforeEach(async () => {
  log = await EventLog.open(new MemoryLevel())
  firstId = (await log.append('orders', ['one', 'two', 'three'])).firstId
  return () => log.close()
})

const requestOf = (query = '', headers = {}): Request =>
  new Request(`http://localhost/live${query}`, { headers })

/** Returns the payloads that a page gets if one more event follows its request. */
async function received(
  request: LiveRequest,
  options?: LiveOptions,
  meanwhile?: () => Promise<unknown>,
): Promise<string[]> {
  const { body } = await liveResponse(log, ['orders', 'other'], request, options)
  await meanwhile?.()
  await log.append('orders', { type: 'Placed', payload: 'new' })
  let text = ''
  for await (const chunk of body!.pipeThrough(new TextDecoderStream()))
    if ((text += chunk).includes('"new"')) break
  return text.match(/(?<="payload":")\w+/g)!
}

it.each<[LiveOptions, string[]]>([
  [{}, ['new']],
  [{ from: 'start' }, ['one', 'two', 'three', 'new']],
  [{ from: 'start', match: { types: ['Placed'] } }, ['new']],
])('with %j, a new page gets %j', async (options, payloads) => {
  expect(await received(requestOf(), options)).toEqual(payloads)
})

it.each<[LiveOptions, string[]]>([
  [{}, ['later', 'new']],
  [{ since: '-1h' }, ['new']],
  [{ from: 'start', since: '-1h' }, ['live', 'new']],
  [{ from: '-1h' }, ['live', 'between', 'later', 'new']],
  [{ from: 'now' }, ['later', 'new']],
])('with %j and imported events, a new page gets %j', async (options, payloads) => {
  const imported = { time: '2019-05-03' }
  await log.trim('orders', { before: 'end' })
  await log.append('orders', 'first', imported)
  await log.append('orders', 'live')
  await log.append('orders', 'between', imported)
  const importLater = () => log.append('orders', 'later', imported)
  expect(await received(requestOf(), options, importLater)).toEqual(payloads)
})

it('begins at a future time only when that has come', async () => {
  const signal = AbortSignal.abort()
  const response = await liveResponse(log, 'orders', requestOf(), { from: '2200-01-01', signal })
  expect(await response.text()).toContain(`id: ${BigInt(Date.UTC(2200, 0)) * 1_000_000n - 1n}\n`)
})

it('sends the pages of a prefix no dead letters', async () => {
  const worker = log.consumer('orders', 'mailer')
  for await (const { nack } of worker) {
    await nack({ permanent: true })
    break
  }
  await log.append('orders/7', 'new')
  const { body } = await liveResponse(log, { prefix: 'orders/' }, requestOf(), { from: 'start' })
  let text = ''
  for await (const chunk of body!.pipeThrough(new TextDecoderStream()))
    if ((text += chunk).includes('"new"')) break
  expect(text.match(/(?<="payload":")\w+/g)).toEqual(['new'])
})

it('resumes after the id in the query', async () => {
  const request = requestOf(`?follow=true&from=after%3A${firstId}`)
  expect(await received(request, { from: 'start' })).toEqual(['two', 'three', 'new'])
})

it('prefers the header to the query', async () => {
  const headers = { 'last-event-id': String(firstId + 1n) }
  expect(await received({ url: `/?from=after:${firstId}`, headers })).toEqual(['three', 'new'])
})

it('sends the first id with data, because Firefox ignores it otherwise', async () => {
  const stopping = new AbortController()
  const response = await liveResponse(log, 'none', requestOf(), { signal: stopping.signal })
  stopping.abort()
  expect(await response.text()).toBe('id: 0\nevent: position\ndata: "0"\nretry: 1000\n\n')
})

it('resumes after a low id if the log has such ids', async () => {
  await log.close()
  log = await EventLog.open(new MemoryLevel(), { clock: manualClock(1_700_000_000_001n) })
  await log.append('orders', ['one', 'two'])
  const request = requestOf('?from=after:1700000000001')
  expect(await received(request, { from: 'start' })).toEqual(['two', 'new'])
})

describe('a page that names an old position', () => {
  const minuteMs = 60_000
  let oldId: bigint

  beforeEach(async () => {
    await log.close()
    const clock = manualClock()
    log = await EventLog.open(new MemoryLevel(), { clock })
    oldId = (await log.append('orders', ['old', 'secret'])).firstId
    clock.advance(2 * minuteMs)
    await log.append('orders', { type: 'Placed', payload: 'recent' })
    clock.advance(59 * minuteMs)
  })

  it('is told to reload if it has missed an event of more than an hour ago', async () => {
    const headers = { 'last-event-id': String(oldId) }
    for (const request of [requestOf('?from=after:0'), requestOf('', headers)]) {
      const text = await (await liveResponse(log, 'orders', request)).text()
      expect(text).toMatch(/^event: reload\ndata: .+\nretry: \d+\n\n$/)
    }
  })

  it('resumes if it has missed only recent events', async () => {
    expect(await received(requestOf(`?from=after:${oldId + 1n}`))).toEqual(['recent', 'new'])
  })

  it('resumes if it has missed only an old event that has arrived recently', async () => {
    const { lastId } = await log.append('orders', 'late', { time: '2019-05-03' })
    expect(await received(requestOf(`?from=after:${lastId - 1n}`))).toEqual(['late', 'new'])
  })

  it("resumes if the old events are before 'since'", async () => {
    await log.append('orders', 'imported', { time: '2019-05-03' })
    expect(await received(requestOf('?from=after:0'), { since: '-1h' })).toEqual(['recent', 'new'])
  })

  it("resumes at an old event only from the time in 'from' on", async () => {
    const request = requestOf(`?from=after:${oldId}`)
    expect(await received(request, { from: '-2h' })).toEqual(['secret', 'recent', 'new'])
    const refused = await liveResponse(log, 'orders', request, { from: '-1h' })
    expect(await refused.text()).toMatch(/^event: reload/)
  })

  it('resumes if the old events do not match', async () => {
    const match = { types: ['Placed'] }
    expect(await received(requestOf('?from=after:0'), { match })).toEqual(['recent', 'new'])
  })

  it('resumes anywhere if the history is public', async () => {
    const request = requestOf(`?from=after:${oldId}`)
    expect(await received(request, { from: 'start' })).toEqual(['secret', 'recent', 'new'])
  })

  it('gets a broken stream and no event if the age cannot be checked', async () => {
    const reader = log.read('orders')
    reader.batches = () => {
      throw new Error('The disk has failed')
    }
    vi.spyOn(log, 'read').mockReturnValueOnce(reader as never)
    const response = await liveResponse(log, 'orders', requestOf('?from=after:0'))
    await expect(response.text()).rejects.toThrow('The disk has failed')
  })
})

it('rejects wrong topics, whatever the position', async () => {
  const response = liveResponse(log, '', requestOf('?from=after:1700000000001'))
  await expect(response).rejects.toThrow('A topic must')
})

const times = ['1700000000', '1700000000001', '1700000000000001']

it.each(['x', '-1', '0x10', '9'.repeat(20), ...times])(
  'has status 400 for the id %s',
  async (id) => {
    for (const request of [requestOf(`?from=after:${id}`), requestOf('', { 'last-event-id': id })])
      expect((await liveResponse(log, 'orders', request)).status).toBe(400)
  },
)

it.each<[string, LiveRequest, string | null, number]>([
  ['a browser on HTTP/1', requestOf('', { connection: 'keep-alive' }), 'close', 1000],
  ['a proxy on HTTP/1', { url: '/', headers: {}, httpVersionMajor: 1 }, 'close', 1000],
  ['HTTP/2', { url: '/', headers: {}, httpVersionMajor: 2 }, null, 10_000],
  ['an unknown version', requestOf(), null, 10_000],
])('a stopping server closes or idles the connection of %s', async (_, request, header, ms) => {
  await log.close()
  const response = await liveResponse(log, 'orders', request, { signal: AbortSignal.abort() })
  expect([response.status, response.headers.get('connection')]).toEqual([200, header])
  expect(await response.text()).toBe(`retry: ${ms}\n\n`)
})

it('rejects if the log is closed although the process is not stopping', async () => {
  await log.close()
  const response = liveResponse(log, 'orders', requestOf())
  await expect(response).rejects.toMatchObject({ code: 'GOETHE_CLOSED' })
})

it('has no body for HEAD', async () => {
  const request = { url: '/', method: 'HEAD', headers: {} }
  expect((await liveResponse(log, 'orders', request)).body).toBeNull()
})

it.each([
  ['request', { url: '/' }, {}],
  ['from', requestOf(), { from: 'seq:1' }],
  ['since', requestOf(), { since: 'yesterday' }],
  ['heartbeatMs', requestOf(), { heartbeatMs: 0 }],
  ['follow', requestOf(), { follow: true }],
])('rejects a wrong %s', async (name, request, options) => {
  const response = liveResponse(log, 'orders', request as never, options as never)
  await expect(response).rejects.toThrow(`'${name}'`)
})

it.each([3, 'end'] as const)('reloads a page that has missed a trim before %s', async (before) => {
  await log.trim('orders', { before })
  const response = await liveResponse(log, 'orders', requestOf(`?from=after:${firstId}`))
  const text = await response.text()
  expect(text).toContain('event: reload')
  expect(text).not.toContain('three')
})

it('goes on for a page that has all trimmed events, or that began after the trim', async () => {
  await log.trim('orders', { before: 'end' })
  const stopped = await liveResponse(log, 'orders', requestOf(), { signal: AbortSignal.abort() })
  expect(await stopped.text()).toContain(`id: ${firstId + 2n}\n`)
  expect(await received(requestOf(`?from=after:${firstId + 2n}`))).toEqual(['new'])
})

describe.each([
  ['a trim', (topic: string) => log.trim(topic, { before: 'end' })],
  ['a deletion', (topic: string) => log.deleteTopic(topic)],
])('after %s of a whole topic', (_, remove) => {
  it.each([
    ['start', 'three'],
    ['-1h', 'three'],
    ['end', 'retry'],
  ])('a page that opens from %s can reconnect', async (from, lastText) => {
    await log.append('other', 'typing')
    await remove('other')
    const { body } = await liveResponse(log, ['orders', 'other'], requestOf(), { from })
    let text = ''
    for await (const chunk of body!.pipeThrough(new TextDecoderStream()))
      if ((text += chunk).includes(lastText)) break
    const id = text.match(/(?<=^id: )\d+/gm)!.at(-1)!
    expect(await received(requestOf(`?from=after:${id}`), { from })).toEqual(['new'])
  })

  it('a page that has missed its events reloads, also if the topic has new ones', async () => {
    await remove('orders')
    await log.append('orders', 'new')
    const response = await liveResponse(log, 'orders', requestOf(`?from=after:${firstId}`))
    expect(await response.text()).toContain('event: reload')
  })
})

describe.each(Object.entries(removals))('after %s in a topic that is new to it', (_, remove) => {
  const selections: [ReadTopics][] = [[['orders', 'sales']], ['*']]

  async function sellAndRemove(): Promise<void> {
    for (let sale = 0; sale < 4; sale++) await log.append('sales', 'sold')
    await remove(log)
    // An erasure makes the log drop the events that it keeps in memory for followers.
    await log.deleteTopic('orders')
    await log.append('orders', 'last')
  }

  it.each(selections)('an open page of %j gets all events or reloads', async (topics) => {
    const { body } = await liveResponse(log, topics, requestOf(), { from: 'start' })
    const chunks = body!.getReader()
    let text = ''
    const readUntil = async (end: RegExp): Promise<void> => {
      while (!end.test(text)) text += new TextDecoder().decode((await chunks.read()).value)
    }
    await readUntil(/"three"/)
    await sellAndRemove()
    await readUntil(/"last"|event: reload/)
    await chunks.cancel()
    expect(text.includes('event: reload') || text.split('"sold"').length === 5).toBe(true)
  })

  it.each(selections)('a page of %j that reconnects reloads', async (topics) => {
    await sellAndRemove()
    const response = await liveResponse(log, topics, requestOf(`?from=after:${firstId + 2n}`))
    expect(await response.text()).toContain('event: reload')
  })
})
