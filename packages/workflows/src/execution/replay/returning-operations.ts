/**
 * A rollback can remove an unfinished operation, so that the run goes past it. If a later release brings the operation
 * back, it lies before the run's resume point. It must then count as added, although the journal knows its name.
 *
 * The operation that took its turn during the rollback is its substitute. The journal lists that one as added.
 */
import type { RunState } from '../../journal/run-state.js'
import { type Begun, type Path, type Turn, nearestCause } from './path.js'
import { type Call, Replay } from './replay.js'

/** Marks such operations in the state, along with those that lead to them from the substitute's turn. */
export async function markReturningOperations(state: RunState, call: Call): Promise<void> {
  const { reactions, operations } = state
  const suspects = new Set(reactions.olderThanAdded().filter((name) => !operations.get(name)?.done))
  if (suspects.size === 0) return
  const path = await pathThroughGaps(state, call)
  const detours = path.turns.flatMap((turn) =>
    substitutesOf(state, turn).flatMap((substitute) => {
      const reached = path.begun.get(substitute)
      // A wait counts only if it leads to the substitute. Steps need no such proof, because a dry run lacks their results.
      const hasGoneOn = reactions.to(substitute) !== undefined
      const steps = hasGoneOn ? stepsAfter(turn).filter(({ name }) => suspects.has(name)) : []
      return [reached?.turn.cause, ...steps].map((last) => detour(turn, last))
    }),
  )
  for (const names of detours)
    if (names.some((name) => suspects.has(name)))
      for (const name of names) reactions.markAdded(name)
}

/** Wherever a substitute is missing, this dry run first follows what the function has begun instead. */
async function pathThroughGaps(state: RunState, call: Call): Promise<Path> {
  const dryRun = new Replay(call, () => state, { isDry: true })
  await dryRun.begin()
  while (dryRun.ending === undefined) {
    const next = nextInGap(state, dryRun) ?? dryRun.next ?? dryRun.awaited
    if (next === undefined) break
    const done = state.operations.get(next.name)?.done
    await (done === undefined ? dryRun.pass(dryRun.open.get(next.name)!) : dryRun.deliver(done))
  }
  return dryRun.path
}

/** Waits come last, because they may be the rivals of the steps. */
function nextInGap(state: RunState, { path, open }: Replay): Begun | undefined {
  const gaps = new Set<Turn>()
  for (const turn of new Set(path.missing.values()))
    if (substitutesOf(state, turn).some((name) => path.missing.has(name))) gaps.add(turn)
  if (gaps.size === 0) return undefined
  const beganInGap = ({ turn }: Begun): boolean => gaps.has(turn)
  const all = [...open.values()].filter(
    (begun) => beganInGap(begun) || nearestCause(begun, beganInGap) !== undefined,
  )
  return all.find(({ operation }) => !operation.isWait) ?? all[0]
}

/** A missing operation is no substitute if it was a side branch, or if it has led to the same work as what the turn begins now. */
function substitutesOf({ reactions, history }: RunState, { recorded = [], began }: Turn): string[] {
  return recorded.filter((name) => {
    if (!reactions.isAdded(name) || reactions.to(name)?.length === 0) return false
    const present = history.from(began.map((other) => other.name))
    return ![...history.from([name])].some((later) => present.has(later))
  })
}

/** The operations that follow from a turn without any wait. */
function stepsAfter({ began }: Turn): Begun[] {
  return began
    .filter(({ operation }) => !operation.isWait)
    .flatMap((step) => [step, ...(step.ended === undefined ? [] : stepsAfter(step.ended))])
}

/** The names of an operation and of those that lead to it from a turn. It is empty if the turn does not lead there. */
function detour(from: Turn, last: Begun | undefined): string[] {
  const names: string[] = []
  for (let begun = last; begun !== undefined; begun = begun.turn.cause) {
    names.push(begun.name)
    if (begun.turn === from) return names
  }
  return []
}
