import { create, eventLogMethods as methods, messages, type ReadMessage } from '@goethe/protocol'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { type GrpcCaller, grpcCaller } from '../../tests-support/grpc-caller.js'
import { type GrpcTestServer, startGrpcTestServer } from '../../tests-support/grpc-test-server.js'

const placed = { type: 'OrderPlaced', tags: ['order:17'], metadata: { user: 'eva' }, payload: 'a' }

describe('types, tags and metadata over gRPC', () => {
  let server: GrpcTestServer
  let caller: GrpcCaller

  beforeAll(async () => {
    server = await startGrpcTestServer()
    caller = grpcCaller(Number(server.address.split(':')[1]))
    await server.log.append('orders', ['plain', placed], { idempotencyKey: 'k' })
  })
  afterAll(async () => {
    caller.close()
    await server[Symbol.asyncDispose]()
  })

  const read = async (fields: Pick<Partial<messages.ReadRequest>, 'match' | 'attributes'>) => {
    const request = create(messages.ReadRequestSchema, {
      topics: { topics: { case: 'topic', value: 'orders' } },
      ...fields,
    })
    const { messages: answers } = await caller.ask(methods.read as never, request)
    return (answers as ReadMessage[]).flatMap(({ ranges }) => ranges)
  }

  test('are left out for a client that does not say that it knows them', async () => {
    const [known] = await read({ attributes: true })
    expect(known!.events()[1]).toMatchObject({ type: 'OrderPlaced', tags: ['order:17'] })
    const [range] = await read({})
    expect(range!.block.attributes).toBeUndefined()
    expect(range!.events().map((event) => event.text())).toEqual(['plain', 'a'])
  })

  test('lack the tags of keys for a client that would show them', async () => {
    for (const match of [[], [create(messages.QueryItemSchema, { tags: ['order:17'] })]]) {
      const [range] = await read({ attributes: true, match })
      expect(range!.block.attributes!.terms().tags).toEqual(['order:17'])
    }
  })

  test('match a query, also for such a client', async () => {
    const match = [create(messages.QueryItemSchema, { tags: ['order:17'] })]
    const ranges = await read({ match })
    expect(ranges.flatMap((range) => range.events()).map(({ sequence }) => sequence)).toEqual([2])
  })

  test('are refused if the metadata is not a JSON object', async () => {
    const append = { topic: 'refused', payloads: [Buffer.from('')] }
    for (const metadata of ['{', '[]', '5', 'null']) {
      const attributes = [{ type: undefined, tags: [], metadataJson: metadata }]
      const { code, details } = await caller.ask(methods.append as never, { ...append, attributes })
      expect([code, details]).toEqual([3, expect.stringMatching(/metadata/)])
    }
    expect(await server.log.topics({ prefix: 'refused' })).toEqual([])
  })

  test('come with the event that Seek finds', async () => {
    const { messages: answers } = await caller.ask(
      methods.seek as never,
      create(messages.SeekRequestSchema, {
        topic: 'orders',
        position: { at: { case: 'sequence', value: 2n } },
      }),
    )
    const { type, tags, metadata } = placed
    expect((answers[0] as messages.SeekResponse).event).toMatchObject({
      type,
      tags,
      metadata: JSON.stringify(metadata),
    })
  })
})
