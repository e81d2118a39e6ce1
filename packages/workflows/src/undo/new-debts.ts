/** A run stores each undo before its operation begins, in a format that keeps the workers of earlier releases away. */
import type { NewEvent } from '@goethe/core'
import { bytesOfText } from '@goethe/core/internal'
import { type Change, owing } from '../journal/changes.js'
import type { Journal } from '../journal/journal.js'
import { RunState } from '../journal/run-state.js'
import { entryOf, runTag } from '../journal/stored-form.js'
import { runBytesMax } from '../limits.js'
import { copiesInUndoFormat } from '../upkeep/copies.js'
import type { Undoable } from './undo-option.js'

interface Opened {
  readonly name: string
  readonly operation: Undoable
}

/** The operations whose undos the journal lacks: those that are about to begin, and those that began under earlier code. */
export function unstoredDebts<One extends Opened>(
  { debts, operations }: RunState,
  opened: Iterable<One>,
  isAboutToBegin: (one: One) => boolean,
): One[] {
  const unstored: One[] = []
  for (const one of opened) {
    if (one.operation.debt === undefined || debts.has(one.name)) continue
    const stored = operations.get(one.name)
    if (stored ? !stored.done?.isCancelled : isAboutToBegin(one)) unstored.push(one)
  }
  return unstored
}

/** Returns the notes, or undefined if they would make the run too large for the copy of a sweep. */
export function notesOf({ id, bytes }: RunState, unstored: readonly Opened[]): Change | undefined {
  const events = unstored.flatMap(({ name, operation }) => owing(id, name, operation.debt!).events)
  const total = events.reduce((sum, { payload }) => sum + bytesOfText(payload).length, bytes)
  return total > runBytesMax ? undefined : { events }
}

/** The events that must go before a run's first note. Undefined if the run has been removed or erased meanwhile. */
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
