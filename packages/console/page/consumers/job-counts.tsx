import type { JSX } from 'preact'
import { countText } from '../parts/quantity.js'
import { ageText, agoText } from '../parts/time.js'
import type { Cursor } from '../server/answers.js'
import type { WorkWithBacklog } from '../server/consumer-work.js'
import { valueText } from './busiest-values.js'
import { type View, linkToConsumer } from './consumer-link.js'
import type { Schedule } from './scheduled-jobs.js'
import { waitingText } from './trouble-badges.js'
import { retryingOf } from './trouble.js'

interface JobCountsProps {
  readonly cursor: Cursor
  readonly work: WorkWithBacklog | undefined
  readonly schedule: Schedule | undefined
  readonly view: View
}

/** The number of jobs in each state. Each one is the link to its list. */
export function JobCounts({ cursor, work, schedule, view }: JobCountsProps): JSX.Element {
  const { failed = 0, retrying: delayed = 0, postponed = 0, oldestWaitingAt } = cursor
  const retrying = retryingOf(cursor)
  const [longest] = work?.running ?? []
  const [next] = schedule?.events ?? []
  const limitEach = work?.backlog.limitEach
  const [busiest] = limitEach?.busiest ?? []
  const kinds = [
    retrying && `${countText(retrying)} retrying`,
    postponed && `${countText(postponed)} postponed`,
  ]
  const card = (own: View, title: string, value: string, note: string | undefined, look = '') => (
    <a
      class={look}
      href={linkToConsumer(cursor, own)}
      aria-current={own === view ? 'page' : undefined}
    >
      <span>{title}</span> <b>{value}</b> <small>{note}</small>
    </a>
  )
  return (
    <nav class="counts" aria-label="Jobs">
      {card(
        'failed',
        'Failed',
        countText(failed),
        failed === 1 ? 'dead letter' : 'dead letters',
        failed > 0 ? 'failed' : '',
      )}
      {card(
        'delayed',
        'Delayed',
        countText(delayed),
        kinds.filter(Boolean).join(', '),
        retrying > 0 ? 'caution' : '',
      )}
      {card(
        'running',
        'Running',
        countText(runningOf(cursor, work)),
        longest && `longest: ${ageText(longest.startedAt)}`,
      )}
      {card(
        'waiting',
        'Waiting',
        waitingText(cursor),
        oldestWaitingAt && `oldest: ${ageText(oldestWaitingAt)}`,
      )}
      {card(
        'scheduled',
        'Scheduled',
        schedule ? `${countText(schedule.events.length)}${schedule.isPartial ? '+' : ''}` : '–',
        next && `next: ${agoText(next.at)}`,
      )}
      {limitEach &&
        card(
          'busiest',
          `Busiest ${limitEach.by}`,
          busiest ? valueText(busiest.value, limitEach.by) : '–',
          busiest &&
            `${countText(busiest.running)} running, ${countText(busiest.waiting)}${limitEach.isPartial ? '+' : ''} waiting`,
        )}
    </nav>
  )
}

/** A follower's list of cursors lacks their running jobs, but `work` comes from the leader and has them. */
export function runningOf({ running = 0 }: Cursor, work: WorkWithBacklog | undefined): number {
  return Math.max(running, work?.running.length ?? 0)
}
