/**
 * Runs the undos of a run, once the end of its function is stored. It uses only the journal, and no replay, so no
 * release can change what a run must undo. The run first waits for its children, and then runs its undos as children,
 * one at a time. A child or an undo is "settled" once the run has stored how it has really ended.
 *
 * A *debt* is the stored undo of an operation, and `run.undoing.names` lists the operations to undo. A *stoppage* is
 * the error of a run that cannot go on safely. `run.skipped` has the undos and children that a retry with `force` has
 * given up. A run's *subjects* are the tags by which `erase` finds it.
 */
import {
  type StoredError,
  erasure,
  errorForParent,
  isStoppage,
  stoppage,
  undoFailure,
} from '../errors.js'
import {
  type Change,
  done,
  givenUp,
  merged,
  retried,
  revived,
  started,
  stopped,
  waiting,
} from '../journal/changes.js'
import { childrenOf, hasEndedUndone, isUndoName, needsUndo, undoNameOf } from '../journal/debts.js'
import { lastingUidOf, stepKeyOf, undoIdOf } from '../journal/identity.js'
import type { Journal } from '../journal/journal.js'
import type { RunState } from '../journal/run-state.js'
import { draft, plainFormat } from '../journal/stored-form.js'
import type { UndoInput } from '../run-api.js'
import { type EndedChild, endedChild } from './ended-child.js'

/** The run's next write, or 'waiting' if a child must end first. */
type Move = Change | 'waiting'

/** Returns the run's next write. The end of a child wakes a run that is 'waiting', and a 'finished' one can end. */
export async function nextMove(journal: Journal, run: RunState): Promise<Move | 'finished'> {
  const children = childrenOf(run)
  const unsettled = [...children].filter(([name]) => !isUndoName(name) && !isSettled(run, name))
  // A cancellation or a retry may have closed a wait before its child has ended. Only an open wait gets the outcome.
  const unwatched = unsettled.filter(([name]) => run.operations.get(name)?.wait === undefined)
  if (unwatched.length > 0)
    return merged(
      unwatched.map(([name, child]) =>
        waiting(run.id, { name, kind: 'child', child, isEnding: true, isCancelled: true }),
      ),
    )
  if (unsettled[0] !== undefined) return settleChild(journal, run, ...unsettled[0])
  const next = run.undoing!.names.find(
    (name) => needsUndo(run, name) && !isSettled(run, undoNameOf(name)),
  )
  if (next === undefined) return 'finished'
  const id = children.get(undoNameOf(next))
  if (id === undefined) return undoStarted(run, next, await freeId(journal, run, next))
  return settleUndo(journal, run, next, id)
}

function isSettled({ operations }: RunState, name: string): boolean {
  const outcome = operations.get(name)?.done
  return outcome !== undefined && !outcome.isCancelled
}

/** Stores how a cancelled child has really ended. It undoes its own work, unless it completes. */
async function settleChild(
  journal: Journal,
  run: RunState,
  name: string,
  id: string,
): Promise<Move> {
  const ended = await endedChild(journal, run, name, id)
  if (ended === undefined) return 'waiting'
  const { outcome, child } = ended
  // The child's work may stand: nothing tells its outcome although it has an undo, or it has stopped before its undos.
  const isInDoubt = ended.isUnknown
    ? run.undoing!.names.includes(name)
    : isStoppage(outcome.error) && child !== undefined && !hasEndedUndone(child)
  if (!isInDoubt || run.skipped.includes(name))
    return done(run, {
      name,
      kind: 'child',
      ...outcome,
      ...(outcome.error && { error: errorForParent(outcome.error) }),
    })
  const wait = waiting(run.id, { name, kind: 'child', child: id })
  // A stopped child whose undos have not begun is cancelled, which begins them.
  const cancellation = child && givenUp(child)
  if (cancellation !== undefined) return merged([wait, cancellation])
  if (child?.isStoppedInDebt && !isRetriedSince(run, ended)) return stopForChild(run, id)
  if (child === undefined || !isRetriedSince(run, ended))
    return stop(
      run,
      name,
      `its child '${id}' has not ended properly`,
      errorForParent(outcome.error!),
    )
  return merged([wait, retried(child), { events: [draft(id, 'CancelRequested', {})] }])
}

