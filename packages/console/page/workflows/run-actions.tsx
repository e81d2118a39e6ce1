import type { RunDescription } from '@goethe/workflows'
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { Dialog, openDialog } from '../parts/dialog.js'
import { type Outcome, done, shortfall } from '../parts/outcome.js'
import { may } from '../server/rights.js'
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
  const ask = (Asking: typeof CancelDialog) => () => openDialog(<Asking topic={topic} run={run} />)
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

function CancelDialog({ topic, run: { id } }: RunActionsProps): JSX.Element {
  const [force, setForce] = useState(false)
  const cancel = async (): Promise<Outcome> => {
    if (!(await (await runsOf(topic)).cancel(id, { force })))
      return shortfall(
        'The run has ended meanwhile. If it is an undo, it ends only without clean-up.',
      )
    return force ? done(`Ended ${id}.`) : outcomeForRuns(`Asked ${id} to end.`, topic)
  }
  return (
    <Dialog
      title="Cancel the run?"
      action="Cancel the run"
      dismissal="Keep it"
      isDangerous
      onAction={cancel}
    >
      <p>
        A worker aborts the steps, waits and children of <b class="name">{id}</b>, and lets its
        function clean up, unless the run is stopped. It then runs the undos. A cancelled run cannot
        be retried.
      </p>
      <label class="choice">
        <input
          type="checkbox"
          checked={force}
          onChange={({ currentTarget }) => {
            setForce(currentTarget.checked)
          }}
        />
        End it at once, without a worker and without clean-up or undos
      </label>
    </Dialog>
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
  const retry = async (): Promise<Outcome> =>
    (await (await runsOf(topic)).retry(id, { force }))
      ? outcomeForRuns(`Retried ${id}.`, topic)
      : shortfall('Somebody has retried the run meanwhile.')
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
