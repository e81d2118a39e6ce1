/** Why a run has failed, and what it did afterwards. */
import type { RunDescription, StoredError } from '@goethe/workflows'
import type { JSX } from 'preact'
import { linkToRun } from './journals.js'
import { errorLines } from './run-parts.js'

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
