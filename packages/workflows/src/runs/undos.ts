/** Describes the undos of a run for `describe` and `check`. A run's `debts` are the undos that it has stored. */
import { childrenOf, namesInDebt, needsUndo, undoNameOf } from '../journal/debts.js'
import type { RunState, Undoing } from '../journal/run-state.js'
import type { RunUndo, UndoCause } from './runs-api.js'

const reasonOfEnd = {
  Failed: 'failed',
  Cancelled: 'cancelled',
  Completed: 'returned',
  Continued: 'returned',
} as const

export function undoCauseOf({ end, error }: Undoing): UndoCause {
  return { reason: reasonOfEnd[end], ...(error && { error }) }
}

/** What a run owes and what it has undone, in the order of the undos. It leaves out the work that the run keeps. */
export function undosOf(run: RunState): RunUndo[] {
  const { undoing, end, debts, operations } = run
  if (debts.size === 0 || (end?.type === 'Completed' && undoing === undefined)) return []
  const children = childrenOf(run)
  const names =
    undoing?.names.filter(
      (name) => debts.has(name) && (needsUndo(run, name) || operations.get(name)?.wait),
    ) ?? namesInDebt(run)
  return names.map((name) => {
    const { workflow, input } = debts.get(name)!
    const child = children.get(undoNameOf(name))
    return { name, workflow, input, state: stateOf(run, name), ...(child && { child }) }
  })
}

function stateOf({ operations, end, isStoppedInDebt }: RunState, name: string): RunUndo['state'] {
  const { done, wait } = operations.get(undoNameOf(name)) ?? {}
  const outcome = done ?? wait?.outcome
  if (outcome !== undefined && outcome.error === undefined) return 'undone'
  if (done !== undefined || (end !== undefined && !isStoppedInDebt)) return 'skipped'
  if (outcome !== undefined) return 'failed'
  return wait === undefined ? 'owed' : 'running'
}
