import { context, propagation, trace } from '@opentelemetry/api'
import { AsyncLocalStorageContextManager } from '@opentelemetry/context-async-hooks'
import { W3CTraceContextPropagator } from '@opentelemetry/core'
import { TracerProvider } from '@opentelemetry/sdk-trace'
import { ArgumentError, EventLog, type Receipt } from '@goethe/core'
import { MemoryLevel } from 'memory-level'
import { describe, expect, expectTypeOf, onTestFinished, test } from 'vitest'
import { z } from 'zod'
import {
  type PostgresLog,
  type PostgresLogStatus,
  type Staged,
  errorOfCommit,
} from '../../postgres/src/index.js'
import { hasPostgres } from '../../postgres/tests-support/postgres-server.js'
import { useDatabase } from '../../postgres/tests-support/test-database.js'
import { withTracing } from './opentelemetry/with-tracing.js'
import { withSchemas } from './schemas/with-schemas.js'

const schemas = {
  Placed: {
    schema: z.object({ item: z.string(), token: z.string().default(() => crypto.randomUUID()) }),
    tags: ({ item }: { item: string }) => [`item:${item}`],
  },
}
const placed = { type: 'Placed', data: { item: 'Faust' } } as const
const later = { delayMs: 3_600_000 }

test('a log without transactions gets no method for them', async () => {
  await using plain = await EventLog.open(new MemoryLevel())
  const log = withSchemas(withTracing(plain), schemas)
  expectTypeOf(log).not.toHaveProperty('within')
  expect(Reflect.get(log, 'within')).toBeUndefined()
})

describe.skipIf(!hasPostgres)('a transaction of a log in PostgreSQL', () => {
  const database = useDatabase()

  async function begin() {
    const client = await database.pool.connect()
    onTestFinished(() => client.release(true))
    await client.query('begin')
    return client
  }

  test('gets the options of within', async () => {
    const log = withSchemas(withTracing(await database.open()), schemas)
    const client = await begin()
    // @ts-expect-error The option has no such value.
    expect(() => log.within(client, { visible: 'never' })).toThrow("but it is 'never'")
    expect(log.within(client, { visible: 'afterCommit' })).toHaveProperty('append')
  })

  test('has the checks, tags and types of the schemas', async () => {
    const log = withSchemas(await database.open(), schemas)
    const client = await begin()
    const events = log.within(client)
    const wrong = { type: 'Placed', data: { item: 7 } } as const
    const refused = [
      // @ts-expect-error The item must be a string.
      events.append('orders', wrong),
      // @ts-expect-error The same.
      events.appendAll([{ topic: 'orders', payloads: wrong }]),
      // @ts-expect-error The same.
      events.schedule('orders', wrong, { key: 'wrong', ...later }),
      // @ts-expect-error The same.
      events.append('orders', [], { schedule: [{ event: wrong, key: 'wrong', ...later }] }),
    ]
    await Promise.all(refused.map((call) => expect(call).rejects.toThrow(ArgumentError)))

    const one = await events.append('orders', placed)
    const all = await events.appendAll([{ topic: 'orders', payloads: placed }])
    const job = await events.schedule('orders', placed, { key: 'kept', ...later })
    await events.schedule('orders', placed, { key: 'dropped', ...later })
    await events.unschedule('orders', 'dropped')
    await client.query('commit')
    expectTypeOf([one, all, job] as const).toEqualTypeOf<
      readonly [Staged<Receipt>, Staged<Receipt[]>, Staged<void>]
    >()
    expectTypeOf(await log.status()).toEqualTypeOf<PostgresLogStatus>()
    expect((await log.status()).lastId).toBe((await all.receipt())[0]!.lastId)

    const stored = [...(await log.read('orders').toArray()), ...(await log.scheduled('orders'))]
    expect(stored.map(({ tags }) => tags)).toEqual([['item:Faust'], ['item:Faust'], ['item:Faust']])
  })

  test('takes a retry with other generated defaults for a repetition', async () => {
    const log = withSchemas(await database.open(), schemas)
    const client = await begin()
    await log.within(client).append('orders', placed, { idempotencyKey: 'key' })
    await client.query('commit')
    expect(await log.append('orders', placed, { idempotencyKey: 'key' })).toMatchObject({
      repeated: true,
    })
    await client.query('begin')
    await log.within(client).append('orders', placed, { idempotencyKey: 'key' })
    expect(await client.query('commit').catch(errorOfCommit)).toMatchObject({
      code: 'GOETHE_CONFLICT',
    })
  })

  test('gives its events the trace context, also below the schemas', async () => {
    trace.setGlobalTracerProvider(new TracerProvider())
    context.setGlobalContextManager(new AsyncLocalStorageContextManager().enable())
    propagation.setGlobalPropagator(new W3CTraceContextPropagator())
    onTestFinished(() => [trace, context, propagation].forEach((api) => api.disable()))
    const traced = withTracing<PostgresLog>(await database.open())
    const client = await begin()
    const events = withSchemas(traced, schemas).within(client)

    const traceId = await trace.getTracer('test').startActiveSpan('request', async (span) => {
      await events.append('orders', placed)
      await events.appendAll([{ topic: 'orders', payloads: placed }])
      await events.schedule('orders', placed, { key: 'job', ...later })
      return span.spanContext().traceId
    })
    await client.query('commit')
    const stored = [
      ...(await traced.read('orders').toArray()),
      ...(await traced.scheduled('orders')),
    ]
    const metadata = {
      schemafields: expect.any(String),
      schemaoutput: expect.any(String),
      traceparent: expect.stringContaining(traceId),
    }
    expect(stored.map((event) => event.metadata)).toEqual([metadata, metadata, metadata])
  })
})
