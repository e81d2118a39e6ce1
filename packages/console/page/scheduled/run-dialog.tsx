import type { JSX } from 'preact'
import { Dialog } from '../parts/dialog.js'
import { type Outcome, done, shortfall } from '../parts/outcome.js'
import { timeText } from '../parts/time.js'
import { pathOf } from '../server/path.js'
import { call } from '../server/request.js'
import { runTimerOf } from './run-timer.js'
import { type ScheduledEvent, conditionText } from './scheduled-event.js'

const outcomes = {
  appended: 'was appended.',
  skipped: 'was skipped, because its condition found an event.',
  gone: 'was appended, replaced or removed meanwhile.',
}

export function RunDialog({ event }: { event: ScheduledEvent }): JSX.Element {
  const { topic, key, at, position, unless, recurrence } = event
  const timer = runTimerOf(event)
  const run = async (): Promise<Outcome> => {
    const path = pathOf(['v1', 'topics', topic, 'run-scheduled'])
    const { outcome } = await call<{ outcome: keyof typeof outcomes }>(path, {
      method: 'POST',
      body: { position },
    })
    return (outcome === 'appended' ? done : shortfall)(`${key} ${outcomes[outcome]}`)
  }
  return (
    <Dialog title="Run the scheduled event now?" action="Run" onAction={run}>
      <p>
        The log appends <b>{key}</b> to <b>{topic}</b> now instead of at {timeText(at)}
        {unless && `, unless it has ${conditionText(event)}`}.
        {recurrence && ' Later occurrences keep their times.'}
      </p>
      {timer && (
        <p class="warning">
          This is a timer of the run <b class="name">{timer.runId}</b>. Its sleep or delay then ends
          early, or its wait times out.
        </p>
      )}
    </Dialog>
  )
}
