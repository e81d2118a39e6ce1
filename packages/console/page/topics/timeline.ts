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

interface Timeline {
  readonly events: readonly StoredEvent[]
  /** The last event that was searched, if more may follow. */
  readonly searched: StoredEvent | undefined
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
  return {
    events: events.filter((one) => isChosen(one.topic) || isChosen(originOf(one)?.topic)),
    searched: next === undefined ? undefined : events.at(-1),
  }
}

/** No index finds dead letters, but the cursors tell where they are. */
async function letterTopics(options: RequestOptions): Promise<string[]> {
  const { cursors } = await call<CursorList>(cursorsPath, options)
  const topics = cursors.flatMap(({ topic, consumer, lastDeadLetter }) =>
    consumer === replayConsumer ? topic : (lastDeadLetter?.topic ?? []),
  )
  return [...new Set(topics)].filter((topic) => may('read', topic)).slice(0, letterTopicsMax)
}
