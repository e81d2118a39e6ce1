import type { BasicLogApi, LogEvent } from '@goethe/core'
import {
  type EventSchemas,
  type SchemaOptions,
  type Upcast,
  type VersionedSchema,
  withSchemas,
} from '@goethe/extensions/schemas'
import {
  type CatchUpOptions,
  type PostgresClient,
  type PostgresPool,
  Projection,
  postgresStore,
} from '@goethe/projections'

interface Schema<Input, Output> {
  '~standard': {
    version: 1
    vendor: string
    validate(value: unknown): { value: Output }
    types: { input: Input; output: Output }
  }
}

declare const placed: Schema<{ total: number; at?: string }, { total: number; at: Date }>

export async function exactly(log: BasicLogApi, pool: PostgresPool<PostgresClient>): Promise<void> {
  const options: SchemaOptions<true> = { exact: true, strict: true }
  const checked = withSchemas(log, { Placed: placed }, options)
  const upTo = await checked.append('orders', { type: 'Placed', data: { total: 1 } })
  await checked.cursor(['orders', 'returns'], 'reader').read().toArray()
  await checked.consumer(['orders', 'returns'], 'mailer').close()
  const until: CatchUpOptions = { upTo }
  await new Projection(checked, 'orders', {
    store: postgresStore(pool, 'totals'),
    apply: (events) => events.map(({ data }) => data.at.getTime()),
    applyRedacted: (events) => events.length,
  }).catchUp(until)
  for (const { isRunning } of await checked.projections()) isRunning?.valueOf()
}

/** The release accepts an upcast of any type, also one that returns `unknown`. */
export function upcast(log: BasicLogApi, old: Upcast, list: readonly Upcast[]): unknown[] {
  const versioned: VersionedSchema<typeof placed> = { schema: placed, upcasts: list }
  const schemas: EventSchemas = { Placed: versioned }
  const inCents = ({ cents }: { cents: number }, { id }: LogEvent) => ({ total: cents / 100, id })
  return [
    withSchemas(log, schemas, { exact: true }),
    withSchemas(log, { Placed: versioned }, { exact: true }),
    withSchemas(log, { Placed: { schema: placed, upcasts: [old] } }, { exact: true }),
    withSchemas(log, { Placed: { schema: placed, upcasts: [inCents] } }, { exact: false }),
    withSchemas(log, { Placed: { schema: placed, upcasts: [(data) => ({ total: data.sum })] } }),
    withSchemas(
      log,
      { Placed: { schema: placed, upcasts: [(data) => ({ ...data, at: new Date(0) })] } },
      { exact: true },
    ),
  ]
}
