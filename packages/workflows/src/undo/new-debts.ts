/**
 * Builds the events that record a workflow run's new debts. A debt is a compensation, as in a saga: the `undo` that an
 * operation has declared. The run stores it in its journal before the operation begins, so that a crash cannot lose it.
 */
import { bytesOfText } from '@goethe/core/internal/text'
import { type Change, owing } from '../journal/changes.js'
import type { RunState } from '../journal/run-state.js'
import { runBytesMax } from '../limits.js'
import type { Undoable } from './undo-option.js'

/** An operation that the workflow function has called, with its name in the journal. */
interface NamedOperation {
  readonly name: string
  readonly operation: Undoable
}

/**
 * Returns the operations whose undo is not stored yet. Either they are about to begin, or they began before the
 * workflow's code declared the undo and were not cancelled.
 */
export function unstoredDebts<Candidate extends NamedOperation>(
  { debts, operations }: RunState,
  candidates: Iterable<Candidate>,
  isAboutToBegin: (one: Candidate) => boolean,
): Candidate[] {
  const unstored: Candidate[] = []
  for (const one of candidates) {
    if (one.operation.debt === undefined || debts.has(one.name)) continue
    const stored = operations.get(one.name)
    if (stored ? !stored.done?.isCancelled : isAboutToBegin(one)) unstored.push(one)
  }
  return unstored
}

/**
 * Returns the events that store these debts, or undefined if the run would then exceed `runBytesMax`. That limit exists
 * because the journal's cleanup copies a run in one write.
 */
export function debtEventsOf(
  { id, bytes }: RunState,
  unstored: readonly NamedOperation[],
): Change | undefined {
  const events = unstored.flatMap(({ name, operation }) => owing(id, name, operation.debt!).events)
  const total = events.reduce((sum, { payload }) => sum + bytesOfText(payload).length, bytes)
  return total > runBytesMax ? undefined : { events }
}
