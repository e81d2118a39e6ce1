import type { JSX } from 'preact'
import { openDialog } from '../parts/dialog.js'
import { linkToRun } from '../parts/route.js'
import { may } from '../server/rights.js'
import { RemoveDialog } from './remove-dialog.js'
import { RunDialog } from './run-dialog.js'
import { runTimerOf } from './run-timer.js'
import type { ScheduledEvent } from './scheduled-event.js'

/** The cell that runs or removes a scheduled event. A run would wait for ever without its timer, so that stays. */
export function ScheduledActions({ event }: { event: ScheduledEvent }): JSX.Element {
  const timer = runTimerOf(event)
  const mayChange = may('append', event.topic)
  return (
    <td class="buttons">
      {mayChange && (timer?.isExpected ?? true) && (
        <button type="button" onClick={() => openDialog(<RunDialog event={event} />)}>
          Run now
        </button>
      )}
      {mayChange && timer === undefined && (
        <button type="button" onClick={() => openDialog(<RemoveDialog event={event} />)}>
          Remove
        </button>
      )}
      {timer && (
        <>
          {' '}
          <a href={linkToRun(event.topic, timer.runId)}>Show the run</a>
        </>
      )}
    </td>
  )
}
