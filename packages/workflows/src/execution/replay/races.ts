/** The rule of races. A path shows no `Promise.race`, but only the outcomes from which the function goes on. */
import type { RunState } from '../../journal/run-state.js'
import { detourLengthMax } from '../../tuning.js'
import { type Begun, type Path, type Turn, hadEnded, leadsOn, originalTurnOf } from './path.js'
import type { Replay } from './replay.js'

/** Finds a former winner that the function ignores, because it has gone on from a shortened branch. */
export function ignoredWinner(
  { reactions, operations, history, cancellation }: RunState,
  { path, ending, hasThrown }: Replay,
): string | undefined {
  const gaps = new Set(path.missing.values())
  const removal = path.turns.find((turn) => gaps.has(turn))
  const isCutShort = ending && ('stop' in ending || (hasThrown && cancellation !== undefined))
  for (const winner of path.begun.values()) {
    const { name, turn, ended } = winner
    if (!operations.get(name)?.done || !reactions.to(name)?.length || leadsOn(ended)) continue
    // If the winner itself has moved, its rival may be over when it begins.
    const isMoved = ![turn, originalTurnOf(winner)].some(({ recorded }) => recorded?.includes(name))
    if (
      isMoved &&
      ended &&
      gaps.has(ended) &&
      turn.began.some((other) => !history.origins.has(other.name))
    )
      return name
    if (removal === undefined || (isCutShort && !ended)) continue
    const meanwhile = path.turns.slice(Math.max(turn.index, removal.index), ended?.index)
    const later = history.from(reactions.to(name)!)
    const takesOver = (other: Begun): boolean =>
      other.isAdded || (other !== winner && later.has(other.name))
    if ((ending && !ended) || meanwhile.some(({ began }) => began.some(takesOver))) return name
  }
  return undefined
}

/** Finds a former loser from which the function goes on, while its winner is retried, delayed or removed. */
export function promotedLoser(state: RunState, path: Path): string | undefined {
  const { history, operations, reactions } = state
  return path.turns.find((turn) => {
    const { cause: loser, began, outcome } = turn
    if (!loser || !leadsOn(turn) || outcome?.isCancelled) return false
    if (history.successors.get(loser.name)?.length || state.isUndone(loser.name)) return false
    const isAhead = (name: string): boolean =>
      (path.begun.get(name)?.turn.index ?? Infinity) >= turn.index
    const isNew = turn.isLast || began.some(({ name }) => !history.origins.has(name))
    const isRetried = ({ name }: Begun): boolean =>
      isNew && state.isUndone(name) && history.cameBefore(name, loser.name)
    const isDelay = (one: Begun): boolean => {
      if (!one.isAdded || !one.operation.isWait) return false
      const { index, recorded = [] } = originalTurnOf(one)
      return index > loser.turn.index && recorded.some(isAhead)
    }
    const isRemoved = ([name, gap]: [string, Turn]): boolean => {
      const { kind, done } = operations.get(name) ?? {}
      const hadWon = done && done.id < (operations.get(loser.name)?.done?.id ?? Infinity)
      if (!hadWon || gap !== loser.turn || loser.isAdded || began.length === 0) return false
      const hasLoss = reactions.to(name)?.some((next) => !path.begun.has(next)) === true
      return hasLoss && (kind === 'sleep' || kind === 'waitFor')
    }
    const open = [...path.begun.values()].filter(
      (one) => !hadEnded(one, turn) && !isAhead(one.name),
    )
    return open.some((one) => isRetried(one) || isDelay(one)) || [...path.missing].some(isRemoved)
  })?.cause?.name
}

/** For some turns: the operations that the function once began there, and has not begun on this path. */
export type Gaps = ReadonlyMap<Turn, readonly string[]>

export function gapsOf({ history }: RunState, path: Path, except: ReadonlySet<string>): Gaps {
  const isLost = (name: string): boolean => !path.begun.has(name) && !except.has(name)
  const lostIn = ({ cause }: Turn): string[] =>
    history.successors.get(cause?.name ?? '')?.filter(isLost) ?? []
  return new Map(
    path.turns.map((turn) => [turn, lostIn(turn)] as const).filter(([, lost]) => lost[0]),
  )
}

/** The turn in which this operation, or one shortly before it, has taken the place of a lost one. */
export function gapBefore({ history }: RunState, gaps: Gaps, begun: Begun): Turn | undefined {
  let link: Begun | undefined = begun
  for (let left = detourLengthMax; link && left > 0; link = link.turn.cause, left--) {
    const origin = history.origins.get(link.name)
    if (gaps.get(link.turn)?.some((name) => history.origins.get(name) !== origin)) return link.turn
  }
  return undefined
}

/** Lets the branches of these ignored outcomes go first. Returns a lost operation to which one of them then leads. */
export async function lostToOrder(
  { history }: RunState,
  replay: Replay,
  ignored: readonly Turn[],
): Promise<string | undefined> {
  const { turns, begun } = replay.path
  const first = new Set<Turn>()
  for (const last of ignored)
    for (let turn = last; turn.cause; turn = turn.cause.turn) first.add(turn)
  // A `Promise.all` within such a branch also needs the outcomes that begin nothing.
  const silent = turns.filter((turn) => !leadsOn(turn))
  const { path } = await replay.retrace([...first, ...silent, ...turns])
  return path.turns
    .flatMap(({ cause, began }) => (cause && !leadsOn(begun.get(cause.name)?.ended) ? began : []))
    .find(({ name }) => history.origins.has(name) && !begun.has(name))?.name
}
