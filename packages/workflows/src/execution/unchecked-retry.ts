/** Only stacks tell a `finally` from a `catch` that shares a name with the code after it. They are not always there. */
import { warn } from '@goethe/core/internal'
import type { RunState } from '../journal/run-state.js'
import type { Settings } from './operation.js'
import type { Path } from './replay/path.js'

/** Warns once for each workflow, if a retry has used a name again whose two callers it could not compare. */
export function warnOfUncheckedRetry(
  path: Path,
  oldPaths: readonly Path[],
  { id, started, rewinds, history, accepted }: RunState,
  { catalog }: Settings,
): void {
  for (const [at, old] of oldPaths.entries()) {
    const { undone, later } = rewinds[at]!
    const unchecked = [...history.from(undone)].find((name) => {
      const now = path.begun.get(name)
      if (!now || !later.has(name) || accepted?.has(name) || now.turn.recorded?.includes(name))
        return false
      return !now.site?.isComplete || !old.begun.get(name)?.site?.isComplete
    })
    if (unchecked === undefined) continue
    warn(
      'GOETHE_RETRY_UNCHECKED',
      `The retry of run '${id}' uses '${unchecked}' again, which first began after the error. The worker cannot see whether it is the same call, because the code has changed or a queue such as p-limit hides its caller. Check that no catch shares a name with other code`,
      { scope: catalog, subject: started?.data?.workflow ?? id },
    )
  }
}
