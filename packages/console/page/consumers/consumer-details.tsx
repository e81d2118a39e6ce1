import type { JSX } from 'preact'
import { useMemo } from 'preact/hooks'
import { countText, plural } from '../parts/quantity.js'
import { TimeChart } from '../parts/time-chart.js'
import { timeText } from '../parts/time.js'
import type { Cursor } from '../server/answers.js'
import { hasMoved } from '../server/cursors.js'
import { NewestLetters } from './newest-letters.js'
import { OpenJobs } from './open-jobs.js'
import type { Lag } from './use-lags.js'

/** The jobs of a consumer, its position, and a chart of its lag. */
export function ConsumerDetails({
  cursor,
  lags,
}: {
  cursor: Cursor
  lags: readonly Lag[]
}): JSX.Element {
  const { id, sequence, updatedAt, hold, acknowledgedAhead, lag } = cursor
  const points = useMemo(() => [...lags], [lags.length])
  return (
    <div class="details">
      <OpenJobs cursor={cursor} />
      <NewestLetters cursor={cursor} />
      <dl>
        <dt>Position</dt>
        <dd>
          {id === '0' ? 'before the first event' : `event ${id}`}
          {sequence > 0 && `, sequence ${countText(sequence)}`}
        </dd>
        <dt>Last progress</dt>
        <dd>{hasMoved(cursor) ? timeText(updatedAt) : 'none'}</dd>
        <dt>Handled ahead</dt>
        <dd>{plural(acknowledgedAhead, 'event')} after the position</dd>
        <dt>Holds events</dt>
        <dd>{hold ? 'yes: trims and retention wait for it' : 'no'}</dd>
      </dl>
      {points.length > 1 && (
        <figure>
          <TimeChart kind="line" points={points} label={`A lag of ${plural(lag, 'event')}`} />
          <figcaption>The lag since you opened this page</figcaption>
        </figure>
      )}
    </div>
  )
}
