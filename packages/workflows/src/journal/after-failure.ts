/** What a run has done between an error and its end. That is usually a clean-up, which a retry does not undo. */
import type { RunState } from './run-state.js'

/** The operations with effects that a run has begun after its failure or its cancellation, and has finished. */
export function operationsAfterFailure(run: RunState): string[] {
  const again = new Set(run.end?.type === 'Failed' ? run.end.data?.again : [])
  const { outcomes } = run
  const first = outcomes.findIndex(({ name, isCancelled }) => isCancelled || again.has(name))
  if (first < 0) return []
  const earlier = ['', ...outcomes.slice(0, first).map(({ name }) => name)]
  const begun = new Set(earlier.flatMap((name) => run.reactions.to(name) ?? []))
  return outcomes
    .slice(first)
    .filter(({ kind, error }) => error === undefined && kind !== 'sleep' && kind !== 'waitFor')
    .flatMap(({ name }) => (begun.has(name) ? [] : name))
}

/** The ids of the children that have caused the run's failure, or that it has cancelled. */
export function childrenOfFailure(run: RunState): string[] {
  const again = new Set(run.end?.type === 'Failed' ? run.end.data?.again : [])
  const children = new Map<string, string>()
  for (const { type, data } of run.entries) {
    if (type !== 'Waiting' || data?.child === undefined) continue
    if (again.has(data.name) || run.operations.get(data.name)?.done?.isCancelled)
      children.set(data.name, data.child)
  }
  return [...children.values()]
}
