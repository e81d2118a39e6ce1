import { connect } from '@goethe/client'
import { connect as connectWeb } from '@goethe/client/web'
import {
  type BasicLogApi,
  type DecideResult,
  type EventLogApi,
  type ProjectionDescription,
  type ReadTopics,
  type Redaction,
  type ScheduleEntry,
  type UnscheduleEntry,
  type WaitingEvent,
  decide,
  isGoetheError,
} from '@goethe/core'

const topics: ReadTopics = ['orders', 'payments']
const unless = { match: { types: ['Paid'] }, in: topics }
const reminder: ScheduleEntry = { topic: 'mail', key: 'a', event: 'Pay', delayMs: 1, unless }
const called: UnscheduleEntry = { topic: 'mail', key: 'b' }

export async function schedule(log: BasicLogApi, signal: AbortSignal): Promise<string[]> {
  await log.schedule('orders', { type: 'Expired', data: {} }, { key: 'a', at: new Date(), unless })
  await log.schedule('orders', 'Faust', { key: 'b', delayMs: 1 })
  await log.unschedule('orders', 'b')
  await log.append('orders', 'Faust', { schedule: [reminder], unschedule: [called], signal })
  await log.appendAll([{ topic: 'orders', payloads: 'Faust', schedule: [reminder] }])
  const waiting: WaitingEvent[] = await log.scheduled('*', { key: 'a', limit: 1 })
  await log.scheduled('orders', { after: waiting[0]?.position, consistency: 'linearizable' })
  return waiting.map((one) =>
    JSON.stringify([one.topic, one.key, one.at, one.type, one.tags, one.metadata, one.toJSON()]),
  )
}

export async function ship(log: BasicLogApi, signal: AbortSignal): Promise<number> {
  const options = { match: { tags: ['order:1'] }, initial: () => 0, evolve: (n: number) => n + 1 }
  const { state, events, receipt }: DecideResult<number> = await decide(
    log,
    'orders',
    { in: topics, attemptsMax: 3, timeoutMs: 1, signal, ...options },
    (count) => (count === 0 ? [] : { type: 'Sent' }),
  )
  await decide(log, 'orders', options, async () => ({
    events: [{ type: 'Placed' }],
    schedule: [reminder],
    unschedule: [called],
  }))
  return state + events.length + (receipt?.count ?? 0)
}

export async function write(log: EventLogApi): Promise<void> {
  await log.append('orders', 'Faust', { expect: 'exists', keepRecords: true })
  await log.append('orders', 'Faust', { producer: { id: 'a', sequence: 1, forgetEarlier: true } })
}

export async function erase(log: EventLogApi, signal: AbortSignal): Promise<Redaction | undefined> {
  const match = { tags: ['customer:1'] }
  await log.redact('orders', { match, reason: 'asked', keepTags: ['order:1'], dryRun: true })
  await log.waitForErasure({ signal })
  await log.topics({ trimmedAfter: 1n })
  await log.topics({ deletedAfter: 1n })
  try {
    const [event] = await log.read(topics).toArray()
    return event?.redacted?.lost ? undefined : event?.redacted
  } catch (error) {
    if (!isGoetheError(error)) throw error
    return { at: String(error.details.firstId), reason: String(error.details.firstSequence) }
  }
}

export async function consume(log: EventLogApi, signal: AbortSignal): Promise<number> {
  const consumer = log.consumer('orders', 'billing')
  void consumer.run(() => undefined, { handlerTimeoutMs: 1 })
  await consumer.idle({ waitForRetries: true, signal })
  const [cursor] = await log.cursors()
  return cursor?.lastDeadLetter === undefined ? 0 : (cursor.failed ?? 0)
}

export async function report(log: BasicLogApi, signal: AbortSignal): Promise<unknown[]> {
  const error = {
    message: 'No table',
    attempts: 1,
    event: { topic: 'orders', id: 1n, sequence: 1 },
  }
  const state = { version: 1, lastId: 1n, state: 'retrying', error } as const
  await log.reportProjection(topics, 'totals', state, { signal })
  await log.reportProjection('orders', 'totals', null)
  const all: ProjectionDescription[] = await log.projections()
  return all.map((one) => [one.topics, one.state, one.lagMs, one.isLagPartial, one.lastError?.at])
}

export async function remote(signal: AbortSignal): Promise<unknown[]> {
  await schedule(connectWeb('http://127.0.0.1:1338'), signal)
  const client = connect('goethe://127.0.0.1:1337')
  await erase(client, signal)
  await client.purgeBucket({ signal })
  const { bucket, pendingErasures } = await client.status()
  return [bucket?.behindMs, bucket?.warnings.length, pendingErasures]
}