async function settleUndo(
  journal: Journal,
  run: RunState,
  owed: string,
  id: string,
): Promise<Move> {
  const name = undoNameOf(owed)
  const wait = waiting(run.id, { name, kind: 'child', child: id })
  const ended = await endedChild(journal, run, name, id)
  if (ended === undefined) return run.operations.has(name) ? 'waiting' : wait
  const { child, outcome } = ended
  if (outcome.error === undefined) return done(run, { name, kind: 'child' })
  const error = child && isAboutOthers(child, run) ? undoFailure : outcome.error
  if (run.skipped.includes(name)) return done(run, { name, kind: 'child', error })
  if (!isRetriedSince(run, ended) || ended.isIdTaken || outcome.error.message === erasure.message)
    return stop(run, name, `the undo of '${owed}' has failed in run '${id}'`, error)
  // Under its old id, it keeps at least its idempotency keys.
  if (child === undefined) return undoStarted(run, owed, id)
  const wasCancelled = child.cancellation !== undefined || child.end!.type === 'Cancelled'
  // `revived` is a retry that also takes the cancellation back.
  return merged([wait, wasCancelled ? revived(child, false) : retried(child)])
}

/** True if an erasure could remove the undo, and leave its run. */
function isAboutOthers(undo: RunState, run: RunState): boolean {
  const subjects = new Set(run.subjects)
  return undo.subjects.some((subject) => !subjects.has(subject))
}

async function freeId(journal: Journal, run: RunState, owed: string): Promise<string> {
  for (let count = 1; ; count++) {
    const id = undoIdOf(run, owed, count)
    if (!(await journal.load(id)).exists) return id
  }
}

/** This worker need not have the workflow. During an update, it leaves the new run to one that has. */
function undoStarted(run: RunState, owed: string, id: string): Change {
  const name = undoNameOf(owed)
  const { workflow, version, input } = run.debts.get(owed)!
  const result = run.operations.get(owed)?.done?.value
  const data = {
    workflow,
    version,
    input: { input, key: stepKeyOf(run, owed), result } satisfies UndoInput,
    tags: run.started!.data!.tags,
    parent: { id: run.id, name },
    uid: lastingUidOf(run),
    baseFormat: Math.max(run.baseFormat!, plainFormat),
    isUndo: true as const,
    ...(run.use && { parentUse: run.use }),
  }
  const wait = waiting(run.id, { name, kind: 'child', child: id })
  return merged([wait, { events: [started(id, data, run.subjects)] }])
}

function isRetriedSince({ entries }: RunState, { endId }: EndedChild): boolean {
  return entries.some(({ type, id }) => type === 'Retried' && id > endId)
}

function stop(run: RunState, operation: string, problem: string, { message }: StoredError): Change {
  const text = `The run cannot undo its work, because ${problem}: ${message}. Remove the cause, and retry the run. If you undo that work yourself, retry '${run.id}' with 'force' to skip it`
  return stopWith(run, text, { operation })
}

/** It names no operation that `force` could skip, because the child would still owe its undo. */
function stopForChild(run: RunState, id: string): Change {
  const text = `The run cannot undo its work, because its child '${id}' has stopped among its undos. Follow the error of that child, and then retry this run without 'force'`
  return stopWith(run, text, {})
}

function stopWith(run: RunState, text: string, fields: { operation?: string }): Change {
  const { error } = run.undoing!
  const cause = error && { cause: { name: error.name, message: error.message } }
  return stopped(run, { ...stoppage(text, 'unfinishedUndo'), ...fields, ...cause })
}
