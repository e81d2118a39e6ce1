import type { Client } from '@goethe/client'
import type { WebClient } from '@goethe/client/web'
import type { CursorStart, EventLog, EventLogApi, EventObject, GoetheError, IdInput, LogEvent, PositionInput, TimeInput, WarningCode } from '@goethe/core'
import { manualClock } from '@goethe/core/testing'
import { withSchemas } from '@goethe/extensions/schemas'
import { type PostgresLog, openPostgresLog } from '@goethe/postgres'

export async function read(log: EventLogApi, last: LogEvent): Promise<EventObject[]> {
  const ids: IdInput[] = [last, last.id, String(last.id), last.toJSON()]
  for (const id of ids) {
    await log.read('orders', { from: { after: id } }).toArray()
    await log.read('orders', { from: { before: id }, reverse: true }).toArray()
  }
  const times: TimeInput[] = ['2019-05-03', last.time, last.id]
  for (const time of times) await log.read('orders', { since: time, until: time }).toArray()
  const events = await log.read('orders', { from: '-5m', to: '-1m' }).toArray()
  return events.map((event) => event.toObject())
}

export async function centsOf(log: EventLogApi): Promise<number[]> {
  const events = await log.read<{ type: 'Paid'; data: { cents: number } }>('orders').toArray()
  return events.map((event) => event.toObject().data.cents)
}

export function seek(log: EventLogApi | EventLog | PostgresLog | Client | WebClient): Promise<LogEvent | undefined> {
  const position: PositionInput = '2019-05-03'
  return log.seek(['orders', 'refunds'], position, { match: { types: ['Paid'] } })
}

interface Schema<Data> {
  readonly '~standard': {
    readonly version: 1
    readonly vendor: string
    readonly validate: (value: unknown) => { value: Data }
    readonly types?: { input: Data; output: Data }
  }
}

export async function seekPayment(log: EventLogApi, schema: Schema<{ cents: number }>): Promise<number | undefined> {
  const event = await withSchemas(log, { Paid: schema }).seek('*', '-1h', { match: { types: ['Paid'] } })
  return event?.data.cents
}

export async function start(log: EventLogApi, last: LogEvent): Promise<void> {
  const starts: CursorStart[] = ['end', '-1h', { after: last }]
  for (const from of starts) {
    const cursor = log.cursor('orders', 'billing', { from })
    await cursor.read({ from }).toArray()
    await cursor.seek(from)
    await log.consumer('orders', 'mailer', { from }).close()
  }
}

export async function tidy(log: EventLogApi): Promise<void> {
  await log.histogram('orders', { from: '2019-05-03', to: '-30d' })
  await log.trim('orders', { before: '-30d' })
}

export function open(address: string): Promise<PostgresLog> {
  const clock = manualClock()
  clock.set(new Date('2019-05-03'))
  return openPostgresLog(address, { clock, connectionsMax: 4 })
}

export function needsOperator({ details }: GoetheError): boolean | undefined {
  return details.isBucketTaken ?? details.needsNewerServer
}

export const warnings: WarningCode[] = ['GOETHE_CLOCK_BEHIND','GOETHE_EQUAL_WAITS','GOETHE_EVENT_AS_PAYLOAD','GOETHE_EVENT_BEFORE_REUSE','GOETHE_FUTURE_POSITION','GOETHE_LOST_IN_JSON','GOETHE_REPEATED_NAME','GOETHE_RETRY_UNCHECKED','GOETHE_RETURN_IN_REPLAY','GOETHE_REVERSED_PERIOD','GOETHE_STARTS_LATER','GOETHE_TIME_MOVED','GOETHE_WORK_AFTER_CANCEL']
