/**
 * `isReplaying` must answer before a turn shows whether it repeats the past. So a `catch` may keep quiet about an error
 * that a release has brought. If the function then returns, nobody else reports that error.
 */
import { warn } from '@goethe/core/internal'
import type { RunState } from '../journal/run-state.js'
import type { Settings } from './operation.js'
import { type Path, originalTurnOf } from './replay/path.js'

/** Call it when the function has returned. It warns once for each workflow. */
export function warnOfQuietReturn(
  { turn: last, begun }: Path,
  { id, started }: RunState,
  { catalog }: Settings,
): void {
  const { hasAskedIfReplaying, recorded } = last.cause?.isAdded ? originalTurnOf(last.cause) : last
  const skipped = recorded?.find((name) => !begun.has(name))
  if (!hasAskedIfReplaying || skipped === undefined) return
  warn(
    'GOETHE_RETURN_IN_REPLAY',
    `The function of run '${id}' has returned without getting back to '${skipped}', and run.isReplaying may have hidden a new error. Report a caught error in a step, whatever run.isReplaying says, and call flows.check() before a release`,
    { scope: catalog, subject: started!.data!.workflow },
  )
}
