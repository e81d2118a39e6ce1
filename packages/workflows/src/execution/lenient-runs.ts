/** A run that is not strict may break the two rules of strict runs, and its worker only warns. */
import { warn } from '@goethe/core/internal'
import type { RunState } from '../journal/run-state.js'
import { cleanUpAdvice } from './dropped-clean-up.js'
import type { Settings } from './operation.js'
import { type Begun, isWork } from './replay/path.js'
import { ownNameFor } from './replay/stops.js'

/** Call it before an operation begins. It warns once for each workflow and rule. */
export function warnOfBrokenRule(begun: Begun, state: RunState, { catalog }: Settings): void {
  if (state.isStrict || !isWork(begun)) return
  const { name, given, operation } = begun
  const once = { scope: catalog, subject: state.started!.data!.workflow }
  if (name !== given)
    warn(
      'GOETHE_REPEATED_NAME',
      `Run '${state.id}' uses the name '${given}' more than once, so a retry or a release could give its outcome to another call. Write a name such as ${ownNameFor(given)}, and pass { strict: true } to workflows(). A renamed step runs again, so keep the old name for unfinished runs with run.version`,
      once,
    )
  if (state.cancellation === 'delivered' && !operation.isShielded)
    warn(
      'GOETHE_WORK_AFTER_CANCEL',
      `Run '${state.id}' begins '${name}' although it was cancelled. ${cleanUpAdvice}. Then pass { strict: true } to workflows(), so that no other work begins. To end the work of this run, cancel it again`,
      once,
    )
}
