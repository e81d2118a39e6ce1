import type { JSX } from 'preact'
import { linkTo } from '../parts/route.js'
import { type CursorName, topicsOf } from '../server/cursors.js'

/** What the page of a consumer can list. */
export const views = ['failed', 'delayed', 'running', 'waiting', 'scheduled', 'busiest'] as const

export type View = (typeof views)[number]

/** Without a view, the page begins with the consumer's worst trouble. */
export function linkToConsumer({ topic, consumer }: CursorName, show?: View): string {
  return linkTo(['consumers', consumer], { of: topic, show })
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
  const isSeveral = topic === '*' || topic.startsWith('*:')
  return isSeveral ? <>{topicsText(cursor)}</> : <a href={linkTo(['topics', topic])}>{topic}</a>
}

export function topicsText(cursor: CursorName): string {
  return cursor.topic === '*' ? 'all topics' : topicsOf(cursor).join(', ')
}
