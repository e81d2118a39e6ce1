/**
 * The function gets its outcomes in the order of the journal. A step that a release has added comes late in that order,
 * so other branches would overtake its own, win its races and take its counters. Their outcomes therefore wait for it.
 */
import type { Done, RunState } from '../../journal/run-state.js'
import { type Begun, type Path, originalTurnOf, withoutCounter } from './path.js'

export function earliestOutcome(state: RunState, open: Iterable<Begun>): Done | undefined {
  let earliest: Done | undefined
  for (const { name } of open) {
    const done = state.operations.get(name)?.done
    if (done !== undefined && (earliest === undefined || done.id < earliest.id)) earliest = done
  }
  return earliest
}

/** Flags the added operations of the turn that has just ended. */
export function flagAdded(state: RunState, path: Path): void {
  const { reactions, operations } = state
  for (const begun of path.turn.began) {
    const isKnown = operations.has(begun.name) || reactions.causeOf(begun.name) !== undefined
    begun.isAdded = isKnown ? reactions.isAdded(begun.name) : hasPassed(state, path, begun)
    if (begun.isAdded) path.hasDeviated = true
  }
}

/** The added step for which the other outcomes wait, if any. An added wait could delay them forever. */
export function awaitedStep(
  state: RunState,
  path: Path,
  open: readonly Begun[],
): Begun | undefined {
  return open.find(
    (begun) =>
      begun.isAdded && !begun.operation.isWait && missingBehind(state, path, begun).length > 0,
  )
}

/** New work after a removed step looks added too. It keeps the journal's order, unless a race or a counter is at stake. */
export function isOrderAtStake(
  state: RunState,
  path: Path,
  open: Iterable<Begun>,
  awaited: Begun,
): boolean {
  return (
    [...open].some(({ isAdded }) => !isAdded) ||
    missingBehind(state, path, awaited).some((name) => name !== withoutCounter(name))
  )
}

/** True if the run had gone past this unknown operation. */
function hasPassed(state: RunState, path: Path, begun: Begun): boolean {
  const { cause, recorded } = begun.turn
  if (state.isFormat1) return followsAtOnce(state, path, begun)
  return (
    recorded !== undefined ||
    (cause?.isAdded === true && missingBehind(state, path, begun).length > 0)
  )
}

/** Format 1 has no reactions. But if the next record belongs to no begun operation, this one has replaced it. */
function followsAtOnce(state: RunState, path: Path, begun: Begun): boolean {
  const { cause } = originalTurnOf(begun)
  const since = cause === undefined ? 0n : state.operations.get(cause.name)?.done?.id
  if (since === undefined) return false
  for (const { id, type, data } of state.entries) {
    if (id <= since || (type !== 'Done' && type !== 'Waiting') || data === undefined) continue
    if ('owes' in data) continue
    const other = path.begun.get(data.name)
    if (other === undefined) return state.operations.has(data.name)
    if (type === 'Done' && !other.isAdded) return false
  }
  return false
}

/** The operations of the journal that the function may get to only after this one. */
function missingBehind(state: RunState, path: Path, begun: Begun): string[] {
  if (state.isFormat1) return [...state.operations.keys()].filter((name) => !path.begun.has(name))
  const { index } = originalTurnOf(begun)
  return [...path.missing].flatMap(([name, turn]) => (turn.index >= index ? name : []))
}
