/** Nobody awaits the result of a background run. So the worker that stores a failure reports it. */
import { errorOf } from '../errors.js'
import type { RunState } from '../journal/run-state.js'
import { statusOf } from '../runs/description.js'
import type { RunStatus } from '../runs/runs-api.js'

/** An error of the handler must not repeat the wake-up, so it goes to `onError`. */
export function reportingFailures(
  onFailure: (run: RunStatus) => unknown,
  onError: (error: unknown) => void,
): (run: RunState) => void {
  return (run) => {
    new Promise((resolve) => resolve(onFailure(statusOf(run)))).catch(onError)
  }
}

export function printFailure({ id, workflow = 'unknown', error }: RunStatus): void {
  const verb = error?.name === 'Stopped' ? 'was stopped' : 'has failed'
  // The console takes a percent sign in its first argument for a placeholder.
  const head = `Run '${id}' of the workflow '${workflow}' ${verb}:`.replaceAll('%', '%%')
  console.error(head, error && errorOf(error))
}
