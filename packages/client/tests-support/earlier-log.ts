/**
 * A log as a server serves it that does not know types, tags, metadata and conditions. Such a server
 * skips unknown fields of requests, and sends stored blocks unchanged.
 */
import {
  ArgumentError,
  type AppendConditions,
  type AppendEntry,
  type EventLog,
  type NewEvent,
  type Payload,
  type ReadOptions,
  type ReadTopics,
} from '@goethe/core'

type Events = Payload | NewEvent | readonly (Payload | NewEvent)[]

export function earlierLog(log: EventLog): EventLog {
  return Object.assign(Object.create(log) as EventLog, {
    append(topic: string, events: Events, conditions?: AppendConditions) {
      assertPayloads(events, conditions)
      return log.append(topic, events, conditions)
    },
    appendAll(entries: readonly AppendEntry[]) {
      for (const entry of entries) assertPayloads(entry.payloads, entry)
      return log.appendAll(entries)
    },
    read(topics: ReadTopics, options: ReadOptions = {}) {
      if (Array.isArray(topics)) throw new ArgumentError('Which topics to read is missing')
      return log.read(topics, { ...options, match: undefined })
    },
  })
}

/** All payloads are in a field that the server skips, if an event or the append needs that field. */
function assertPayloads(events: Events, conditions: AppendConditions | undefined): void {
  const list = [events].flat() as (Payload | NewEvent)[]
  const isPlain = list.every((event) => typeof event === 'string' || event instanceof Uint8Array)
  if (isPlain && conditions?.unless === undefined) return
  throw new ArgumentError(
    'A payload is a Uint8Array, or an array of at least one of them; got an empty array',
  )
}
