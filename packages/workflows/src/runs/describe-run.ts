/** Implements `describe`. For a failed run, it also lists what the run and its children have done after the failure. */
import { childrenOfFailure, pendingCleanUp, possibleCleanUp } from '../journal/after-failure.js'
import type { Journal } from '../journal/journal.js'
import type { RunState } from '../journal/run-state.js'
import { listedRunsMax } from '../limits.js'
import { descriptionOf } from './description.js'
import { findRun } from './find-run.js'
import { Queue } from './queue.js'
import type { RunDescription, RunOperation } from './runs-api.js'

export async function describeRun(journal: Journal, id: string): Promise<RunDescription> {
  const run = await findRun(journal, id)
  const description = descriptionOf(run, await Queue.of(journal, [run]))
  const afterFailure =
    run.end?.type === 'Failed' && !run.undoing ? await cleanUpOf(journal, run) : []
  return afterFailure.length === 0 ? description : { afterFailure, ...description }
}

/** Children clean up too, if the failure has come from them or has cancelled them. */
async function cleanUpOf(journal: Journal, failed: RunState): Promise<RunOperation[]> {
  const operations: RunOperation[] = []
  let left = listedRunsMax
  for (let runs = [failed]; runs.length > 0; left -= runs.length) {
    for (const run of runs)
      for (const name of new Set([
        ...possibleCleanUp(run),
        ...pendingCleanUp(run),
        ...laterWorkOf(run),
      ]))
        operations.push({ run: run.id, name })
    const children = runs.flatMap((run) => childrenOfFailure(run)).slice(0, left)
    runs = [...(await journal.loadAll(children)).values()]
  }
  return operations
}

/** Whatever makes a retry need `force` must be in the list. */
function laterWorkOf(run: RunState): readonly string[] {
  return run.end === undefined || run.undoing ? [] : run.laterWork(false)
}
