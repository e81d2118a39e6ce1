import { inventedResultsMax } from '../../tuning.js'
import { placeholder } from '../../values/placeholder.js'
import type { Turn } from './path.js'
import type { Replay } from './replay.js'

/** Returns a dry run in which all operations succeed from this turn on. */
export async function succeedFrom(
  replay: Replay,
  { index }: Turn,
  invent: () => unknown = placeholder,
): Promise<Replay> {
  const { turns } = replay.path
  const dryRun = await replay.retrace(turns.slice(0, index))
  for (const next of dryRun.open.values()) {
    if (dryRun.ending || dryRun.path.turns.length > turns.length + inventedResultsMax) break
    await dryRun.pass(next, invent())
  }
  return dryRun
}
