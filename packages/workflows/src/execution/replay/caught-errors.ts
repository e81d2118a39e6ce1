/**
 * Finds out whether a workflow's function has caught the error of an operation. A replay cannot observe a `catch`. So
 * this calls the function again in a dry run, which executes nothing, and lets the other operations succeed. An error
 * without a `catch` then ends the function or its branch. A turn is what the function does after one outcome.
 */
import { inventedResultsMax } from '../../tuning.js'
import { placeholder } from '../../values/placeholder.js'
import type { Turn } from './path.js'
import type { Replay } from './replay.js'

/** False if the error of this turn is only hidden, by another error, a race, or a branch that nothing awaits. */
export async function isCaught(replay: Replay, failure: Turn): Promise<boolean> {
  const ownBranch: Turn[] = []
  for (let turn = failure; turn.cause; turn = turn.cause.turn) ownBranch.unshift(turn)
  // The branch may need the errors of others to get there, or these may be what hides its own.
  for (const turns of [ownBranch, replay.path.turns.slice(1, failure.index + 1)])
    if ((await escapingErrors(replay, turns)).includes(failure.outcome!.name)) return false
  return true
}

/** In this dry run, the outcomes of these turns come as early as they can, and all other operations succeed. */
async function escapingErrors(replay: Replay, turns: readonly Turn[]): Promise<string[]> {
  const dryRun = await replay.retrace([])
  for (let left = replay.path.turns.length + inventedResultsMax; left > 0; left--) {
    const storedTurn = turns.find(({ outcome }) => dryRun.open.has(outcome!.name))
    const [other] = dryRun.open.values()
    if (storedTurn !== undefined) await dryRun.deliver(storedTurn.outcome!)
    else if (other === undefined || dryRun.ending !== undefined) break
    else await dryRun.pass(other, placeholder())
  }
  return [...thrownBy(dryRun), ...dryRun.uncaughtFailures]
}

/** The operations whose errors the function has thrown. */
export function thrownBy(replay: Replay): string[] {
  const { ending } = replay
  const outcomes = ending && 'thrown' in ending ? replay.outcomesBehind(ending.thrown) : []
  return outcomes.map(({ name }) => name)
}
