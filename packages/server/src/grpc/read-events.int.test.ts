import { status } from '@grpc/grpc-js'
import { type Method, create, eventLogMethods, messages, selectorToMessage } from '@goethe/protocol'
import { expect, onTestFinished, test } from 'vitest'
import { onEachStore } from '../../tests-support/each-store.js'
import { grpcCaller } from '../../tests-support/grpc-caller.js'

const method = eventLogMethods.readEvents as unknown as Method<never, never>
const request = (fields: object = {}): messages.ReadRequest =>
  create(messages.ReadRequestSchema, { topics: selectorToMessage('orders'), ...fields })

onEachStore(({ startTestServer }) => {
  test('ReadEvents gives exactly the events of a read, within the limit of live readers', async () => {
    await using served = await startTestServer({ flags: { 'limits.tailsPerTopic': 1 } })
    const { log, addresses } = served.server
    const caller = grpcCaller(addresses.grpc.port)
    onTestFinished(() => caller.close())
    const read = async (fields?: object) =>
      (await caller.ask(method, request(fields))).messages as messages.Event[]
    const texts = async (fields?: object) =>
      (await read(fields)).map(({ payload }) => Buffer.from(payload).toString())
    await log.append('orders', ['trimmed', 'Faust', 'Egmont'])
    const sold = { type: 'Sold', tags: ['a:1'], metadata: { by: 'Lotte' }, payload: 'Stella' }
    const { lastId } = await log.append('orders', sold, { idempotencyKey: 'once' })
    await log.trim('orders', { before: 2 })

    expect(await texts()).toEqual(['Faust', 'Egmont', 'Stella'])
    expect(await texts({ limit: 1n })).toEqual(['Faust'])
    expect(await texts({ reverse: true, limit: 2n })).toEqual(['Stella', 'Egmont'])
    expect(await read({ match: [{ types: ['Sold'] }] })).toMatchObject([
      {
        topic: 'orders',
        id: lastId,
        sequence: 4n,
        type: 'Sold',
        tags: ['a:1'],
        metadata: '{"by":"Lotte"}',
      },
    ])

    const inSeconds = await caller.ask(
      method,
      request({ from: { at: { case: 'id', value: 1_700_000_001n } } }),
    )
    expect(inSeconds.details).toContain('looks like seconds')
    expect(inSeconds.details).not.toMatch(/bigint|Date/)

    const leave = await caller.begin(method, request({ follow: true }))
    expect((await caller.ask(method, request({ follow: true }))).code).toBe(
      status.RESOURCE_EXHAUSTED,
    )
    leave()
  })
})
