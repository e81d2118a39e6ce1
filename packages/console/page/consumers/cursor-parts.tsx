/** What each cursor has, with or without workers. */
import type { JSX } from 'preact'
import { plural } from '../parts/quantity.js'
import { agoText, timeText } from '../parts/time.js'
import type { Cursor } from '../server/answers.js'
import { hasMoved, mayInAll } from '../server/cursors.js'
import { idText, timeOfId } from '../server/ids.js'
import { linkToEventsOf } from './consumer-link.js'

/** After a seek, the time may lie between two events. The link marks the next event. */
export function Position({ cursor }: { cursor: Cursor }): JSX.Element {
  const { id, sequence } = cursor
  const text =
    id === '0'
      ? 'before the first event'
      : `after ${sequence > 0 ? `#${sequence}, at ` : ''}${timeText(timeOfId(id))}`
  if (!mayInAll('read', cursor)) return <span title={`Id ${id}`}>{text}</span>
  return (
    <a
      title={`Id ${id}`}
      href={linkToEventsOf(cursor, { at: `after:${idText(id)}`, order: 'oldest' })}
    >
      {text}
    </a>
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

export function lagText({ lag, isLagPartial }: Cursor): string {
  return `${isLagPartial ? 'at least ' : ''}${plural(lag, 'event')}`
}

export function holdText({ hold }: Cursor): string {
  return hold ? 'yes: trims and retention wait for it' : 'no'
}
