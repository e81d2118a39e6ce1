import {
  type BasicLogApi,
  type EventTypeOf,
  type LogEvent,
  type NewEventOf,
  type StoredEventOf,
  decide,
} from '@goethe/core'
import {
  type GoetheEventConsumer,
  type GoetheRedactedEvent,
  getGoetheEventStore,
} from '@goethe/emmett'
import {
  attributesOfHeaders,
  cloudEventOf,
  cloudEventOfJson,
  cloudEventType,
  headersOfAttributes,
  jsonOfCloudEvent,
  newEventOf,
  withBytes,
} from '@goethe/extensions/cloudevents'
import { withTracing } from '@goethe/extensions/opentelemetry'
import { withSchemas } from '@goethe/extensions/schemas'
import {
  type PostgresClient,
  type PostgresPool,
  Projection,
  postgresStore,
} from '@goethe/projections'

declare const placed: {
  '~standard': {
    version: 1
    vendor: string
    validate(value: unknown): { value: { total: number } }
    types: { input: { total: number }; output: { total: number } }
  }
}

export async function check(log: BasicLogApi, pool: PostgresPool<PostgresClient>): Promise<void> {
  const checked = withSchemas(withTracing(log), {
    Placed: { schema: placed, tags: (data) => [`total:${data.total.toFixed()}`] },
  })
  const strict = withSchemas(log, { Placed: placed }, { strict: true })
  for await (const one of strict.read('orders')) if (!one.redacted) one.data.total.toFixed()
  const type: EventTypeOf<typeof checked> = 'Placed'
  const event: NewEventOf<typeof checked> = { type, data: { total: 1 } }
  await checked.schedule('orders', event, { key: 'a', delayMs: 1 })
  for (const { data } of await checked.scheduled('orders')) data.total.toFixed()
  const evolve = (sum: number, stored: StoredEventOf<typeof checked>): number =>
    sum + stored.data.total
  await decide(checked, 'orders', { initial: () => 0, evolve }, () => event)
  await new Projection(checked, ['orders', 'returns'], {
    store: postgresStore(pool, 'totals', { idleTimeoutMs: 1 }),
    match: { types: ['Placed'] },
    skipTrimmed: true,
    apply: (events) => events.map(({ data }) => data.total),
    applyRedacted: (events) => events.map(({ redacted }) => redacted.reason),
  }).run()
}

export function emmett(log: BasicLogApi): unknown[] {
  const replaceRedacted = ({ metadata }: GoetheRedactedEvent) => ({
    type: 'Erased',
    data: { at: metadata.redacted.at },
  })
  const consumer: GoetheEventConsumer = getGoetheEventStore(log, { replaceRedacted }).consumer()
  return [consumer.isRunning, consumer.processors.length]
}

export async function relay(log: BasicLogApi, event: LogEvent): Promise<string> {
  const json = jsonOfCloudEvent(cloudEventOf(event))
  const { attributes, bytes } = withBytes(cloudEventOfJson(json, 'The body'))
  const again = attributesOfHeaders(headersOfAttributes(attributes), 'The request', true)
  await log.append('relayed', newEventOf(again, bytes))
  return cloudEventType
}
