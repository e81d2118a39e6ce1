/** Compares the stored queries of two waits. */
import type { EventQuery, LogEvent } from '@goethe/core'

type Event = Pick<LogEvent, 'type' | 'tags'>

/** True if both queries match the event by the same tags. Waits with other tags are about other things. */
export function matchAlike(event: Event, one: string, other: string): boolean {
  const firstTags = matchingTags(event, one)
  return matchingTags(event, other).some((tags) => firstTags.includes(tags))
}

/** One text for each item of the query that matches the event. */
function matchingTags(event: Event, query: string): string[] {
  return [JSON.parse(query) as EventQuery]
    .flat()
    .filter(({ types }) => types === undefined || types.some((type) => type === event.type))
    .filter(({ tags = [] }) => tags.every((tag) => event.tags.includes(tag)))
    .map(({ tags = [] }) => JSON.stringify([...new Set(tags)].sort()))
}
