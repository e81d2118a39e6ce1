/**
 * Keeps a retry from changing the winner of a race. An error can win a race, and a retry takes that winner away. If the
 * run had acted on it, no loser may be "promoted" to win instead.
 *
 * A replay cannot observe `Promise.race` or `Promise.all`. So dry runs, which call the function with chosen outcomes
 * and execute nothing, tell the two apart. A turn is what the function does after one outcome, and a rewind describes
 * the outcomes that one retry has taken back.
 */
import type { Rewind } from '../../journal/rewind.js'
import type { RunState } from '../../journal/run-state.js'
import type { Turn } from './path.js'
import type { Replay } from './replay.js'

/** Looks at the turns from this index on. Returns the name of an operation that would now win a race that it had lost. */
export async function promotedLoser(
  { rewinds }: RunState,
  replay: Replay,
  from: number,
): Promise<string | undefined> {
  for (const rewind of rewinds.filter(({ hasActed }) => hasActed))
    for (const turn of replay.path.turns.slice(from))
      if (await isPromoted(replay, rewind, turn)) return turn.cause!.name
  return undefined
}

/** True if the turn does something new that the errors of other branches had prevented, and that does not need their retry. */
async function isPromoted(replay: Replay, rewind: Rewind, turn: Turn): Promise<boolean> {
  const { undone, later } = rewind
  const added = turn.began.flatMap(({ name }) => (later.includes(name) ? [] : name))
  const returns = turn.isLast && !replay.hasThrown
  if (turn.recorded !== undefined || !turn.cause || (added.length === 0 && !returns)) return false
  const branch = new Map<string, Turn>()
  for (let link = turn; link.cause; link = link.cause.turn) branch.set(link.cause.name, link)
  const isOtherRetry = (name: string): boolean => undone.has(name) && !branch.has(name)
  if (![...undone].some((name) => isOtherRetry(name) && replay.hasReached(name))) return false
  const others = replay.path.turns
    .slice(1, turn.index + 1)
    .filter(({ cause }) => !isOtherRetry(cause!.name))
  const effectsOf = (dryRun: Replay): string[] => [
    ...added.filter((name) => dryRun.hasReached(name)),
    ...(returns && dryRun.ending && !dryRun.hasThrown ? [''] : []),
  ]
  const former = rewind.outcomes.map((outcome) => branch.get(outcome.name) ?? { outcome })
  const withErrors = effectsOf(await replay.retrace([...former, ...others], { goesPastEnd: true }))
  if (withErrors.length === added.length + Number(returns)) return false
  return effectsOf(await replay.retrace(others)).some((name) => !withErrors.includes(name))
}
