/** The events of a tag, together with their dead letters, which a read with tags leaves out. */
import { letterTopicOf } from '@goethe/core/internal/consumer'
import { hasSpreadLetters } from '../server/letter-topics.js'
import type { EventPage, StoredEvent } from '../server/answers.js'
import { type CursorList, cursorsPath, reads } from '../server/cursors.js'
import { originOf, replayConsumer } from '../server/dead-letter.js'
import { type RequestOptions, call } from '../server/request.js'
import { may } from '../server/rights.js'
import { type EventRead, eventsPath } from './event-filter.js'
import { mergePages } from './merge-pages.js'

/** Each dead-letter topic costs a request. */
const letterTopicsMax = 50

export interface Found {
  readonly event: StoredEvent
  /**
   * An 'own' event comes from the read itself. The rest come from dead-letter topics: a 'letter' belongs to the chosen
   * topics, and an 'other' does not, so the page leaves it out.
   */
  readonly kind: 'own' | 'letter' | 'other'
}

interface Timeline {
  readonly found: readonly Found[]
  readonly hasMore: boolean
}

/** Reads one page. */
export async function readTimeline(
  read: EventRead,
  limit: number,
  options: RequestOptions,
): Promise<Timeline> {
  const { topic, prefix = '', tags, order } = read
  const [own, { cursors }] = await Promise.all([
    call<EventPage>(eventsPath(read, limit), options),
    tags.length === 0 ? { cursors: [] } : call<CursorList>(cursorsPath, options),
  ])
  const others = letterTopics(cursors, own.events)
    .filter((one) => one !== topic)
    .map((one) => eventsPath({ ...read, topic: one, prefix: undefined }, limit))
  const pages = [own, ...(await Promise.all(others.map((path) => call<EventPage>(path, options))))]
  const { events, next } = mergePages(pages, order)
  const isChosen = (name: string | undefined): boolean =>
    topic === undefined ? name?.startsWith(prefix) === true : name === topic
  const ownIds = new Set(own.events.map(({ id }) => id))
  const kindOf = (event: StoredEvent): Found['kind'] => {
    if (ownIds.has(event.id)) return 'own'
    return isChosen(event.topic) || isChosen(originOf(event)?.topic) ? 'letter' : 'other'
  }
  return {
    found: events.map((event) => ({ event, kind: kindOf(event) })),
    hasMore: next !== undefined,
  }
}

/** The events that the page shows. */
export function rowsOf(found: readonly Found[]): StoredEvent[] {
  return found.flatMap(({ event, kind }) => (kind === 'other' ? [] : event))
}

/**
 * The topics that may have dead letters. No index finds those, but a cursor names the topic of its last one. A consumer
 * of several topics may have more in the `TOPIC/dead-letters` of each of the `events`.
 */
function letterTopics(cursors: CursorList['cursors'], events: readonly StoredEvent[]): string[] {
  const topics = cursors.flatMap(({ topic, consumer, lastDeadLetter }) =>
    consumer === replayConsumer ? topic : (lastDeadLetter?.topic ?? []),
  )
  const spread = cursors.filter(hasSpreadLetters)
  for (const { topic } of events)
    if (spread.some((cursor) => reads(cursor, topic))) topics.push(letterTopicOf(topic))
  return [...new Set(topics)].filter((topic) => may('read', topic)).slice(0, letterTopicsMax)
}
