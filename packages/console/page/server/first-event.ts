import type { EventPage, StoredEvent } from './answers.js'
import { type QueryParameters, pathOf } from './path.js'
import { type RequestOptions, call } from './request.js'

/** The event with which a read begins. Without a period, it goes by the order of the log, as cursors and trims do. */
export async function firstEvent(
  read: QueryParameters,
  options: RequestOptions,
): Promise<StoredEvent | undefined> {
  const path = pathOf(['v1', 'events'], { ...read, limit: 1 })
  return (await call<EventPage>(path, options)).events[0]
}
