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

/** Offers Cancel for an unfinished run, and Retry for a failed one. A stopped run gets both. */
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
  const { id, parent, error } = run
  // A parent cannot skip the undo of its child, so its error names no operation.
  const mayForce =
    error?.name !== 'Stopped'
      ? run.afterFailure !== undefined
      : error['reason'] === 'unfinishedUndo'
        ? error['operation'] !== undefined
        : error.message.includes("with 'force'")
  const [force, setForce] = useState(false)
  const retry = async (): Promise<Outcome> => {
    const journal = await runsOf(topic)
    // After another failure, `force` would overrule an error that the user has not seen.
    const { endedAt } = await journal.describe(id)
    return endedAt?.getTime() === run.endedAt?.getTime() && (await journal.retry(id, { force }))
      ? outcomeForRuns(`Retried ${id}.`, topic)
      : shortfall(`Nothing was done, because somebody has retried or cancelled ${id} meanwhile.`)
  }
  return (
    <Dialog title="Retry the run?" action="Retry" onAction={retry}>
      <p>
        A worker continues <b class="name">{id}</b> at the operation that failed. All other results
        stay.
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
      {parent !== undefined && (
        <p>
          This does not continue its parent <b class="name">{parent}</b>. If the parent has failed
          because of this run, retry the parent instead, which retries both.
        </p>
      )}
    </Dialog>
  )
}

function forceTextOf({ error, isUndoing }: RunDescription): string {
  if (isUndoing) return 'skip the undo or the child that the error names'
  if (error?.name !== 'Stopped') return 'go on, because that work has undone nothing'
  return error['reason'] === 'unfinishedCleanUp'
    ? 'end the run without the rest of its clean-up'
    : 'overrule the stop, as its error describes'
}
