import { useMemo } from 'preact/hooks'
import { useAnswer } from '../parts/use-answer.js'
import type { EventPage, StoredEvent } from '../server/answers.js'
import { idText } from '../server/ids.js'
import { type RequestOptions, call, ignoring } from '../server/request.js'
import { type EventFilter, eventsPath } from './event-filter.js'

interface Reread {
  readonly newestId: bigint
  /** The events up to that id that the log still has. */
  readonly byId: ReadonlyMap<string, StoredEvent>
}

/** Events from a stream, the newest first, as the log has them now. It reads them again when `version` changes. */
export function useCurrentEvents(
  filter: EventFilter,
  events: readonly StoredEvent[],
  version: string,
): readonly StoredEvent[] {
  const { result } = useAnswer('shown events', {
    load: (_key, options) => reread(filter, events, options),
    version,
  })
  return useMemo(
    () =>
      events.flatMap((event) =>
        result && BigInt(event.id) <= result.newestId ? (result.byId.get(event.id) ?? []) : event,
      ),
    [events, result],
  )
}

async function reread(
  filter: EventFilter,
  events: readonly StoredEvent[],
  options: RequestOptions,
): Promise<Reread> {
  const byId = new Map<string, StoredEvent>()
  if (events[0] === undefined) return { newestId: 0n, byId }
  const end = idText(BigInt(events.at(-1)!.id) - 1n)
  let start: string | undefined = idText(events[0].id)
  while (start !== undefined && byId.size < events.length) {
    const path = eventsPath({ ...filter, start, end, order: 'newest' }, events.length)
    const page: EventPage | undefined = await call<EventPage>(path, options).catch(
      ignoring('GOETHE_TOPIC_NOT_FOUND'),
    )
    for (const event of page?.events ?? []) byId.set(event.id, event)
    start = page?.next
  }
  return { newestId: BigInt(events[0].id), byId }
}
