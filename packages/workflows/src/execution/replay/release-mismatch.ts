/** Compares a replay with the reactions in the journal. A release may change them, unless that changes what has happened. */
import type { Reactions } from '../../journal/reactions.js'
import type { RunState } from '../../journal/run-state.js'
import {
  type Begun,
  type Path,
  type Turn,
  hadEnded,
  originalTurnOf,
  withoutCounter,
} from './path.js'
import type { Replay } from './replay.js'

const remedy = 'Give this run its old code, by a rollback or with run.version, and retry it'

/** Returns a message if an operation has another counter than the journal has for its turn. */
export function shiftedCounter({ reactions }: RunState, path: Path): string | undefined {
  const expected = new Map<Turn, string[]>()
  for (const begun of path.begun.values()) {
    const { name, given } = begun
    if (!path.isRepeated(given) && reactions.causeOf(`${given}~2`) === undefined) continue
    const originalTurn = begun.turn.recorded?.includes(name) ? begun.turn : originalTurnOf(begun)
    const names = expected.get(originalTurn) ?? expectedAt(reactions, path, originalTurn)
    expected.set(originalTurn, names)
    const at = names.findIndex((other) => withoutCounter(other) === given)
    const [stored = name] = at < 0 ? [] : names.splice(at, 1)
    if (stored === name) continue
    return `The code no longer fits this run: the operation that was stored as '${stored}' would now be '${name}', and get the outcome or the key of another call. ${remedy}`
  }
  return undefined
}

/** The operations that began in a turn, with each removed one replaced by its successors. */
function expectedAt(reactions: Reactions, path: Path, turn: Turn): string[] {
  const found = new Set<string>()
  const visit = (name: string): void => {
    if (found.has(name)) return
    found.add(name)
    if (!path.begun.has(name)) reactions.to(name)?.forEach(visit)
  }
  turn.recorded?.forEach(visit)
  return [...found]
}

/** Returns a message if the function ignores an outcome from which it once went on, because a shortened branch was faster. */
export function overtakenWinner(state: RunState, { path, ending }: Replay): string | undefined {
  const { reactions, operations } = state
  const firstGap = Math.min(...[...path.missing.values()].map(({ index }) => index))
  for (const winner of path.begun.values()) {
    const { name, ended } = winner
    if (!operations.get(name)?.done || !reactions.to(name)?.length) continue
    const end = ended?.index ?? path.turns.length
    const isUsed =
      ended !== undefined && (ended.began.length > 0 || (ending && ended === path.turn))
    if (isUsed || firstGap >= end) continue
    const meanwhile = path.turns
      .slice(Math.max(winner.turn.index, firstGap), end)
      .flatMap(({ began }) => began)
    const hasGoneOn = meanwhile.some((other) => other.isAdded || follows(reactions, other, name))
    if (hasGoneOn || (ended === undefined && ending !== undefined))
      return `The code no longer fits this run: it went on after '${name}', but without '${[...path.missing.keys()][0]}' another branch would now win that race. ${remedy}`
  }
  return undefined
}

/** Returns a message if a former winner now leads only to added steps, and another branch has begun what followed it. */
export function bypassedWinner({ reactions }: RunState, { path }: Replay): string | undefined {
  const gaps = new Set(path.missing.values())
  const firstGap = Math.min(...[...gaps].map(({ index }) => index))
  for (const { cause: winner, began, index } of gaps) {
    if (winner === undefined || began.length === 0 || !began.every(({ isAdded }) => isAdded))
      continue
    const meanwhile = path.turns.slice(firstGap, index).flatMap((turn) => turn.began)
    if (
      meanwhile.some((other) => other.turn.cause?.isAdded && follows(reactions, other, winner.name))
    )
      return `The code no longer fits this run: it went on after '${winner.name}', and another branch would now win that race. ${remedy}`
  }
  return undefined
}

/** Returns a message if the run had gone on from a removed wait, and now does something else after the rival of that wait. */
export function removedWinner(
  { operations, reactions }: RunState,
  { path }: Replay,
): string | undefined {
  for (const [name, turn] of path.missing) {
    const { kind, done } = operations.get(name) ?? {}
    if (done === undefined || (kind !== 'sleep' && kind !== 'waitFor')) continue
    if (!reactions.to(name)?.some((next) => !path.begun.has(next))) continue
    for (const { name: rival, isAdded, ended } of turn.began) {
      if (isAdded || !ended?.began.length || ended.recorded?.length) continue
      if ((operations.get(rival)?.done?.id ?? Infinity) > done.id)
        return `The code no longer fits this run: it went on after '${name}', and '${rival}' would now win that race. ${remedy}`
    }
  }
  return undefined
}

/** Returns a message if an added wait keeps one branch from its resume point, and the function goes on from another. */
export function delayedWinner({ path, ending }: Replay): string | undefined {
  const gaps = new Set(path.missing.values())
  for (const wait of path.begun.values()) {
    if (!wait.isAdded || !wait.operation.isWait) continue
    const originalTurn = originalTurnOf(wait)
    if (!gaps.has(originalTurn)) continue
    for (const turn of path.turns.slice(wait.turn.index + 1)) {
      if (hadEnded(wait, turn)) break
      if (
        turn.cause!.turn.index >= originalTurn.index ||
        turn.recorded?.length ||
        turn.outcome?.isCancelled
      )
        continue
      if (turn.began.length > 0 || (ending !== undefined && turn === path.turn))
        return `The code no longer fits this run: it had passed the place of the new wait '${wait.name}', and '${turn.cause!.name}' could now win a race that it had lost. ${remedy}`
    }
  }
  return undefined
}

/** Returns a message if the function no longer gets to an operation that has told it of the run's cancellation. */
export function lostCancellation(state: RunState, { path, ending }: Replay): string | undefined {
  if (state.cancellation === undefined || (ending !== undefined && 'thrown' in ending))
    return undefined
  const lost = state.cancelledOperations.find(
    (name) => !path.begun.has(name) && state.reactions.to(name)?.length !== 0,
  )
  return (
    lost &&
    `The code no longer fits this run: it was cancelled at '${lost}', and would now go on as if it was not. ${remedy}`
  )
}

function follows(reactions: Reactions, { name }: Begun, earlier: string): boolean {
  const causes = new Set([name])
  for (const cause of causes) causes.add(reactions.causeOf(cause) ?? '')
  return name !== earlier && causes.has(earlier)
}
