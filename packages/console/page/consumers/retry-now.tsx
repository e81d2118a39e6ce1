import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { Dialog } from '../parts/dialog.js'
import { plural } from '../parts/quantity.js'
import type { Cursor, EventReference } from '../server/answers.js'
import { pathOf } from '../server/path.js'
import { call } from '../server/request.js'
import { topicsText } from './consumer-link.js'

interface RetryNowProps {
  readonly cursor: Cursor
  /** Undefined for all delayed jobs. */
  readonly job: EventReference | undefined
  readonly onRetried: () => void
  readonly onClose: () => void
}

/** Asks before it ends the delay of one job, or of all. */
export function RetryNowDialog({ cursor, job, onRetried, onClose }: RetryNowProps): JSX.Element {
  const { topic, consumer } = cursor
  // The question must not change while the operator reads it.
  const [count] = useState(cursor.retrying ?? 0)
  const retry = async (): Promise<void> => {
    const path = pathOf(['v1', 'topics', topic, 'cursors', consumer, 'retry'])
    await call(path, { method: 'POST', body: job ? { id: job.id } : {} })
    onRetried()
  }
  const what = job ? `${job.topic} #${job.sequence}` : plural(count, 'delayed job')
  return (
    <Dialog title={`Retry ${what} now?`} action="Retry now" onAction={retry} onClose={onClose}>
      <p>
        <b>{consumer}</b> of {topicsText(cursor)} does not wait for the rest of the delay. A job
        that fails again uses up an attempt. Its order, its limits and a pause still hold.
      </p>
    </Dialog>
  )
}
