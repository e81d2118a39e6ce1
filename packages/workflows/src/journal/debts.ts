/**
 * Finds what a run must undo. A "debt" is the `undo` that an operation has declared, as the journal stores it: a
 * compensation, as in a saga. Workers and operators' tools share this.
 */
import type { RunState } from './run-state.js'

/** The name of the child that undoes an operation. No name of the application has a '#'. */
export function undoNameOf(name: string): string {
  return `${name}#undo`
}

export function isUndoName(name: string): boolean {
  return name.endsWith('#undo')
}

/** The operations with an undo that may have had an effect, or may still have one. The latest comes first. */
export function namesInDebt(run: RunState): string[] {
  if (run.debts.size === 0) return []
  // A release may have given an undo to an earlier operation, so the order of the debts does not suffice.
  const inOrder = run.entries.flatMap(({ type, data }) => {
    if (type === 'Done') return data?.owes?.name ?? data?.name ?? []
    return type === 'Waiting' || type === 'Retrying' ? (data?.name ?? []) : []
  })
  return [...new Set(inOrder)].filter((name) => mayHaveEffect(run, name)).reverse()
}

/** A step may have had its effect whatever its outcome. A cancelled child may complete all the same. */
function mayHaveEffect(run: RunState, name: string): boolean {
  if (!run.debts.has(name)) return false
  const done = run.operations.get(name)?.done
  return done === undefined || done.isCancelled === true || needsUndo(run, name)
}

/** Call it once the operation has ended, or can no longer end. */
export function needsUndo({ debts, operations }: RunState, name: string): boolean {
  const { kind } = debts.get(name)!
  if (kind === 'step') return true
  const done = operations.get(name)?.done
  if (done === undefined || done.error !== undefined) return false
  return kind !== 'decide' || (done.value as unknown[]).length > 0
}

/** The id of the last child that the run has started under each name. */
export function childrenOf({ entries }: RunState): Map<string, string> {
  const children = new Map<string, string>()
  for (const { type, data } of entries)
    if (type === 'Waiting' && data?.child !== undefined) children.set(data.name, data.child)
  return children
}

/** True if the run has failed or was cancelled after its undos. Nothing can continue it. */
export function hasEndedUndone({ end }: RunState): boolean {
  return end?.type !== 'Completed' && end?.data?.isUndone === true
}
