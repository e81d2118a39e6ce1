/** Why a run has failed, and what it did afterwards. */
import type { RunDescription, StoredError, UndoCause } from '@goethe/workflows'
import type { JSX } from 'preact'
import { linkToRun } from '../parts/route.js'
import { errorLines, errorText } from './run-parts.js'

export function ErrorChain({
  error,
  isFailure,
}: {
  error: StoredError
  isFailure: boolean
}): JSX.Element {
  return (
    <p class={isFailure ? 'warning name' : 'name'}>
      {errorLines(error).map((line, at) => (
        <span key={at}>
          {at > 0 && <br />}
          {line}
        </span>
      ))}
    </p>
  )
}

const undoReasons: Record<UndoCause['reason'], string> = {
  failed: 'its function has failed',
  cancelled: 'it was cancelled',
  returned: 'its function has returned with failed or unfinished operations',
}

export function UndoCauseNotice({ reason, error }: UndoCause): JSX.Element {
  return (
    <p class="notice name">
      The run must undo work, because {undoReasons[reason]}
      {error ? ` with ${errorText(error)}` : '.'}
    </p>
  )
}

export function Aftermath({
  topic,
  run,
}: {
  topic: string
  run: RunDescription
}): JSX.Element | null {
  if (run.afterFailure === undefined) return null
  return (
    <p class="notice">
      After the failure, the run ran{' '}
      {run.afterFailure.map(({ run: id, name }, at) => (
        <span key={at}>
          {at > 0 && ', '}
          <b class="name">{name}</b>
          {id !== run.id && (
            <>
              {' '}
              in <a href={linkToRun(topic, id)}>{id}</a>
            </>
          )}
        </span>
      ))}
      . A retry does not undo that.
    </p>
  )
}
