import type { RunDescription, RunStatus } from '@goethe/workflows'
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { Dialog } from '../parts/dialog.js'
import { type Outcome, done, shortfall } from '../parts/outcome.js'
import { outcomeForRuns, runsOf } from './journals.js'

/** What a cancellation without `force` does. */
const effects = {
  first:
    'A worker aborts its steps, waits and children, and lets its function clean up, unless the run is stopped. It then runs the undos.',
  repeated:
    'It has a cancellation already. If a worker has begun the clean-up, a second one cuts that short: the run does not wait for its children, and only its appends, decisions and shielded steps go on. Before that, it changes nothing.',
  none: 'It is undoing its work, and a cancellation does not interrupt that.',
}

/** Cancels a run, and says first what that means in its present state. */
export function CancelDialog({ topic, run }: { topic: string; run: RunStatus }): JSX.Element {
  const [force, setForce] = useState(false)
  const effect = effectOn(run)
  return (
    <Dialog
      title={`Cancel ${run.id}?`}
      action="Cancel the run"
      dismissal="Keep it"
      isDangerous
      isReady={force || effect !== 'none'}
      onAction={() => cancel(topic, run, force)}
    >
      <p>{effects[effect]} A cancelled run cannot be retried.</p>
      {run.heldBecause !== undefined && !run.isQueued && !force && (
        <p class="warning">
          The run is suspended, so the cancellation waits until a worker has its code.
        </p>
      )}
      <label class="choice">
        <input
          type="checkbox"
          checked={force}
          onChange={({ currentTarget }) => {
            setForce(currentTarget.checked)
          }}
        />
        End it at once, without a worker and without its clean-up or undos
      </label>
    </Dialog>
  )
}

function effectOn({ isUndoing, isCancelling }: RunStatus): keyof typeof effects {
  return isUndoing ? 'none' : isCancelling ? 'repeated' : 'first'
}

async function cancel(topic: string, shown: RunStatus, force: boolean): Promise<Outcome> {
  const { id } = shown
  const journal = await runsOf(topic)
  const before = await journal.describe(id)
  if (!force && before.endedAt === undefined && effectOn(before) !== effectOn(shown))
    return shortfall(`Nothing was done, because ${id} has begun to end meanwhile.`)
  const isAccepted = await journal.cancel(id, { force })
  // The call has had its effect, whatever happens to this request.
  const after = await journal.describe(id).catch(() => before)
  if (!isAccepted)
    return shortfall(
      after.endedAt === undefined
        ? `${id} is part of an undo, so it goes on unless you end it at once.`
        : `Nothing was done, because ${id} has ended meanwhile.`,
    )
  if (!force && after.state !== 'cancelled') {
    if (before.isCancelling && after !== before && requestsIn(after) === requestsIn(before))
      return shortfall(
        `Nothing was done, because the last cancellation of ${id} is still in progress.`,
      )
    if (after.heldBecause !== undefined)
      return shortfall(
        `Asked ${id} to end. The work waits, because the run is suspended until a worker has its code. You can also end it at once.`,
      )
    return outcomeForRuns(`Asked ${id} to end.`, topic)
  }
  return force && before.waits.some(({ child }) => child !== undefined)
    ? outcomeForRuns(
        `Ended ${id}. A worker cancels its open children, and runs their undos.`,
        topic,
      )
    : done(`Ended ${id}.`)
}

function requestsIn({ timeline }: RunDescription): number {
  return timeline.filter(({ type }) => type === 'CancelRequested').length
}
