/**
 * Implements `list`. The journal has no index of states, so this reads candidates, which are the events or timers that
 * a run in the wanted state must have. It then loads their runs, and filters them.
 */
import {
  checkBoolean,
  checkLabel,
  checkNumber,
  checkOptions,
} from '@goethe/core/internal/arguments'
import type { Journal } from '../journal/journal.js'
import type { RunState } from '../journal/run-state.js'
import { listedRunsMax } from '../limits.js'
import { runsPerRead } from '../tuning.js'
import { stateOf, statusOf } from './description.js'
import { checkState, candidatesFor, runsAt } from './candidates.js'
import { Queue } from './queue.js'
import type { ListRunsOptions, RunPage, RunStatus } from './runs-api.js'

export async function listRuns(journal: Journal, options: ListRunsOptions = {}): Promise<RunPage> {
  checkOptions(options, ['state', 'workflow', 'tag', 'owing', 'held', 'limit', 'after'])
  const { state, tag } = options
  checkState(state)
  if (tag !== undefined) checkLabel("'tag'", tag)
  const limit = checkNumber('limit', options.limit, { default: 50, min: 1, max: listedRunsMax })
  checkBoolean('owing', options.owing)
  checkBoolean('held', options.held)
  const candidatesAfter = await candidatesFor(journal, options)
  const runs: RunStatus[] = []
  let next = options.after
  for (let looked = 0; looked < listedRunsMax; looked += runsPerRead) {
    const candidates = await candidatesAfter(next)
    if (candidates.length === 0) return { runs, next: undefined }
    const loaded = await runsAt(journal, candidates)
    const queue = await Queue.of(
      journal,
      loaded.filter((run) => isWanted(run, options)),
    )
    for (const [at, run] of loaded.entries()) {
      if (isWanted(run, options)) {
        if (runs.length === limit) return { runs, next }
        runs.push(statusOf(run, queue))
      }
      next = candidates[at]!.position
    }
  }
  return { runs, next }
}

export function isWanted(
  run: RunState | undefined,
  { state, workflow, tag, held }: ListRunsOptions,
): run is RunState {
  if (run === undefined || (state !== undefined && stateOf(run) !== state)) return false
  if (held && run.held === undefined) return false
  const start = run.started?.data
  if (workflow !== undefined && start?.workflow !== workflow) return false
  return tag === undefined || start?.tags.includes(tag) === true
}
