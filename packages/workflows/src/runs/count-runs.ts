/**
 * Implements `counts`. The journal has no index of states, so this reads candidates: the events or timers that a run in
 * the wanted state must have. A list uses the same candidates, so that the two agree.
 *
 * A run is owing if it was stopped with undos left, and held while no worker has code that fits its stored operations.
 */
import { checkBoolean, checkNumber, checkOptions } from '@goethe/core/internal/arguments'
import type { Journal } from '../journal/journal.js'
import { entryOf, isNote, runIdOf, runTag, withQuiet } from '../journal/stored-form.js'
import { countedRunsDefault, candidatesPerCountedRun } from '../limits.js'
import { isWanted } from './list-runs.js'
import { type Candidate, checkState, candidatesFor, runsAt, states } from './candidates.js'
import { Queue } from './queue.js'
import type { CountRunsOptions, RunCounts, RunStateName } from './runs-api.js'

interface Search {
  readonly state: RunStateName
  readonly workflow: string | undefined
  readonly owing: boolean
  readonly held: boolean
  readonly limit: number
}

/** The runs that a count has found, and whether each is queued. */
type Found = Map<string, boolean>

export async function countRuns(
  journal: Journal,
  options: CountRunsOptions = {},
): Promise<RunCounts> {
  checkOptions(options, ['state', 'workflow', 'owing', 'held', 'limit'])
  checkState(options.state)
  const { workflow } = options
  const owing = checkBoolean('owing', options.owing)
  const held = checkBoolean('held', options.held)
  const limit = checkNumber('limit', options.limit, { default: countedRunsDefault, min: 1 })
  const counts = { running: 0, queued: 0, waiting: 0, completed: 0, failed: 0, cancelled: 0 }
  const partial: RunStateName[] = []
  for (const state of options.state === undefined ? states : [options.state]) {
    if ((owing && state !== 'failed') || (held && state !== 'running')) continue
    const found: Found = new Map()
    if (!(await find(journal, { state, workflow, owing, held, limit }, found))) partial.push(state)
    const counted = [...found.values()].slice(0, limit)
    counts[state] = counted.length
    if (state === 'running') counts.queued = counted.filter(Boolean).length
  }
  return partial.length === 0 ? counts : { ...counts, isPartial: true, partial }
}

/** Returns false if it has stopped at a bound. */
async function find(journal: Journal, search: Search, found: Found): Promise<boolean> {
  const { state, workflow, owing, limit } = search
  const candidatesAfter = await candidatesFor(journal, search)
  const mustLoad = owing || workflow !== undefined || state === 'running' || state === 'waiting'
  let after: string | undefined
  for (let looked = 0; found.size <= limit;) {
    const page = await candidatesAfter(after)
    if (page.length === 0) return true
    if (looked >= limit * candidatesPerCountedRun) break
    const candidates = page.filter(({ id }) => id !== undefined && !found.has(id))
    if (mustLoad) {
      const runs = (await runsAt(journal, candidates)).filter((run) => isWanted(run, search))
      const queue = await Queue.of(journal, runs)
      for (const run of runs) found.set(run.id, queue.has(run))
    } else {
      for (const { id } of await finalEnds(journal, candidates)) found.set(id!, false)
    }
    looked += page.length
    after = page.at(-1)!.position
  }
  return false
}

/** The ends that no retry or start has followed. It does not load the runs, with the results of all their steps. */
async function finalEnds(
  journal: Journal,
  ends: readonly Candidate[],
): Promise<readonly Candidate[]> {
  // Each type has a quiet form, which means the same to its run, but which no worker gets.
  const types = withQuiet(['Started', 'Retried'])
  let final = ends
  // An id may have thousands of later starts. So this reads the newest ones, and drops their ids from the query.
  for (let open = ends; open.length > 0;) {
    const match = open.map(({ id }) => ({ types, tags: [runTag(id!)] }))
    const [to, limit] = [BigInt(open.at(-1)!.position), ends.length + 1]
    const starts = await journal.read({ match, reverse: true, to, limit }).toArray()
    const lastStartOf = ({ id }: Candidate): bigint => {
      const start = starts.find((event) => runIdOf(event) === id)
      if (start === undefined) return 0n
      // A stopped run with undos left has a marker of the type `Retried` directly after its end. That is no retry, so
      // it takes back only the ends before that one.
      return isNote(entryOf(start)) ? start.id - 2n : start.id
    }
    final = final.filter((end) => lastStartOf(end) < BigInt(end.position))
    open = starts.length < limit ? [] : open.filter((end) => lastStartOf(end) === 0n)
  }
  return final
}
