import { silenceWarnings as silenceInClient } from '@goethe/client'
import { silenceWarnings as silenceInBrowser } from '@goethe/client/web'
import {
  type AnyDatabase,
  EventLog,
  type EventLogApi,
  type LogEvent,
  type WarningCode,
  silenceWarnings,
} from '@goethe/core'
import { withSchemas } from '@goethe/extensions/schemas'
import { silenceWarnings as silenceInPostgres } from '@goethe/postgres'
import { type OlderLevelDatabase, Projection, levelStore } from '@goethe/projections'
import { openLog } from '@goethe/store'

export function open(database: AnyDatabase, directory: URL): Promise<EventLog[]> {
  return Promise.all([EventLog.open(database, { soleWriter: true }), openLog(directory)])
}

export function silence(): (() => void)[] {
  const codes: WarningCode[] = ['GOETHE_ONE_AT_A_TIME', 'GOETHE_MISSING_TAG']
  return [silenceWarnings, silenceInClient, silenceInBrowser, silenceInPostgres].map((turnOff) =>
    turnOff(...codes),
  )
}

export async function holdJobs(log: EventLogApi): Promise<boolean> {
  await log.consumer('mails', 'sender', { hold: true, lastAttemptAlone: false }).close()
  for (const { lost = 0, lastLostAt } of await log.cursors()) {
    console.log(lost + 1, lastLostAt?.getTime())
  }
  return log.setHold(['mails', 'texts'], 'sender', false)
}

export function project(log: EventLogApi, database: OlderLevelDatabase): string {
  const store = levelStore(database, 'sales')
  return new Projection(log, 'sales', { store, hold: true, apply() {} }).name
}

export async function redact(log: EventLogApi, warnings: string[]): Promise<void> {
  await log.redact('*', {
    match: { tags: ['user:7'] },
    reason: 'asked',
    onWarning: (text) => warnings.push(text),
  })
}

export function bodyOf(event: LogEvent): Uint8Array<ArrayBuffer> {
  return event.payload
}

interface Schema<Data> {
  readonly '~standard': {
    readonly version: 1
    readonly vendor: string
    readonly validate: (value: unknown) => { value: Data }
    readonly types?: { input: Data; output: Data }
  }
}

export async function pay(log: EventLogApi, schema: Schema<{ cents: number }>): Promise<void> {
  await withSchemas(log, { Paid: { schema } }).append('orders', {
    type: 'Paid',
    data: { cents: 1 },
  })
}
