/**
 * Turns queries into strings, which are the keys of the locks and the cached states of decisions. Control characters
 * separate the parts, because no topic, type or tag has one.
 */
import type { LogEvent } from '../api/log-event.js'
import type { EventQuery, EventQueryItem, ReadTopics } from '../api/read-api.js'

/** Equal for equal queries, whatever the order of their topics, items, types and tags. */
export function keyOfQuery(topics: ReadTopics, match: EventQuery = {}): string {
  const query = isList(match) ? joined(match.map(textOfItem), '\u0003') : textOfItem(match)
  return `${textOfTopics(topics)}\u0000${query}`
}

/**
 * Queries may differ and still share an item, such as the course in the bookings of many students. Returns a
 * key for the item that an event matches, or undefined if the query has only one.
 */
export function keyOfContendedItem(
  topics: ReadTopics,
  match: EventQuery | undefined,
  event: LogEvent,
): string | undefined {
  if (match === undefined || !isList(match) || match.length === 1) return undefined
  const item = match.find(
    ({ types, tags = [] }) =>
      (types?.includes(event.type ?? '') ?? true) && tags.every((tag) => event.tags.includes(tag)),
  )
  return item && `\u0000${keyOfQuery(topics, item)}`
}

function isList(match: EventQuery): match is readonly EventQueryItem[] {
  return Array.isArray(match)
}

function textOfTopics(topics: ReadTopics): string {
  if (typeof topics === 'string') return topics
  return 'prefix' in topics ? `${topics.prefix}\u0002` : joined(topics, '\u0001')
}

function textOfItem({ types, tags }: EventQueryItem): string {
  return `${joined(types, '\u0001')}\u0002${joined(tags, '\u0001')}`
}

function joined(texts: readonly string[] | undefined, separator: string): string {
  if (texts === undefined) return ''
  return texts.length === 1 ? texts[0]! : texts.toSorted().join(separator)
}
