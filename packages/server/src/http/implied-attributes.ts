import type { IncomingHttpHeaders } from 'node:http'
import { type NewEvent, type Receipt, isGoetheError } from '@goethe/core'
import { isBytes } from '@goethe/core/internal'

export type Events = Uint8Array | NewEvent | (Uint8Array | NewEvent)[]

/**
 * Appends events whose type, tags and metadata are only implied, because the client has sent
 * CloudEvents. While a cluster is upgraded, its leader refuses them. It then gets the payloads alone. Otherwise clients that send CloudEvents would have to wait
 * for the upgrade.
 */
export async function appendImplied(
  events: Events,
  append: (events: Events) => Promise<Receipt>,
): Promise<Receipt> {
  try {
    return await append(events)
  } catch (error) {
    const isTooNew =
      isGoetheError(error, 'GOETHE_FORMAT') || isGoetheError(error, 'GOETHE_INVALID_ARGUMENT')
    if (!isTooNew) throw error
    return append(Array.isArray(events) ? events.map(payloadOf) : payloadOf(events))
  }
}

/** True if the headers announce CloudEvents. */
export function announceCloudEvents(headers: IncomingHttpHeaders): boolean {
  return (
    headers['ce-specversion'] !== undefined ||
    headers['content-type']?.toLowerCase().startsWith('application/cloudevents') === true
  )
}

function payloadOf(event: Uint8Array | NewEvent): Uint8Array {
  return isBytes(event) ? event : (event.payload as Uint8Array)
}
