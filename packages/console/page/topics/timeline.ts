/** The events of a tag, together with their dead letters, which a read with tags leaves out. */
import type { EventPage, StoredEvent } from '../server/answers.js'
import { type CursorList, cursorsPath } from '../server/cursors.js'
import { originOf, replayConsumer } from '../server/dead-letter.js'
import { type RequestOptions, call } from '../server/request.js'
import { may } from '../server/rights.js'
import { type EventRead, eventsPath } from './event-filter.js'
import { mergePages } from './merge-pages.js'

/** Each dead-letter topic costs a request. */
const letterTopicsMax = 50

export interface Found {
  readonly event: StoredEvent
  /** The read itself has its 'own' events. The dead-letter topics have their 'letters', and 'others' that the page leaves out. */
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
  const others = tags.length === 0 ? [] : await letterTopics(options)
  const reads = [
    read,
    ...others
      .filter((one) => one !== topic)
      .map((one) => ({ ...read, topic: one, prefix: undefined })),
  ]
  const pages = await Promise.all(
    reads.map((one) => call<EventPage>(eventsPath(one, limit), options)),
  )
  const { events, next } = mergePages(pages, order)
  const isChosen = (name: string | undefined): boolean =>
    topic === undefined ? name?.startsWith(prefix) === true : name === topic
  const ownIds = new Set(pages[0]!.events.map(({ id }) => id))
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

/** No index finds dead letters, but the cursors tell where they are. */
async function letterTopics(options: RequestOptions): Promise<string[]> {
  const { cursors } = await call<CursorList>(cursorsPath, options)
  const topics = cursors.flatMap(({ topic, consumer, lastDeadLetter }) =>
    consumer === replayConsumer ? topic : (lastDeadLetter?.topic ?? []),
  )
  return [...new Set(topics)].filter((topic) => may('read', topic)).slice(0, letterTopicsMax)
}
