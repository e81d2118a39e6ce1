/** Finds out how a child has ended. Somebody may have retried it since it told its parent, or a sweep may have removed it. */
import { stoppage } from '../errors.js'
import type { Journal } from '../journal/journal.js'
import { type RunState, outcomeOf } from '../journal/run-state.js'
import type { Outcome } from '../journal/stored-form.js'

export interface EndedChild {
  readonly outcome: Outcome
  /** The id of the event that tells of the end. */
  readonly endId: bigint
  /** Missing if its events are gone, and possibly if it has succeeded. */
  readonly child?: RunState
  /** True if the id now belongs to another run, or to the erased child. */
  readonly isIdTaken?: boolean
  /** True if nothing tells the outcome. */
  readonly isUnknown?: true
}

/** Returns undefined while the child is at work. */
export async function endedChild(
  journal: Journal,
  parent: RunState,
  name: string,
  id: string,
): Promise<EndedChild | undefined> {
  const { outcome, outcomeAt } = parent.operations.get(name)?.wait ?? {}
  if (outcome !== undefined && outcome.error === undefined) return { outcome, endId: outcomeAt! }
  const child = await journal.load(id)
  const { end, started } = child
  if (started?.data?.parent?.id === parent.id && !child.isErased)
    return end && { child, outcome: outcomeOf(end), endId: end.id }
  const isIdTaken = started !== undefined
  for (const { type, data, id: endId } of parent.entries.toReversed())
    if (type === 'Woken' && data?.child === id && data.outcome !== undefined)
      return { outcome: data.outcome, endId, isIdTaken }
  const error = stoppage('Its events were removed, so nothing tells whether it has done its work')
  return { outcome: { error }, endId: 0n, isIdTaken, isUnknown: true }
}
