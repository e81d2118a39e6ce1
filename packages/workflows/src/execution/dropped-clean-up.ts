/**
 * A cancelled run refuses further operations if it is strict, or if its function has ended.
 * That is meant for ordinary work, but not for a `catch` or a `finally`.
 */
import { warn } from '@goethe/core/internal'
import type { RunState } from '../journal/run-state.js'
import { placeholder } from '../values/placeholder.js'
import type { Settings } from './operation.js'
import { type Turn, isWork } from './replay/path.js'
import type { Replay } from './replay/replay.js'
import { succeedFrom } from './replay/succeed-from.js'

export const cleanUpAdvice =
  'Give each step that cleans up { shielded: true }. Sleeps, waits and children have no shield, so make such a clean-up a workflow of its own, and call flows.start() in a shielded step'

/** Warns once for each workflow. Call it when the function has ended. */
export async function warnOfDroppedCleanUp(
  replay: Replay,
  { id, started, cancellation }: RunState,
  { catalog }: Settings,
): Promise<void> {
  if (cancellation !== 'delivered') return
  const dropped = await refusedCleanUp(replay)
  if (dropped === undefined) return
  warn(
    'GOETHE_WORK_AFTER_CANCEL',
    `The cancelled run '${id}' did not begin '${dropped.cause!.name}', which looks like a clean-up. If it is ordinary work, do not shield it, but let the catch before it throw an error named 'Cancelled' again. ${cleanUpAdvice}`,
    { scope: catalog, subject: `refused ${started!.data!.workflow}` },
  )
}

/** In a `finally`, a refusal replaces the cancellation as the function's error. A `catch` is not reached without one. */
async function refusedCleanUp(replay: Replay): Promise<Turn | undefined> {
  const [first, ...later] = replay.path.turns.filter(({ outcome }) => outcome?.isCancelled)
  const refused = later.filter(({ cause }) => cause!.turn.index >= first!.index)
  if (refused.length === 0) return undefined
  const [thrown] = thrownCancellations(replay)
  const fatal = refused.find(({ cause }) => cause!.name === thrown)
  if (fatal && thrownCancellations(await succeedFrom(replay, fatal)).length > 0) return fatal
  let isRead = false
  const usual = await succeedFrom(replay, first!, () => placeholder(() => (isRead = true)))
  // The function may have rejected an invented event, and so have entered its catch in the dry run too.
  if (isRead && first!.cause!.operation.kind === 'waitFor' && isWork(refused[0]!.cause!))
    return refused[0]
  // A dry run that was cut short may have missed the later items of a queue.
  return (usual.ending ? refused : [fatal ?? refused[0]!]).find(
    ({ cause }) => !usual.hasReached(cause!.name),
  )
}

/** The cancelled operations behind the function's error. */
function thrownCancellations(replay: Replay): string[] {
  const { ending } = replay
  const outcomes = ending && 'thrown' in ending ? replay.outcomesBehind(ending.thrown) : []
  return outcomes.flatMap(({ name, isCancelled }) => (isCancelled ? name : []))
}
