/**
 * Finds out whether a workflow's function needs the outcome of an operation, or has only raced it against another. A
 * replay cannot observe `Promise.race` or `Promise.all`. So dry runs, which call the function with chosen outcomes and
 * execute nothing, tell the two apart. A turn is what the function does after one outcome.
 */
import { type Begun, type Turn, leadsOn } from './path.js'
import type { Replay } from './replay.js'

/** True if these finished waits have lost races, and the function has got to the turn `by` without their outcomes. */
export async function haveLostRace(
  replay: Replay,
  waits: readonly Begun[],
  by: Turn,
): Promise<boolean> {
  if (!waits.every((wait) => wait.ended !== by && wasOvertaken(wait))) return false
  return (await couldHaveWon(replay, waits.at(-1)!)) && goesOnWithout(replay, waits, by)
}

/** True if the function had gone on from an operation that began with this one, and began nothing after this one. */
function wasOvertaken({ turn, ended }: Begun): boolean {
  const hasWon = (sibling: Begun): boolean =>
    sibling.ended !== undefined &&
    sibling.ended.index < ended!.index &&
    sibling.ended.began.length > 0
  return ended!.began.length === 0 && turn.began.some(hasWon)
}

/** True if the function would have begun something, or ended, had this outcome come first. */
async function couldHaveWon(replay: Replay, { turn, ended }: Begun): Promise<boolean> {
  const dryRun = await replay.retrace([...replay.path.turns.slice(0, turn.index + 1), ended!])
  return leadsOn(dryRun.path.turn)
}

/**
 * True if the function does what it did in the turn `by`, even if these operations never finish. A lost race does not
 * prove that, because the function may still await the loser, for example after a reminder.
 */
export async function goesOnWithout(
  replay: Replay,
  waits: readonly Begun[],
  by: Turn,
): Promise<boolean> {
  const turns = replay.path.turns.slice(0, by.index + 1)
  const dryRun = await replay.retrace(turns.filter(({ cause }) => !waits.includes(cause!)))
  if (replay.ending !== undefined && by === replay.path.turn) return dryRun.ending !== undefined
  return by.began.every(({ name }) => dryRun.hasReached(name))
}
