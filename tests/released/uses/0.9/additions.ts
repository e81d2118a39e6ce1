import { createServer } from 'node:http'
import { type Http2ServerRequest, createServer as createHttp2Server } from 'node:http2'
import type { EventLog } from '@goethe/core'
import { TopicLocks, Turns } from '@goethe/durable-streams'
import { withTracing } from '@goethe/extensions/opentelemetry'
import { type StandardSchemaV1, versions, withSchemas } from '@goethe/extensions/schemas'
import { type PGliteDatabase, type PostgresLog, openPostgresLog } from '@goethe/postgres'
import { type GrantConfig, type LogServer, type TokenConfig, type WrappedLog, createHandler, hashToken, serve } from '@goethe/server'
import type { CheckedRun } from '@goethe/workflows'

export async function mount(log: EventLog | WrappedLog, request: Request): Promise<Response[]> {
  const guarded = await createHandler(log, { authorize: ({ headers }: Request) => headers.has('cookie') })
  const open = await createHandler(log, { authorize: () => true })
  createServer(open)
  createHttp2Server(await createHandler(log, { authorize: ({ headers }: Http2ServerRequest) => headers.cookie !== undefined }))
  return Promise.all([guarded.fetch(request), open.fetch(request)])
}

export function serveChecked(log: EventLog, inEuros: StandardSchemaV1<{ euros: number }>, inCents: StandardSchemaV1<{ cents: number }>, secret: string): Promise<LogServer> {
  const Paid = versions(inEuros).prepare(inCents, ({ euros }) => ({ cents: euros * 100 }), { tags: ({ cents }) => [`cents:${cents}`] })
  const grant: GrantConfig = { topics: 'orders', rights: ['append'] }
  const token: TokenConfig = { name: 'shop', sha256: hashToken(secret), grants: [grant] }
  return serve(withSchemas(withTracing(log), { Paid }, { exact: true }), { auth: { tokens: [token] } })
}

export function openInProcess(database: PGliteDatabase): Promise<PostgresLog> {
  return openPostgresLog(database)
}

export function renamed({ added, dropped }: CheckedRun): string[] {
  return added.length > 0 ? dropped : []
}

export function lock(): Promise<number[]> {
  return Promise.all([new TopicLocks().alone('orders', async () => 1), new Turns().together('orders', async () => 2)])
}
