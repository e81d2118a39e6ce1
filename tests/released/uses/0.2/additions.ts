import type { EventLogApi, EventOf, LogEvent } from '@goethe/core'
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

/** The program appends `Closed` to the log itself, without a schema. */
export async function mix(log: EventLogApi, level: LevelDatabase): Promise<void> {
  type Closed = { type: 'Closed'; data: { by: string } }
  const checked = withSchemas(log, { Placed: placed })
  const event = { type: 'Placed', data: { total: 1 } } as const
  await checked.append('orders', event, { unless: { match: { types: ['Closed'] } } })
  await checked.appendAll([
    { topic: 'orders', payloads: event, unless: { match: { types: ['Closed'] } } },
  ])
  for await (const { id } of checked.read('orders', { match: { types: ['Closed'] } })) id.toString()
  for await (const { data } of checked.read<Closed>('orders', { match: { types: ['Closed'] } }))
    data.by.trim()
  checked.cursor('orders', 'a', { match: { types: ['Closed'] } })
  await checked
    .consumer('orders', 'b', { match: { types: ['Placed', 'Closed'] } })
    .run(({ data }) => data.total)
  withTracing(checked)
  const store = levelStore(level, 'closed')
  await new Projection(checked, 'orders', {
    store,
    match: { types: ['Closed'] },
    apply: (events) => events.filter(({ type }) => type === 'Closed'),
  }).run()
  await new Projection(checked, 'orders', { store, apply(_events: EventOf<Closed>[]) {} }).run()
  await new Projection(checked, 'orders', { store, apply(_events: LogEvent[]) {} }).run()
}

export function projectAny<Log extends EventLogApi>(log: Log, level: LevelDatabase): Promise<void> {
  const store = levelStore(level, 'any')
  void new Projection(log, '*', { store, apply: (events) => events.map(({ id }) => id) }).run()
  return new Projection(log, '*', {
    store,
    match: { types: ['Placed'] },
    apply: (events, transaction) => transaction.put('last', events[0]!.topic),
  }).run()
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
