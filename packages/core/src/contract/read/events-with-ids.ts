import type { LogEvent } from '../api/log-event.js'

/** Finds events that lie close together with one read, which `readFrom` begins at an id. */
export async function eventsWithIds(
  ids: readonly bigint[],
  readFrom: (id: bigint) => AsyncIterable<LogEvent>,
): Promise<LogEvent[]> {
  if (ids.length === 0) return []
  const wanted = new Set(ids)
  const sorted = ids.toSorted((one, other) => Number(one - other))
  const events: LogEvent[] = []
  for await (const event of readFrom(sorted[0]!)) {
    if (wanted.has(event.id)) events.push(event)
    if (event.id >= sorted.at(-1)!) break
  }
  return events
}
