import type {
  ConsumerBacklog,
  ConsumerLimitEach,
  EventLogApi,
  LimitEachDescription,
} from '@goethe/core'
import { type AllIdleOptions, type BackgroundWorker, allIdle } from '@goethe/core/testing'
import {
  NewerVersionError,
  type PreparedVersions,
  versions,
  withSchemas,
} from '@goethe/extensions/schemas'
import { Projection, postgresStore } from '@goethe/projections'
import type { PGlite } from './postgres.js'

export async function takeTurns(log: EventLogApi, signal: AbortSignal): Promise<void> {
  const limitEach: ConsumerLimitEach = { by: 'tenant', concurrency: 2, count: 10, perMs: 1000 }
  const worker: BackgroundWorker = log.consumer('mails', 'sender', { limitEach })
  const inTime: AllIdleOptions = { timeoutMs: 1000, signal }
  await allIdle(log, [worker], inTime)
}

export async function showQueues(log: EventLogApi): Promise<void> {
  const described = await log.describeConsumer('mails', 'sender', { backlog: true })
  const backlog: ConsumerBacklog | undefined = described.backlog
  const each: LimitEachDescription | undefined = backlog?.limitEach
  console.log(backlog?.waiting.map(({ topic, id, sequence }) => [topic, id, sequence]))
  console.log(each?.by, each?.concurrency, each?.count, each?.perMs, each?.isPartial)
  console.log(each?.busiest.map(({ value, running, waiting }) => [value, running + waiting]))
  for (const cursor of await log.cursors()) {
    const { waiting = 0, postponed = 0, oldestWaitingAt, isLagPartial, isWaitingPartial } = cursor
    console.log(waiting + postponed, oldestWaitingAt?.getTime(), isLagPartial, isWaitingPartial)
  }
}

interface Schema<Data> {
  readonly '~standard': {
    readonly version: 1
    readonly vendor: string
    readonly validate: (value: unknown) => { value: Data }
    readonly types?: { input: Data; output: Data }
  }
}

export async function prepareVersion(
  log: EventLogApi,
  inEuros: Schema<{ euros: number }>,
  inCents: Schema<{ cents: number }>,
): Promise<void> {
  const Paid: PreparedVersions<typeof inEuros, typeof inCents> = versions(inEuros).prepare(
    inCents,
    ({ euros }) => ({ cents: euros * 100 }),
    { output: inCents },
  )
  const checked = withSchemas(log, { Paid })
  await checked.append('orders', { type: 'Paid', data: { euros: 12 } })
  try {
    for await (const event of checked.read('orders', { match: { types: ['Paid'] } })) {
      console.log(event.data.cents)
    }
  } catch (error) {
    if (error instanceof NewerVersionError) console.log(error.type, error.newerVersion)
  }
}

export async function project(log: EventLogApi, database: PGlite): Promise<string> {
  const store = postgresStore(database, 'sales')
  const sales = new Projection(log, 'sales', { store, rollBackAfterMs: 60_000, apply() {} })
  await allIdle(log, [sales])
  return sales.name
}
