/** Turns the state of a run into what callers see. */
import { dateOf } from '@goethe/core/internal/basics'
import { hasEndedUndone } from '../journal/debts.js'
import { type RunState, type Wait, deadlineOf, outcomeOf } from '../journal/run-state.js'
import { type Entry, isNote, wakeUpTypes } from '../journal/stored-form.js'
import type { Queue } from './queue.js'
import type { RunDescription, RunStateName, RunStatus, RunWait, TimelineEntry } from './runs-api.js'
import { undoCauseOf, undosOf } from './undos.js'

const stateOfEnd = { Completed: 'completed', Failed: 'failed', Cancelled: 'cancelled' } as const

export function stateOf(run: RunState): RunStateName {
  if (run.end !== undefined) return stateOfEnd[run.end.type]
  // A held run waits for other code or for a lifted retention, and not for one of its operations.
  const hasWork =
    run.held !== undefined ||
    run.pendingWaits.length === 0 ||
    run.entries.at(-1)?.type === 'Progress'
  return hasWork ? 'running' : 'waiting'
}

export function statusOf(run: RunState, queue?: Queue): RunStatus {
  const { end } = run
  const start = run.started?.data
  const progress = run.progress?.data?.value
  const { value: result, error } = end ? outcomeOf(end) : {}
  return {
    id: run.id,
    workflow: start?.workflow,
    version: start?.version,
    state: stateOf(run),
    ...timesOf(run, queue),
    ...(start?.parent && { parent: start.parent.id }),
    waits: end ? [] : run.pendingWaits.map(waitOf),
    ...(progress !== undefined && { progress }),
    ...(result !== undefined && { result }),
    ...(error && { error }),
    ...flagsOf(run, queue),
  }
}

export function descriptionOf(run: RunState, queue: Queue): RunDescription {
  const { input, tags = [] } = run.started?.data ?? {}
  const [timeline, undos] = [run.entries.flatMap(timelineEntryOf), undosOf(run)]
  const status = statusOf(run, queue)
  return {
    ...status,
    input,
    tags,
    timeline,
    ...(undos.length > 0 && { undos }),
    ...(status.isUndoing && { undoCause: undoCauseOf(run.undoing!) }),
  }
}

function timesOf(
  run: RunState,
  queue?: Queue,
): Pick<RunStatus, 'startedAt' | 'begunAt' | 'endedAt'> {
  const startedAt = dateOf(run.entries[0]!.id)
  const workMs = run.entries.reduce((ms, entry) => Math.min(ms, beginningOf(entry)), Infinity)
  const begunAt =
    workMs === Infinity ? queue?.takenAt(run) : new Date(Math.max(workMs, startedAt.getTime()))
  return { startedAt, ...(begunAt && { begunAt }), ...(run.end && { endedAt: dateOf(run.end.id) }) }
}

/** When a worker began the work behind an entry, in milliseconds. Infinity if others may have written the entry. */
function beginningOf({ type, data, id, reactions }: Entry): number {
  // Anybody may append a wake-up, but only a worker adds `reactions`, the operations that the function has begun.
  if (type === 'Cancelled' || (wakeUpTypes.includes(type) && !reactions)) return Infinity
  const durationMs = type === 'Done' || type === 'Retrying' ? data?.durationMs : 0
  return dateOf(id).getTime() - (durationMs ?? 0)
}

function flagsOf(run: RunState, queue?: Queue): Partial<RunStatus> {
  const { end, generation } = run
  const hasRequest = run.cancellation !== undefined
  return {
    ...(run.held && { heldBecause: run.held.message }),
    ...(hasRequest && end === undefined && { isCancelling: true }),
    ...(hasRequest && end?.type === 'Completed' && { isCancelIgnored: true }),
    ...(run.undoing && (end === undefined || run.isStoppedInDebt) && { isUndoing: true }),
    ...(run.isStoppedInDebt && { isOwing: true }),
    ...(hasEndedUndone(run) && { isUndone: true }),
    ...(queue?.has(run) && { isQueued: true }),
    ...(generation > 1 && { generation }),
    ...(run.isErased && { isErased: true }),
  }
}

function waitOf(wait: Wait): RunWait {
  const { name, kind, match, after, skip, child } = wait
  const until = deadlineOf(wait)
  return {
    name,
    kind,
    ...(until && { until }),
    ...(match && { match }),
    ...(after && { after }),
    ...(skip && { skip }),
    ...(child && { child }),
  }
}

function timelineEntryOf(entry: Entry): TimelineEntry | [] {
  // A note is an event about undos that is stored under the type of another.
  if (entry.type === 'Woken' || entry.type === 'Progress' || isNote(entry)) return []
  const head = { type: entry.type, time: dateOf(entry.id) }
  if (entry.data === undefined) return head
  switch (entry.type) {
    case 'Waiting':
      if (entry.data.isCancelled) return []
      return { ...head, ...waitOf({ since: entry.id, ...entry.data }) }
    case 'Retrying': {
      const { name, delayMs, ...attempt } = entry.data
      return { ...head, ...waitOf({ since: entry.id, name, kind: 'step', delayMs }), ...attempt }
    }
    case 'Done': {
      const { isCancelled: _, isUndone: _isUndone, ...outcome } = entry.data
      return { ...head, ...outcome }
    }
    case 'Completed':
    case 'Failed':
    case 'Cancelled':
      return { ...head, ...outcomeOf(entry) }
    case 'Started':
    case 'CancelRequested':
    case 'Retried':
    case 'Resumed':
      return head
  }
}
