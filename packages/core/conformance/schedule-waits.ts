/** How tests wait for scheduled events. */
import type { EventLogApi } from '../src/contract/api/api.js'
import type { LogEvent } from '../src/contract/api/log-event.js'
import type { TopicSelector } from '../src/contract/api/read-api.js'
import { eventsOf } from './support.js'

/** Waits until there are so many events. */
export function appended(
  log: EventLogApi,
  topics: TopicSelector,
  limit: number,
): Promise<LogEvent[]> {
  return collect(log.read(topics, { follow: true, limit }))
}

async function collect<Item>(items: AsyncIterable<Item>): Promise<Item[]> {
  const all: Item[] = []
  for await (const item of items) all.push(item)
  return all
}

/** Waits for an event that is due now, and so for all that were due before. */
export async function settle(log: EventLogApi): Promise<void> {
  const before = (await eventsOf(log, 'settled')).length
  await log.schedule('settled', 'now', { key: 'now', delayMs: 0 })
  await appended(log, 'settled', before + 1)
}
