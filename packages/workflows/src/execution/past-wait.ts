/**
 * A cancelled run may end without getting back to a wait whose time is over. Either a release has removed that wait, or it
 * has put other code before it, and a `catch` around the wait has not run. Only a person can tell which.
 */
import { warn } from '@goethe/core/internal'
import type { RunState } from '../journal/run-state.js'
import type { Replay } from './replay/replay.js'
import { lostOperations } from './replay/unfinished-clean-up.js'

/** Call it when the function has ended, and the run does not stop. */
export function warnOfPastWait(replay: Replay, state: RunState): void {
  // A failed run is reported anyway, and a person has decided about a forced retry.
  if (!replay.path.firstCancellation || replay.hasFailed || state.maySkipCleanUp) return
  const [name] = lostOperations(state, replay)
  if (name === undefined) return
  warn(
    'GOETHE_WAIT_NOT_REACHED',
    `The cancelled run '${state.id}' has ended without getting back to its earlier wait '${name}'. If a catch or a finally around that wait takes work back, it has not run, so do that by hand. The run's undos still run. If the wait had no such clean-up, there is nothing to do`,
    // Each run may need a person, so no shared scope may limit the number of these warnings.
    { scope: {} },
  )
}
