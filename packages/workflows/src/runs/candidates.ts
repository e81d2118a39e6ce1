/**
 * The journal has no index of states. So lists and counts read the events or timers that a run in the wanted state must
 * have, and load their runs. Only one of these candidates counts for each run, so that the run appears once.
 *
 * The *executor* is the consumer that gets the wake-ups. A *quiet* wake-up has a type that no worker gets. A run is
 * *owing* if it is stopped with undos left, and *held* while no worker's code fits it.
 */
import { ArgumentError, type EventQueryItem } from '@goethe/core'
import { describeValue } from '@goethe/core/internal/arguments'
import { type Journal, executorName, ifAllowed } from '../journal/journal.js'
import type { RunState } from '../journal/run-state.js'
import {
  aboutTags,
  heldTag,
  timerKeyOf,
  wakeUpTypes,
  runIdOf,
  startTypes,
  withQuiet,
} from '../journal/stored-form.js'
import { runsPerRead } from '../tuning.js'
import { scheduledRun } from './find-run.js'
import { owingNotes } from './owing-notes.js'
import type { ListRunsOptions, RunStateName } from './runs-api.js'

export interface Candidate {
  readonly id: string | undefined
  /** The next page begins after this. */
  readonly position: string
  /** The run of a scheduled start, which has no event yet. */
  readonly scheduled?: RunState
  counts(run: RunState): boolean
}

/** Returns a page. An empty one is the end. */
export type CandidatePages = (after: string | undefined) => Promise<Candidate[]>

export const states: readonly RunStateName[] = [
  'running',
  'waiting',
  'completed',
  'failed',
  'cancelled',
]

const endOfState = { completed: 'Completed', failed: 'Failed', cancelled: 'Cancelled' }

export function checkState(state: RunStateName | undefined): void {
  if (state === undefined || states.includes(state)) return
  throw new ArgumentError(
    `'state' must be running, waiting, completed, failed or cancelled; got ${describeValue(state)}`,
  )
}

/** The candidates of a list or a count. */
export function candidatesFor(
  journal: Journal,
  { state, tag, owing, held }: ListRunsOptions,
): Promise<CandidatePages> {
  if (owing) return owingCandidates(journal)
  return held ? heldCandidates(journal) : candidatesOf(journal, state, tag)
}

export async function candidatesOf(
  journal: Journal,
  state: RunStateName | undefined,
  tag?: string,
): Promise<CandidatePages> {
  if (state === undefined || tag !== undefined) {
    const match = { types: startTypes, tags: tag === undefined ? undefined : aboutTags([tag]) }
    return events(journal, match, (run) => run.started?.position)
  }
  if (state === 'waiting') return timers(journal)
  if (state !== 'running')
    return events(journal, { types: [endOfState[state]] }, (run) => run.end?.position)
  const match = { types: withQuiet(wakeUpTypes) }
  return events(journal, match, (run) => run.lastWakeUpPosition, await handledUpTo(journal))
}

/** The candidates for `heldBecause`, newest first. */
async function heldCandidates(journal: Journal): Promise<CandidatePages> {
  const to = await handledUpTo(journal)
  return events(journal, { tags: [heldTag] }, (run) => run.held?.first.position, to)
}

/** A running run has a wake-up after the executor's cursor. A caller who may not see cursors searches the whole journal. */
async function handledUpTo(journal: Journal): Promise<bigint | undefined> {
  return (await ifAllowed(journal.cursorOf(journal.topic, executorName)))?.id
}

/** The candidates for `isOwing`, newest first. */
async function owingCandidates(journal: Journal): Promise<CandidatePages> {
  const notes = [...(await owingNotes(journal))].reverse()
  return async (after) => {
    const before = after === undefined ? undefined : idOfPosition(after)
    const first = notes.findIndex(([, position]) => before === undefined || position < before)
    if (first < 0) return []
    return notes.slice(first, first + runsPerRead).map(([id, position]) => ({
      id,
      position: String(position),
      counts: (run) => run.isStoppedInDebt,
    }))
  }
}

/** Loads the run of each candidate. A candidate that does not count for its run gives undefined. */
export async function runsAt(
  journal: Journal,
  candidates: readonly Candidate[],
): Promise<(RunState | undefined)[]> {
  const loaded = await journal.loadAll(candidates.flatMap(({ id }) => id ?? []))
  return candidates.map((candidate) => {
    const run = loaded.get(candidate.id ?? '')
    if (run !== undefined && candidate.counts(run)) return run
    return run?.started === undefined ? candidate.scheduled : undefined
  })
}

function events(
  journal: Journal,
  match: EventQueryItem,
  positionOf: (run: RunState) => bigint | undefined,
  to?: bigint,
): CandidatePages {
  return async (after) => {
    const from = after === undefined ? undefined : { before: idOfPosition(after) }
    const reader = journal.read({ match, reverse: true, from, to, limit: runsPerRead })
    return (await reader.toArray()).map((event) => ({
      id: runIdOf(event),
      position: String(event.id),
      counts: (run) => run.exists && positionOf(run) === event.id,
    }))
  }
}

function idOfPosition(after: string): bigint {
  if (/^\d+$/.test(after)) return BigInt(after)
  throw new ArgumentError(
    `'after' must be 'next' of a page of this list; got ${describeValue(after)}`,
  )
}

function timers({ log, topic }: Journal): CandidatePages {
  return async (after) => {
    const page = await log.scheduled(topic, { after, limit: runsPerRead })
    return page.map((timer) => ({
      id: runIdOf(timer),
      position: timer.position,
      ...(timer.type === 'Started' && { scheduled: scheduledRun(runIdOf(timer)!, timer) }),
      counts: ({ id, pendingWaits: [first] }) =>
        first !== undefined && timerKeyOf(id, first.name) === timer.key,
    }))
  }
}
