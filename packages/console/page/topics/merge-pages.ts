import type { EventPage, StoredEvent } from '../server/answers.js'
import { comparePlaces } from '../server/places.js'
import type { Order } from './event-filter.js'

/**
 * Merges pages of a period that begin at the same position. The result ends with the first page that has a continuation, because
 * the events after that are not all known.
 */
export function mergePages(pages: readonly EventPage[], order: Order): EventPage {
  const direction = order === 'oldest' ? 1 : -1
  const byId = new Map(pages.flatMap(({ events }) => events.map((event) => [event.id, event])))
  const sorted = [...byId.values()].sort((a, b) => direction * comparePlaces(a, b))
  const events: StoredEvent[] = []
  for (const event of sorted) {
    events.push(event)
    const next = pages.find((page) => page.next && page.events.at(-1)?.id === event.id)?.next
    if (next !== undefined) return { events, next }
  }
  return { events }
}
