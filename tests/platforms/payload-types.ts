// It must compile with the oldest and the newest TypeScript.
import type { EventLogApi, LogEvent, WaitingEvent } from 'goethe/core'
import { toEventStream } from 'goethe/event-stream'

export async function use(
  log: EventLogApi,
  { payload }: LogEvent | WaitingEvent,
  bytes: Uint8Array,
) {
  await log.append('files', [payload, bytes, Buffer.from(payload)])
  await crypto.subtle.digest('SHA-256', payload)
  // @ts-expect-error The type must not have become `any`.
  payload satisfies string
  return [
    new Response(payload),
    new Blob([payload]),
    new Response(toEventStream(log.read('files'))),
  ]
}
