import type { JSX } from 'preact'
import { Dialog } from '../parts/dialog.js'
import { type Outcome, shortfall } from '../parts/outcome.js'
import { plural } from '../parts/quantity.js'
import { outcomeForWorkers } from '../parts/worker-outcome.js'
import type { Cursor, EventReference } from '../server/answers.js'
import { pathOf } from '../server/path.js'
import { call } from '../server/request.js'
import { topicsText } from './consumer-link.js'

interface RetryNowProps {
  readonly cursor: Cursor
  /** Undefined for all delayed jobs. */
  readonly job: EventReference | undefined
}

/** Asks before it ends the delay of one job, or of all. */
export function RetryNowDialog({ cursor, job }: RetryNowProps): JSX.Element {
  const { topic, consumer } = cursor
  const retry = async (): Promise<Outcome> => {
    const path = pathOf(['v1', 'topics', topic, 'cursors', consumer, 'retry'])
    const body = job ? { id: job.id } : {}
    const ended = await call<{ count: number }>(path, { method: 'POST', body })
    if (ended.count === 0) return shortfall('No delay was left to end.')
    return outcomeForWorkers(`Ended the delay of ${plural(ended.count, 'job')}.`, [cursor])
  }
  const what = job ? `${job.topic} #${job.sequence}` : plural(cursor.retrying ?? 0, 'delayed job')
  return (
    <Dialog title={`Retry ${what} now?`} action="Retry now" onAction={retry}>
      <p>
        <b>{consumer}</b> of {topicsText(cursor)} does not wait for the rest of the delay. A job
        that fails again uses up an attempt. Its order, its limits and a pause still apply.
      </p>
    </Dialog>
  )
}
