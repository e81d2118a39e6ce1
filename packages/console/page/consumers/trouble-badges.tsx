import type { JSX } from 'preact'
import { countText, plural } from '../parts/quantity.js'
import { ageText } from '../parts/time.js'
import type { Cursor } from '../server/answers.js'
import { type View, linkToConsumer } from './consumer-link.js'
import { type Trouble, retryingOf, troublesOf } from './trouble.js'

const badges: Record<Trouble, { look: string; view: View; text(cursor: Cursor): string }> = {
  lost: { look: 'failed', view: 'waiting', text: ({ lost }) => `${plural(lost!, 'job')} lost` },
  failed: { look: 'failed', view: 'failed', text: ({ failed }) => plural(failed!, 'dead letter') },
  stalled: {
    look: 'failed',
    view: 'waiting',
    text: (cursor) =>
      `Stalled, ${waitingText(cursor)} waiting for up to ${ageText(cursor.oldestWaitingAt!)}`,
  },
  retrying: {
    look: 'caution',
    view: 'delayed',
    text: (cursor) => `${countText(retryingOf(cursor))} retrying`,
  },
  paused: {
    look: 'caution',
    view: 'waiting',
    text: (cursor) => (cursor.waiting ? `Paused, ${waitingText(cursor)} waiting` : 'Paused'),
  },
}

/** Each trouble of a consumer, as a link to the jobs that show it. */
export function TroubleBadges({ cursor }: { cursor: Cursor }): JSX.Element {
  return (
    <>
      {troublesOf(cursor).map((trouble) => (
        <a
          key={trouble}
          class={`badge ${badges[trouble].look}`}
          href={linkToConsumer(cursor, badges[trouble].view)}
        >
          {badges[trouble].text(cursor)}
        </a>
      ))}
    </>
  )
}

export function waitingText({ waiting, isWaitingPartial }: Cursor): string {
  return `${countText(waiting)}${isWaitingPartial ? '+' : ''}`
}
