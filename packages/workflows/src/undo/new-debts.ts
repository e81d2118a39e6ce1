/**
 * Builds the events that record a workflow run's new debts. A debt is a compensation, as in a saga: the `undo` that an
 * operation has declared. The run stores it in its journal before the operation begins, so that a crash cannot lose it.
 *
 * With its first debt, a run changes to the stored format that has undos.
 */
import type { NewEvent } from '@goethe/core'
import { bytesOfText } from '@goethe/core/internal'
import { type Change, owing } from '../journal/changes.js'
import type { Journal } from '../journal/journal.js'
import { RunState } from '../journal/run-state.js'
import { entryOf, runTag } from '../journal/stored-form.js'
import { runBytesMax } from '../limits.js'
import { copiesInUndoFormat } from '../upkeep/copies.js'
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

/**
 * Returns a copy of the run's events in that format, which must be written before its first debt. The result is
 * empty if the run already has that format, and undefined if the run has been removed or erased meanwhile.
 */
export async function formatChange(
  journal: Journal,
  known: RunState,
): Promise<NewEvent[] | undefined> {
  const { id, debts, isUndo } = known
  if (debts.size > 0 || isUndo) return []
  const events = await journal.eventsOf(id, { tags: [runTag(id)] })
  const run = new RunState(id, events.map(entryOf))
  return run.started === undefined || run.isErased ? undefined : copiesInUndoFormat(run, events)
}
