import { isNamedByProgram } from '@goethe/core/internal/append'
import { expect, test, vi } from 'vitest'
import { startTestServer } from '../../server/tests-support/test-server.js'
import { ProducerPool } from './append/producer-pool.js'
import { connect } from './index.js'
import { connect as connectWeb } from './web/index.js'

test.each(['gRPC', 'web'])('a log recognizes the own producers of the %s client', async (kind) => {
  await using served = await startTestServer()
  const { port } = served.server.addresses.grpc
  await using client =
    kind === 'web' ? connectWeb(served.url) : connect(`goethe://127.0.0.1:${port}`)
  using assign = vi.spyOn(ProducerPool.prototype, 'assign')
  await client.append('orders', 'a')
  await client.appendAll(
    Array.from({ length: 70 }, () => ({ topic: 'orders', payloads: 'b', expect: 'exists' })),
  )
  const producers = assign.mock.calls
    .flatMap(([{ part }]) => [part, ...(part.also ?? [])])
    .map(({ producer }) => producer!)
  expect(new Set(producers.map(({ id }) => id)).size).toBeGreaterThan(1)
  expect(producers.filter(isNamedByProgram)).toEqual([])
})

test('HTTP answers a reused sequence with 409, and a retry with its receipt', async () => {
  await using served = await startTestServer()
  const path = '/v1/topics/orders/events?producerId=p&producerSequence=1'
  await served.send('POST', path, 'Faust')
  expect((await served.send('POST', path, 'Faust')).json).toMatchObject({ repeated: true })
  const refusal = { status: 409, json: { code: 'GOETHE_PRODUCER_SEQUENCE' } }
  expect(await served.send('POST', path, 'Egmont')).toMatchObject(refusal)
  const entries = [{ topic: 'orders', events: [{ data: 1 }], producerId: 'p', producerSequence: 1 }]
  expect(await served.send('POST', '/v1/append-all', { entries })).toMatchObject(refusal)
})
