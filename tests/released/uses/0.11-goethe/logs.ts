import { type Client, type ConnectOptions, connect } from 'goethe/client'
import { EventLog, type EventLogApi, type LogEvent } from 'goethe/core'
import { type OpenLogOptions, openLog } from 'goethe/directory'
import { type PostgresLog, type PostgresLogOptions, openPostgresLog, schemaSql, upgradeSchema } from 'goethe/postgres'
import { type Handler, type LogServer, createHandler, hashToken, serve } from 'goethe/server'
import { type ManualClock, manualClock } from 'goethe/testing'
import { type WebClient, connect as connectOverHttp } from 'goethe/web'
import { MemoryLevel } from 'memory-level'

export function inMemory(clock: ManualClock = manualClock(new Date(0))): Promise<EventLog> {
  clock.advance(1000)
  return EventLog.open(new MemoryLevel(), { clock })
}

export function inDirectory(options: OpenLogOptions): Promise<EventLog>[] {
  return [openLog('log'), openLog(new URL('file:///log'), options), openLog('log', { shared: false, bucket: undefined })]
}

export async function inPostgres(url: string, options: PostgresLogOptions): Promise<[string, PostgresLog]> {
  await upgradeSchema(url, { schema: 'events' })
  return [schemaSql({ schema: 'events' }), await openPostgresLog(url, options)]
}

export function remote(options: ConnectOptions): [Client, WebClient] {
  return [connect('goethe://127.0.0.1:1337', options), connectOverHttp('http://127.0.0.1:1338', { token: 'secret' })]
}

export async function served(log: EventLog): Promise<[string, LogServer, Handler]> {
  return [hashToken('secret'), await serve(log), await createHandler(log, { basePath: '/log', authorize: (request) => void request.url })]
}

async function use(log: EventLogApi): Promise<LogEvent[]> {
  await log.append('orders', { type: 'Placed', data: { cents: 100 } })
  await log.trim('orders', { before: '-30d' })
  await log.deleteTopic('scratch')
  return log.read('orders').toArray()
}

/** The entries agree on their types, so one function takes the logs of all. */
export async function useAll(url: string): Promise<void> {
  const [, postgres] = await inPostgres(url, {})
  for (const log of [await inMemory(), await openLog('log'), postgres, connect(url)]) await use(log)
  await connectOverHttp(url).append('orders', 'text')
}
