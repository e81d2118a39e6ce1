import type { JSX } from 'preact'
import { Dialog } from '../parts/dialog.js'
import { type Outcome, done, shortfall } from '../parts/outcome.js'
import { pathOf } from '../server/path.js'
import { call } from '../server/request.js'
import { type ScheduledEvent, recurrenceText } from './scheduled-event.js'
import type { ScheduledPage } from './scheduled-page.js'
import { isSweepTimer } from './sweep-timer.js'

export function RemoveDialog({ event }: { event: ScheduledEvent }): JSX.Element {
  const { topic, key, recurrence } = event
  const remove = async (): Promise<Outcome> => {
    // A removal does not tell whether it has found its event.
    const path = pathOf(['v1', 'scheduled'], { topic, key, consistency: 'linearizable' })
    const [present] = (await call<ScheduledPage>(path)).events
    if (present === undefined) return shortfall(`${key} was appended or removed meanwhile.`)
    if (!isSame(event, present))
      return shortfall(`${key} was scheduled anew meanwhile, and stays. Check its new row.`)
    // A path cannot have the keys `.` and `..`.
    const entries = [{ topic, events: [], unschedule: [{ key }] }]
    await call('v1/append-all', { method: 'POST', body: { entries } })
    return done(`${key} was removed from the schedule.`)
  }
  return (
    <Dialog title="Remove the scheduled event?" action="Remove" onAction={remove}>
      <p>
        The log will not append <b>{key}</b> to <b>{topic}</b>.
        {recurrence && ' This ends all its occurrences.'}
      </p>
      {isSweepTimer(event) && (
        <p class="warning">
          This event makes the workers of this journal remove its finished runs. Without it, the
          journal grows until the next worker starts, and schedules it again.
        </p>
      )}
    </Dialog>
  )
}

/** A recurring event gets another position with each occurrence. */
function isSame(shown: ScheduledEvent, present: ScheduledEvent): boolean {
  return shown.recurrence
    ? recurrenceText(shown) === recurrenceText(present)
    : shown.position === present.position
}
