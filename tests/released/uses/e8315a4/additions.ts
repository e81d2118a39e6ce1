import type { EventLogApi } from '@goethe/core'
import { getGoetheEventStore } from '@goethe/emmett'
import { toEventStream } from '@goethe/extensions/event-stream'
import { withEventSpan, withTracing } from '@goethe/extensions/opentelemetry'
import { withSchemas } from '@goethe/extensions/schemas'
import {
  type LevelDatabase,
  type ProjectionStore,
  Projection,
  type SqliteDatabase,
  levelStore,
  sqliteStore,
} from '@goethe/projections'

declare const placed: {
  '~standard': {
    version: 1
    vendor: string
    validate(value: unknown): { value: { total: number } }
    types: { input: { total: number }; output: { total: number } }
  }
}

export async function extend(log: EventLogApi): Promise<ReadableStream> {
  const checked = withSchemas(withTracing(log), { Placed: { schema: placed, upcasts: [] } })
  await checked.append('orders', { type: 'Placed', data: { total: 1 } })
  for await (const { data } of checked.read('orders')) data.total.toFixed()
  await withEventSpan(await log.read('orders').toArray(), () => 1, { consumer: 'mail' })
  const store = getGoetheEventStore(log, { tags: (_event, stream) => [stream] })
  await store.appendToStream('order-1', [{ type: 'Placed', data: {} }])
  await store.consumer().start()
  return toEventStream(log.read('orders', { follow: true }), { heartbeatMs: 1 })
}

export async function project(
  log: EventLogApi,
  level: LevelDatabase,
  sqlite: SqliteDatabase,
): Promise<number> {
  const own: ProjectionStore<string[]> = {
    name: 'own',
    readState: async () => undefined,
    update: async (plan) => plan(undefined)?.steps.forEach((step) => step([])),
  }
  await new Projection(log, '*', {
    store: own,
    apply: (_events, lines) => lines.push(''),
  }).catchUp()
  await new Projection(log, '*', {
    store: levelStore(level, 'count'),
    apply: (events, transaction) => transaction.put('count', events.length),
  }).run()
  await using projection = new Projection(log, 'orders', {
    store: sqliteStore(sqlite, 'orders'),
    version: 2,
    create: (database) => database.exec(''),
    apply: (events, database) => database.prepare('').run(events.length),
    onError: (_error, { attempts, event }) => console.log(attempts, event?.id),
  })
  return await projection.lag()
}
