/** What each cursor has, with or without workers. */
import { shownLag } from '@goethe/core/internal/cursor'
import type { JSX } from 'preact'
import { plural } from '../parts/quantity.js'
import { linkTo } from '../parts/route.js'
import { agoText, timeText } from '../parts/time.js'
import type { Cursor } from '../server/answers.js'
import { hasMoved, topicsOf } from '../server/cursors.js'
import { idText, timeOfId } from '../server/ids.js'
import { may } from '../server/rights.js'

/** The link marks the next event in `topic`, or in the cursor's topics. */
export function Position({ cursor, topic }: { cursor: Cursor; topic?: string }): JSX.Element {
  const { id, sequence } = cursor
  // After a seek, the id lies just before the target. So its time is not that of the event with this sequence.
  const from = timeText(timeOfId(String(BigInt(id) + 1n)))
  const text =
    id === '0'
      ? 'before the first event'
      : `${sequence > 0 ? `after #${sequence}, ` : ''}continues from ${from}`
  const query = { at: `after:${idText(id)}`, order: 'oldest' }
  const linkIn = (scope: string): string =>
    scope.endsWith('*')
      ? linkTo(['events'], { in: scope, ...query })
      : linkTo(['topics', scope], query)
  const scopes = topic === undefined ? topicsOf(cursor) : [topic]
  const readable = scopes.filter((scope) => may('read', scope))
  if (scopes.length === 1 && readable.length === 1)
    return (
      <a title={`Id ${id}`} href={linkIn(scopes[0]!)}>
        {text}
      </a>
    )
  // No page shows the events of a list of topics.
  return (
    <span title={`Id ${id}`}>
      {text}
      {readable.map((scope, at) => (
        <span key={scope}>
          {at === 0 ? ' in ' : ', '}
          <a href={linkIn(scope)}>{scope}</a>
        </span>
      ))}
    </span>
  )
}

export function LastProgress({ cursor }: { cursor: Cursor }): JSX.Element {
  const { updatedAt } = cursor
  return hasMoved(cursor) ? (
    <time title={timeText(updatedAt)}>{agoText(updatedAt)}</time>
  ) : (
    <>none</>
  )
}

/** The events that the cursor still has to handle. */
export function lagText(cursor: Cursor): string {
  return unpassedText({ ...cursor, lag: shownLag(cursor) })
}

/** With the events that its query skips. */
export function unpassedText({ lag, isLagPartial }: Cursor): string {
  return `${isLagPartial ? 'at least ' : ''}${plural(lag, 'event')}`
}

export function holdText({ hold, boundedHold }: Cursor): string {
  if (boundedHold) return 'until they are 14 days old, or exceed a retention by size'
  return hold ? 'yes: trims and retention wait for it' : 'no'
}
