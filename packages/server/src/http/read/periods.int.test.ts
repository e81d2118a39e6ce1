/** Events out of order, for callers without a client. */
import { expect, onTestFinished, test } from 'vitest'
import { onEachStore } from '../../../tests-support/each-store.js'
import type { TestServer } from '../../../tests-support/test-server.js'

const events = '/v1/topics/scans/events'
const may = `${events}?since=2019-05-01&until=2019-06-01`

interface EventJson {
  payload: string
}

onEachStore(({ startTestServer }) => {
  /** Each payload begins with its day in May. The first two are in order. */
  async function withScans(): Promise<TestServer> {
    const server = await startTestServer()
    onTestFinished(() => server[Symbol.asyncDispose]())
    for (const name of ['2', '6', '4', '1', '4b', '8'])
      await server.send('POST', `${events}?time=2019-05-0${name[0]}`, name)
    return server
  }

  async function pagesOf(server: TestServer, path: string, first?: string): Promise<string> {
    const names: string[] = []
    let from = first
    do {
      const { json } = await server.get(`${path}&limit=1${from ? `&from=${from}` : ''}`)
      names.push(...(json['events'] as EventJson[]).map(({ payload }) => payload))
      from = json['next'] as string | undefined
    } while (from !== undefined)
    return names.join(' ')
  }

  /** Reads as a browser does that loses its connection after each event. It ends with status 204. */
  async function streamOf(server: TestServer, path: string): Promise<string> {
    const names: string[] = []
    for (let id = ''; ;) {
      const headers = { accept: 'text/event-stream', 'last-event-id': id }
      const { status, text } = await server.get(`${path}&limit=1`, headers)
      if (status === 204) return names.join(' ')
      const [, sentId, data] = [...text.matchAll(/^id: (.*)(?:\ndata: (.*))?$/gm)].at(-1)!
      if (data !== undefined) names.push((JSON.parse(data) as EventJson).payload)
      id = sentId!
    }
  }

  test("'next' continues a period in its order, also after a cursor", async () => {
    const server = await withScans()
    expect(await pagesOf(server, may)).toBe('1 2 4 4b 6 8')
    expect(await pagesOf(server, `${may}&reverse=true`)).toBe('8 6 4b 4 2 1')
    await server.server.log.cursor('scans', 'reader').seek(2)
    expect(await pagesOf(server, may, 'cursor:reader')).toBe('6 4 1 4b 8')
  })

  test("'next' continues behind a removed event, and its bare id is refused", async () => {
    const server = await withScans()
    const pages = await Promise.all([2, 3].map((limit) => server.get(`${may}&limit=${limit}`)))
    await server.send('POST', '/v1/topics/scans/trim', { before: 'seq:4' })
    for (const { json } of pages) {
      expect(await pagesOf(server, may, json['next'] as string)).toBe('4b 8')
      const { id } = (json['events'] as { id: string }[]).at(-1)!
      expect((await server.get(`${may}&from=after:${id}`)).status).toBe(409)
    }
  })

  test('a browser resumes a period in time order, and in log order if it follows', async () => {
    const server = await withScans()
    expect(await streamOf(server, `${may}&follow=false`)).toBe('1 2 4 4b 6 8')
    expect(await streamOf(server, `${may}&reverse=true`)).toBe('8 6 4b 4 2 1')
    expect(await streamOf(server, may)).toBe('2 6 4 1 4b 8')
    expect(await streamOf(server, `${may}&from=end`)).toBe('')
    const moving = `${events}?since=-36500d&until=2019-05-07&follow=false`
    expect(await streamOf(server, moving)).toBe('1 2 4 4b 6')
  })

  test("'next' and a resumed stream keep a time in 'from'", async () => {
    const server = await withScans()
    expect(await pagesOf(server, `${events}?to=2019-05-08`, '2019-05-04')).toBe('6 4 4b')
    expect(await pagesOf(server, `${events}?reverse=true`, '2019-05-04')).toBe('4b 1 4 2')
    expect(await streamOf(server, `${events}?from=2019-05-04&to=2019-05-08`)).toBe('6 4 4b')
  })

  test.each([
    ['2019-05-05', 1],
    ['2019-05-09', 6],
  ])('a stream from %s tells the id after which it begins', async (from, passed) => {
    const server = await withScans()
    const ids = (await server.server.log.read('scans').toArray()).map(({ id }) => id)
    const response = await fetch(`${server.url}${events}?from=${from}&follow=true`)
    const reader = response.body!.getReader()
    const { value } = await reader.read()
    await reader.cancel()
    const after = BigInt(/^id: (\d+)$/m.exec(Buffer.from(value!).toString())![1]!)
    expect(ids.filter((id) => id <= after)).toHaveLength(passed)
  })

  test('a resumed stream keeps the start that a time ago had at first', async () => {
    const server = await withScans()
    const next = async (id: string): Promise<[string, string]> => {
      const headers = { accept: 'text/event-stream', 'last-event-id': id }
      const { text } = await server.get(`${events}?since=-1h&limit=1`, headers)
      const [, sentId, data] = /^id: (.*)\ndata: (.*)$/m.exec(text)!
      return [sentId!, (JSON.parse(data!) as EventJson).payload]
    }
    for (const time of ['-1m', '-61m', '-59m', '-2h', '-2m'])
      await server.send('POST', `${events}?time=${time}`, time)
    const [first] = await next('')
    const [second, name] = await next(first)
    const [third, lastName] = await next(second)
    expect([name, lastName]).toEqual(['-59m', '-2m'])
    expect(third.split(';')[1]).toBe(first.split(';')[1])
  })

  test('a stream from now gets a late event whose time becomes its id', async () => {
    const server = await withScans()
    const { log } = server.server
    const headers = { accept: 'text/event-stream' }
    const ending = new AbortController()
    const response = await fetch(`${server.url}${events}?from=now`, {
      headers,
      signal: ending.signal,
    })
    const { value } = await response.body!.getReader().read()
    ending.abort()
    expect(Buffer.from(value!).toString()).toContain(`id: ${log.status().lastId}\n`)
    const followed = log.read('scans', { from: 'now', follow: true, limit: 1 }).toArray()
    await log.append('scans', 'late', { time: '-5s' })
    expect((await followed).map((event) => event.text())).toEqual(['late'])
  })

  test("a seek takes 'latest', and a topic tells its times", async () => {
    const server = await withScans()
    await server.server.log.append('scans', '3', { time: '2019-05-03' })
    for (const route of ['/v1/topics/scans/seek?', '/v1/seek?prefix=sc&'])
      expect((await server.get(`${route}at=latest`)).json['event']).toMatchObject({ payload: '8' })
    expect((await server.get('/v1/topics/scans')).json).toMatchObject({
      earliestTime: '2019-05-01T00:00:00.000Z',
      latestTime: '2019-05-08T00:00:00.000Z',
      lastArrivedAt: (await server.server.log.describe('scans')).lastArrivedAt.toISOString(),
    })
  })

  test('an event shows its time, and no hidden tag can be read or written', async () => {
    const server = await withScans()
    const { json } = await server.get('/v1/topics/scans/seek?at=2019-05-03')
    expect(json['event']).toEqual({
      topic: 'scans',
      id: expect.any(String) as string,
      sequence: 3,
      time: '2019-05-04T00:00:00.000Z',
      payload: '4',
    })
    const tag = '%0501556928000000'
    expect((await server.get(`${events}?tag=${tag}`)).status).toBe(400)
    expect((await server.get(`/v1/seek?at=2019-05-03&tag=${tag}`)).status).toBe(400)
    expect((await server.send('POST', `${events}?tag=${tag}`, 'x')).status).toBe(400)
  })

  test('a trim before a time stops at the first event that is not older', async () => {
    const server = await withScans()
    const trim = async (before: string): Promise<unknown> =>
      (await server.send('POST', '/v1/topics/scans/trim', { before })).json['count']
    expect([await trim('2019-05-05'), await trim('2019-05-07')]).toEqual([1, 4])
  })

  test('a CloudEvent keeps its time, also in a batch', async () => {
    const server = await withScans()
    let id = 0
    const send = (query: string, ...times: (string | undefined)[]) => {
      const batch = times.map((time) => {
        return { specversion: '1.0', id: `${id++}`, source: '/scanner', type: 'Scanned', time }
      })
      const headers = { 'content-type': 'application/cloudevents-batch+json' }
      return server.send('POST', `/v1/topics/cloud/events?${query}`, JSON.stringify(batch), headers)
    }
    const times = ['2019-05-03T02:00:00+02:00', '1958-05-02T00:00:00Z', undefined]
    const { json } = await send('expect=empty', ...times, '2999-01-01T00:00:00Z')
    expect(json).toMatchObject({ count: 4, firstSequence: 1, lastSequence: 4 })
    const producer = 'producerId=scanner&producerSequence=0'
    await send(producer, times[1], times[0])
    await send('time=2019-05-09', ...times.slice(0, 1))
    const stored = await server.server.log.read('cloud', { until: '2020-01-01' }).toArray()
    expect(stored.map(({ sequence, time }) => [sequence, time.getUTCDate()])).toEqual([
      [2, 2],
      [5, 2],
      [1, 3],
      [6, 3],
      [7, 9],
    ])
  })
})
