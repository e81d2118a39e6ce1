/** A retry cannot always tell a `finally` from a `catch`. Only stacks show that, and they are not always there. */
import { warn } from '@goethe/core/internal'
import { operationsAfterFailure } from '../journal/after-failure.js'
import type { RunState } from '../journal/run-state.js'
import type { Settings } from './operation.js'
import type { Path } from './replay/path.js'
import { listOf } from './replay/stops.js'

/** Warns once for each workflow, if a retry has used a name at a new place, and could not compare its two callers. */
export function warnOfUncheckedRetry(
  path: Path,
  oldPaths: readonly Path[],
  { id, started, rewinds, history, accepted, aroundOwnError }: RunState,
  { catalog }: Settings,
): void {
  const hidden = oldPaths.flatMap((old, at) => {
    const { undone, later } = rewinds[at]!
    return [...history.from(undone)].filter(
      (name) =>
        later.has(name) && [old, path].some(({ begun }) => !begun.get(name)?.site?.isComplete),
    )
  })
  const unchecked = [...hidden, ...aroundOwnError].find((name) => {
    const now = path.begun.get(name)
    return now && !now.turn.recorded?.includes(name) && !accepted?.has(name)
  })
  if (unchecked === undefined) return
  warn(
    'GOETHE_RETRY_UNCHECKED',
    `The retry of run '${id}' uses '${unchecked}' again, which may have begun because of the error. The worker cannot see whether it is the same call, because the code has changed or a queue such as p-limit hides its caller. Check that no catch shares a name with other code`,
    { scope: catalog, subject: started?.data?.workflow ?? id },
  )
}

/** Warns once for each workflow. Call it when a new child replaces one that seems to have cleaned up. */
export function warnOfRestartedChild(earlier: RunState, { catalog }: Settings): void {
  const cleanUp = operationsAfterFailure(earlier)
  const repeated = earlier.outcomes.flatMap(({ name, kind, error }) =>
    error || kind === 'sleep' || kind === 'waitFor' || cleanUp.includes(name) ? [] : name,
  )
  if (repeated.length === 0) return
  warn(
    'GOETHE_RETRY_UNCHECKED',
    `The child '${earlier.id}' ran ${listOf(cleanUp)} after its cancellation, so the retry of its parent starts it anew. It will repeat ${listOf(repeated)} with new keys. Check that the child had undone that work, also in other runs. To prevent this, use the option 'undo' in place of a catch, and begin no operation in a finally`,
    { scope: catalog, subject: `restarted ${earlier.started?.data?.workflow}` },
  )
}
