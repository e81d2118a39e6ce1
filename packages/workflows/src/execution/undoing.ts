/**
 * Takes a run from the end of its function to its own end, if it has operations to undo. The function's end is stored
 * first, with the names of those operations. The undos then run from the journal alone. `debts` are the stored undos.
 */
import { stoppage, storedError } from '../errors.js'
import { type Change, completed, endedUndone, merged } from '../journal/changes.js'
import { namesInDebt } from '../journal/debts.js'
import type { RunState, Undoing } from '../journal/run-state.js'
import { nextMove } from '../undo/unwind.js'
import { continuation } from './continuation.js'
import type { Settings } from './operation.js'
import { hasSucceeded } from './replay/path.js'
import type { Ending, Replay } from './replay/replay.js'
import type { RunWriter } from './run-writer.js'
import type { RunningOperations } from './running-operations.js'

/** Undefined if nothing must be undone. A function that returns keeps the operations whose results it has got. */
export function undoingOf(run: RunState, replay: Replay, ending: Ending): Undoing | undefined {
  if (run.debts.size === 0) return undefined
  const end = endOf(run, replay, ending)
  const hasReturned = end.end === 'Completed' || end.end === 'Continued'
  const names = namesInDebt(run).filter((name) => !hasReturned || !hasResult(run, replay, name))
  return names.length === 0 ? undefined : { names, ...end }
}

/** An undo must finish. If it took its own steps back after an error, a retry could neither continue nor repeat it. */
export function unlessInUndo(run: RunState, replay: Replay, ending: Ending): Ending {
  if (!run.isUndo || run.debts.size === 0 || !('thrown' in ending) || !replay.hasFailed)
    return ending
  const { message } = storedError(ending.thrown)
  const stop = storedError({ cause: ending.thrown, ...stoppage(message) })
  return { stop, again: replay.culpritsOf(ending.thrown) }
}

function endOf({ cancellation }: RunState, replay: Replay, ending: Ending): Omit<Undoing, 'names'> {
  if ('value' in ending) return { end: 'Completed', value: ending.value }
  if ('input' in ending && (cancellation === undefined || cancellation === 'requested'))
    return { end: 'Continued', value: ending.input }
  if ('thrown' in ending && replay.hasFailed)
    return { end: 'Failed', error: storedError(ending.thrown) }
  return { end: 'Cancelled' }
}

/** If a release has removed the operation, earlier code has got its outcome. */
function hasResult({ operations }: RunState, { path }: Replay, name: string): boolean {
  const [begun, done] = [path.begun.get(name), operations.get(name)?.done]
  if (begun === undefined) return done !== undefined && done.error === undefined
  // After a cancellation, the loser of a race still gets its outcome when the function has returned.
  return hasSucceeded(begun) && begun.ended!.index <= (path.endingTurn?.index ?? Infinity)
}

/** Waits for the aborted steps whose undos may need their results, and for the appends that no undo must overtake. */
export async function settleOperations(
  writer: RunWriter,
  running: RunningOperations,
  { open }: Replay,
): Promise<void> {
  const awaited = [...open.values()].filter(
    ({ name, operation }) => operation.isWriter || writer.state.debts.has(name),
  )
  while (awaited.some(({ name }) => running.has(name))) {
    const finished = await running.next()
    await writer.write(
      merged(finished.flatMap(({ change }) => (change?.events[0]?.type === 'Done' ? change : []))),
    )
  }
}

/** Goes on until the run ends, stops, or waits for a child. */
export async function unwind(writer: RunWriter, settings: Settings): Promise<true> {
  let isOver = false
  const nextChange = async (): Promise<Change> => {
    const move = await nextMove(writer.journal, writer.state)
    isOver = move === 'waiting' || move === 'finished'
    if (move === 'waiting') return { events: [] }
    return move === 'finished' ? storedEnd(writer.state, settings) : move
  }
  for (;;) {
    await writer.write(nextChange)
    if (isOver || writer.state.end !== undefined) return true
  }
}

function storedEnd(run: RunState, { catalog }: Settings): Change {
  const { end, value, continues } = run.undoing!
  if (end === 'Completed') return completed(run, value)
  return end === 'Continued' ? continuation(catalog, run, continues!, value) : endedUndone(run)
}
