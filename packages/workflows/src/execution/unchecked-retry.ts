/** Only stacks tell a `finally` from a `catch` that shares a name with the code after it. They are not always there. */
import { warn } from '@goethe/core/internal'
import type { RunState } from '../journal/run-state.js'
import type { Settings } from './operation.js'
import type { Path } from './replay/path.js'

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
