import { ArgumentError, type CommittedEvent, type DisposableReader, type EventContent, type EventJson, type EventLog, type EventLogApi, type EventObject, type GoetheError, type HistogramBucket, type LogEvent, type OwnCursorsOptions, type QueryItemOf, type SchemaIssue, type TemporalTime } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'

export async function bill(log: EventLogApi): Promise<void> {
  const cursor = log.cursor('orders', 'billing')
  await using reader: DisposableReader = cursor.read({ until: '2019-05-03' })
  for await (const event of reader) {
    const forms: CommittedEvent[] = [event, event.toObject(), { id: String(event.id), sequence: event.sequence }]
    for (const form of forms) await cursor.commit(form)
  }
}

export async function centsOf(log: EventLogApi): Promise<number[]> {
  const match: QueryItemOf<'Paid'> = { types: ['Paid'] }
  await using reader = log.read<{ type: 'Paid'; data: { cents: number } }>('orders', { match })
  return (await reader.toArray()).map(({ data }) => data.cents)
}

export async function useTemporal(log: EventLogApi, time: TemporalTime): Promise<void> {
  manualClock(time).set(time)
  await log.append('orders', 'Faust', { time })
  await log.appendAll([{ topic: 'orders', payloads: 'Egmont', time: '2019-05-03' }])
  await log.schedule('orders', 'Stella', { key: 'reminder', at: time })
  await log.read('orders', { from: time, to: time }).toArray()
  await log.read('orders', { since: time, until: time }).toArray()
  await log.seek('orders', time)
  await log.cursor('orders', 'billing', { from: time }).seek(time)
  await log.trim('orders', { before: time })
}

export function days(log: EventLogApi): Promise<HistogramBucket[]> {
  return log.histogram('orders', { since: '-30d', until: new Date(), interval: '1d', timeZone: 'Europe/Berlin' })
}

export function work(log: EventLogApi): Promise<void> {
  return log.consumer('jobs', 'encoder', { lastAttemptAlone: true, aloneMs: 5000 }).run(() => undefined)
}

export async function cursorCount(log: EventLog, options: OwnCursorsOptions): Promise<number> {
  return (await log.cursors(options)).length
}

export function forms(event: LogEvent): [EventJson, EventObject<EventContent>] {
  return [event.toJSON(), event.toObject()]
}

export function wrongFields(error: ArgumentError): string[] | undefined {
  return error.issues?.map(({ path, message }) => `${path.join('.')}: ${message}`)
}

export function refusal(issues: readonly SchemaIssue[]): ArgumentError {
  return new ArgumentError('The form is wrong', { issues })
}

export function trouble({ details }: GoetheError): boolean | undefined {
  return details.service === 'bucket' ? (details.hasNoLog ?? details.hasAdvice) : details.service === 'postgres'
}
