/** A cancelled strict run refuses further operations. That is meant for ordinary work, but not for a `catch` or a `finally`. */
import { warn } from '@goethe/core/internal'
import { type StoredError, cancellation, refusalOf, storedError } from '../errors.js'
import type { RunState } from '../journal/run-state.js'
import { inventedResultsMax } from '../tuning.js'
import { placeholder } from '../values/placeholder.js'
import type { Settings } from './operation.js'
import type { Turn } from './replay/path.js'
import type { Replay } from './replay/replay.js'

export const cleanUpAdvice =
  'Give each step that cleans up { shielded: true }. Sleeps, waits and children have no shield, so make such a clean-up a workflow of its own, and call flows.start() in a shielded step'

/**
 * Warns once for each workflow, if a refusal has ended the function and has hit a clean-up: the function would have
 * thrown its cancellation afterwards, or would not have begun the operation without one.
 */
export async function warnOfDroppedCleanUp(
  replay: Replay,
  { id, started }: RunState,
  { catalog }: Settings,
): Promise<void> {
  const message = thrownBy(replay)?.message
  const cancelled = replay.path.turns.filter(({ outcome }) => outcome?.isCancelled)
  const refused = cancelled.find(({ cause }) => refusalOf(cause!.name).message === message)
  if (refused === undefined) return
  const { name } = refused.cause!
  const isRethrown = thrownBy(await succeedFrom(replay, refused))?.name === cancellation.name
  if (!isRethrown && (await succeedFrom(replay, cancelled[0]!)).hasReached(name)) return
  warn(
    'GOETHE_WORK_AFTER_CANCEL',
    `The clean-up of the cancelled run '${id}' has ended at '${name}', which a strict run does not begin. ${cleanUpAdvice}`,
    { scope: catalog, subject: `strict ${started!.data!.workflow}` },
  )
}

/** Returns a dry run in which all operations succeed from this turn on. */
async function succeedFrom(replay: Replay, { index }: Turn): Promise<Replay> {
  const { turns } = replay.path
  const dryRun = await replay.retrace(turns.slice(0, index))
  for (const next of dryRun.open.values()) {
    if (dryRun.ending || dryRun.path.turns.length > turns.length + inventedResultsMax) break
    await dryRun.pass(next, placeholder())
  }
  return dryRun
}

function thrownBy({ ending }: Replay): StoredError | undefined {
  return ending && 'thrown' in ending ? storedError(ending.thrown) : undefined
}
