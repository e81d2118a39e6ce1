import type { EventLog } from '@goethe/core'
import { type EventStreamOptions, toEventStream } from '@goethe/extensions/event-stream'
import { type StandardSchemaV1, versions, withSchemas } from '@goethe/extensions/schemas'
import { type LogServer, serve } from '@goethe/server'

export function live(log: EventLog, after: bigint): Response {
  const options: EventStreamOptions = { beginsAfter: after }
  return new Response(toEventStream(log.read('orders', { from: { after }, follow: true }), options))
}

export function serveVersions(log: EventLog, inEuros: StandardSchemaV1<{ euros: number }>, inCents: StandardSchemaV1<{ cents: number }>): Promise<LogServer> {
  const Paid = versions(inEuros).next(inCents, ({ euros }) => ({ cents: euros * 100 }))
  return serve(withSchemas(log, { Paid }, { exact: true, requireVersion: true }))
}
