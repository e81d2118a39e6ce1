import type { JSX } from 'preact'
import { linkTo } from '../parts/route.js'
import { type CursorName, isOverSeveral, topicsOf } from '../server/cursors.js'
import { linkToAllEvents } from '../topics/event-links.js'

/** What the page of a consumer can list. */
export const views = ['failed', 'delayed', 'running', 'waiting', 'scheduled', 'busiest'] as const

export type View = (typeof views)[number]

/** Without a view, the page begins with the consumer's worst trouble. */
export function linkToConsumer({ topic, consumer }: CursorName, show?: View): string {
  return linkTo(['consumers', consumer], { of: topic, show })
}

/** Leads to the events of a cursor's topic, or to all events if it has several topics. */
export function linkToEventsOf(
  cursor: CursorName,
  query: Readonly<Record<string, string>>,
): string {
  return isOverSeveral(cursor)
    ? linkToAllEvents(topicsOf(cursor)[0]!, query)
    : linkTo(['topics', cursor.topic], query)
}

/** Names a consumer with its topics, and leads to its page. */
export function ConsumerLink({ cursor }: { cursor: CursorName }): JSX.Element {
  return (
    <>
      <a href={linkToConsumer(cursor)}>{cursor.consumer}</a> of {topicsText(cursor)}
    </>
  )
}

/** The topics of a consumer. A single one is a link. */
export function TopicsLink({ cursor }: { cursor: CursorName }): JSX.Element {
  const { topic } = cursor
  return isOverSeveral(cursor) ? (
    <>{topicsText(cursor)}</>
  ) : (
    <a href={linkTo(['topics', topic])}>{topic}</a>
  )
}

export function topicsText(cursor: CursorName): string {
  return cursor.topic === '*' ? 'all topics' : topicsOf(cursor).join(', ')
}
