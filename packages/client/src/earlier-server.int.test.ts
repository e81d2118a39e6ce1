import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { promisify } from 'node:util'
import {
  Server,
  ServerCredentials,
  type ServerDuplexStream,
  type sendUnaryData,
} from '@grpc/grpc-js'
import { ArgumentError, type EventLog } from '@goethe/core'
import {
  type ConsumeCommand,
  type ConsumeReport,
  create,
  eventLogMethods,
  messages,
} from '@goethe/protocol'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { methodDefinition } from '../../server/src/grpc/method-definition.js'
import { earlierLog } from '../tests-support/earlier-log.js'
import { textsOf } from '../tests-support/served.js'
import { TestServer, memoryLog } from '../tests-support/test-server.js'
import { type Client, connect } from './index.js'
import { connect as connectWeb } from './web/index.js'

describe('with a server that does not know types, tags, metadata and conditions', () => {
  let log: EventLog
  let server: TestServer
  let client: Client

  beforeEach(async () => {
    log = await memoryLog()
    server = await TestServer.start(log, { context: { logFor: () => earlierLog(log) } })
    client = connect(server.address)
  })
  afterEach(async () => {
    await client.close()
    await server.stop(0)
    await log.close()
  })

  it('an append that needs them says that the server must be upgraded', async () => {
    const appends = [
      () => client.append('t', { type: 'OrderPlaced' }),
      () => client.append('t', 'text', { unless: { in: '*' } }),
      () =>
        client.appendAll([
          { topic: 't', payloads: 'text' },
          { topic: 'other', payloads: { tags: ['order:17'] } },
        ]),
    ]
    for (const append of appends) {
      const error: unknown = await append().catch((reason: unknown) => reason)
      expect(error).toBeInstanceOf(ArgumentError)
      expect((error as Error).message).toMatch(/earlier version of Goethe.* upgrade it/)
    }
    expect(await log.topics()).toEqual([])
  })

  it('a read of a list of topics says so too', async () => {
    await expect(client.read(['a', 'b']).toArray()).rejects.toThrow(/lists of topics: upgrade it/)
  })

  it('plain events of the same moment are appended in order', async () => {
    const appends = ['1', { tags: ['a'] }, '2', { payload: 'plain as well' }].map((event) =>
      client.append('t', event),
    )
    const outcomes = await Promise.allSettled(appends)
    expect(outcomes.map(({ status }) => status)).toEqual([
      'fulfilled',
      'rejected',
      'fulfilled',
      'fulfilled',
    ])
    expect(await textsOf(log, 't')).toEqual(['1', '2', 'plain as well'])
  })

  it.each([{}, { reverse: true }])('a read finds as many events that match %j', async (options) => {
    const tagged = Array.from({ length: 30 }, (_, index) => ({
      payload: `${index}`,
      tags: index % 3 === 0 ? ['third'] : ['other'],
    }))
    await log.append('t', tagged.slice(0, 10))
    for (const event of tagged.slice(10)) await log.append('t', event)
    const query = { match: { tags: ['third'] }, limit: 7, ...options }
    const found = await client.read('t', query).toArray()
    const expected = await log.read('t', query).toArray()
    expect(found.map(({ id }) => id)).toEqual(expected.map(({ id }) => id))
    expect(found).toHaveLength(7)
  })
})

it('a deletion with conditions deletes nothing on a server that would skip them', async () => {
  const deleted: string[] = []
  const server = new Server()
  server.addService(
    { deleteTopic: methodDefinition(eventLogMethods.deleteTopic) },
    {
      deleteTopic(_call: unknown, answer: sendUnaryData<messages.DeleteTopicResponse>) {
        deleted.push('over gRPC')
        answer(null, create(messages.DeleteTopicResponseSchema))
      },
    },
  )
  const bind = promisify(server.bindAsync.bind(server))
  const port = await bind('127.0.0.1:0', ServerCredentials.createInsecure())
  const web = createServer(({ method, url }, response) => {
    if (method === 'DELETE') deleted.push('over HTTP')
    const problem = { code: 'GOETHE_INVALID_ARGUMENT', message: `There is no ${method} ${url}` }
    response.writeHead(method === 'DELETE' ? 200 : 404).end(JSON.stringify(problem))
  })
  await once(web.listen(0, '127.0.0.1'), 'listening')
  for (const client of [
    connect(`goethe://127.0.0.1:${port}`),
    connectWeb(`http://127.0.0.1:${(web.address() as AddressInfo).port}`),
  ]) {
    for (const options of [{ lastId: 0n }, { ifUnused: true }])
      await expect(client.deleteTopic('t', options)).rejects.toThrow(/upgrade (it|the server)/i)
    await client.deleteTopic('t', { lastId: undefined, ifUnused: false })
    await client.close()
  }
  server.forceShutdown()
  web.close()
  expect(deleted).toEqual(['over gRPC', 'over HTTP'])
})

it('a consumer or a cursor with a query says that such a server must be upgraded', async () => {
  const { consume, getCursor } = eventLogMethods
  const server = new Server()
  let isLastRelease = false
  server.addService(
    { consume: methodDefinition(consume), getCursor: methodDefinition(getCursor) },
    {
      // A released server ignores `match`, so its answers do not mention it.
      consume(stream: ServerDuplexStream<ConsumeCommand, ConsumeReport>) {
        stream.on('data', () => {
          const known = { countsBegun: true, knowsLimits: isLastRelease }
          stream.write({ instance: 'a', deliveries: [], settlements: [], ...known })
        })
        stream.on('error', () => undefined)
      },
      getCursor: (_call: unknown, answer: sendUnaryData<messages.GetCursorResponse>) => {
        answer(null, create(messages.GetCursorResponseSchema, { lag: 2n }))
      },
    },
  )
  const port = await promisify(server.bindAsync.bind(server))(
    '127.0.0.1:0',
    ServerCredentials.createInsecure(),
  )
  const client = connect(`goethe://127.0.0.1:${port}`)
  const match = { tags: ['order:17'] }
  const deliveries = client.consumer('t', 'worker', { match })[Symbol.asyncIterator]()
  await expect(deliveries.next()).rejects.toThrow(/earlier version of Goethe.* upgrade it/)
  for (const options of [{ limit: { name: 'mail', concurrency: 1 } }, { delayFirstRetry: true }]) {
    const running = client.consumer('t', 'worker', options).run(() => undefined)
    await expect(running).rejects.toThrow(`does not know the option '${Object.keys(options)[0]}'`)
  }
  isLastRelease = true
  const limitEach = { by: 'tenant', concurrency: 1 }
  const limited = client.consumer('t', 'worker', { limitEach }).run(() => undefined)
  await expect(limited).rejects.toThrow("does not know the option 'limitEach'")
  await expect(client.cursor('t', 'reader', { match }).lag()).rejects.toThrow(/upgrade it/)
  expect(await client.cursor('t', 'reader').lag()).toBe(2)
  await expect(client.scheduled('t')).rejects.toThrow(/scheduled events: upgrade it/)
  await client.close()
  server.forceShutdown()
})
