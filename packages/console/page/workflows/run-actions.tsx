import type { RunDescription } from '@goethe/workflows'
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { Dialog, openDialog } from '../parts/dialog.js'
import { type Outcome, shortfall } from '../parts/outcome.js'
import { may } from '../server/rights.js'
import { CancelDialog } from './cancel-dialog.js'
import { Aftermath } from './failure.js'
import { outcomeForRuns, runsOf } from './journals.js'

interface RunActionsProps {
  readonly topic: string
  readonly run: RunDescription
}

/**
 * A run is suspended while no worker has code that fits it. The message of a stopped or suspended run has these words if `force`
 * can continue it.
 */
const adviceToForce = "with 'force'"

/** Offers Cancel for an unfinished run, and Retry for a failed one. A stopped run gets both, and so does a suspended one that `force` can continue. */
export function RunActions({ topic, run }: RunActionsProps): JSX.Element {
  const canRetry =
    run.state === 'failed' && run.workflow !== undefined && !run.isErased && !run.isUndone
  const action = run.endedAt === undefined ? 'Cancel' : canRetry ? 'Retry' : undefined
  const ask = (Asking: typeof RetryDialog) => () => openDialog(<Asking topic={topic} run={run} />)
  if (action && !may('append', topic)) {
    return (
      <span class="quiet">
        {action} needs the permission <code>append</code> for the topic {topic}.
      </span>
    )
  }
  return (
    <div class="actions">
      {run.heldBecause?.includes(adviceToForce) && (
        <button type="button" onClick={ask(RetryDialog)}>
          Retry
        </button>
      )}
      {action && (
        <button
          type="button"
          class={action === 'Cancel' ? 'dangerous' : 'main'}
          onClick={ask(action === 'Cancel' ? CancelDialog : RetryDialog)}
        >
          {action}
        </button>
      )}
      {run.error?.name === 'Stopped' && !run.isUndoing && (
        <button type="button" class="dangerous" onClick={ask(CancelDialog)}>
          Cancel
        </button>
      )}
    </div>
  )
}

function RetryDialog({ topic, run }: RunActionsProps): JSX.Element {
  const { id, parent, error, heldBecause } = run
  const isHeld = heldBecause !== undefined
  // `force` applies to a suspended run, to a failed one that ran operations after its failure, and to some stopped ones.
  // A parent cannot skip the undo of its child, so its error names no operation.
  const mayForce =
    error?.name !== 'Stopped'
      ? isHeld || run.afterFailure !== undefined
      : error['reason'] === 'unfinishedUndo'
        ? error['operation'] !== undefined
        : error.message.includes(adviceToForce)
  const [force, setForce] = useState(false)
  const retry = async (): Promise<Outcome> => {
    const journal = await runsOf(topic)
    // After another failure, `force` would overrule an error that the user has not seen.
    const now = await journal.describe(id)
    const isSame =
      now.endedAt?.getTime() === run.endedAt?.getTime() && now.heldBecause === heldBecause
    if (isSame && (await journal.retry(id, { force })))
      return outcomeForRuns(
        isHeld ? `Forced ${id}. A worker tries it again within two minutes.` : `Retried ${id}.`,
        topic,
      )
    const change = isHeld
      ? `the suspension of ${id} has changed`
      : `somebody has retried or cancelled ${id}`
    return shortfall(`Nothing was done, because ${change} meanwhile.`)
  }
  return (
    <Dialog title="Retry the run?" action="Retry" isReady={force || !isHeld} onAction={retry}>
      <p>
        A worker continues <b class="name">{id}</b>{' '}
        {isHeld
          ? 'with the code that does not fit it. Without force, the run goes on by itself once a worker has its old code.'
          : 'at the operation that failed. All other results stay.'}
      </p>
      <Aftermath topic={topic} run={run} />
      {mayForce && (
        <label class="choice">
          <input
            type="checkbox"
            checked={force}
            onChange={({ currentTarget }) => {
              setForce(currentTarget.checked)
            }}
          />
          Force it: {forceTextOf(run)}
        </label>
      )}
      {parent !== undefined && !isHeld && (
        <p>
          This does not continue its parent <b class="name">{parent}</b>. If the parent has failed
          because of this run, retry the parent instead, which retries both.
        </p>
      )}
    </Dialog>
  )
}

function forceTextOf({ error, isUndoing, heldBecause }: RunDescription): string {
  if (heldBecause !== undefined)
    return 'run the new operations, and give all others the outcomes of their names'
  if (isUndoing) return 'skip the undo or the child that the error names'
  if (error?.name !== 'Stopped') return 'go on, because that work has undone nothing'
  return error['reason'] === 'unfinishedCleanUp'
    ? 'end the run without the rest of its clean-up'
    : 'overrule the stop, as its error describes'
}
