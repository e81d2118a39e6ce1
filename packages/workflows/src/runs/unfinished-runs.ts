/** Visits the runs that are unfinished now or still owe an undo, in flat memory, while workers and sweeps go on. */
import type { Journal } from '../journal/journal.js'
import type { RunState } from '../journal/run-state.js'
import { entryOf, runIdOf, runTag, startTypes } from '../journal/stored-form.js'
import { runsPerRead } from '../tuning.js'
import { candidatesOf, runsAt } from './candidates.js'

/** Scheduled starts come first, so that one that falls due meanwhile is among the others. A run that moves may come twice. */
export async function* unfinishedRuns(journal: Journal): AsyncGenerator<RunState> {
  for (const runs of [scheduledRuns, startedRuns])
    for await (const run of runs(journal))
      if ((!run.end || run.isStoppedInDebt) && !run.isErased) yield run
}

async function* scheduledRuns(journal: Journal): AsyncGenerator<RunState> {
  const pageAfter = await candidatesOf(journal, 'waiting')
  let page = await pageAfter(undefined)
  while (page.length > 0) {
    const starts = page.filter(({ scheduled }) => scheduled)
    const runs = starts.length > 0 ? await runsAt(journal, starts) : []
    for (const [at, run] of runs.entries()) if (run && run === starts[at]!.scheduled) yield run
    page = await pageAfter(page.at(-1)!.position)
  }
}

/** It reads forwards, because a sweep moves runs to the journal's end. It skips later starts, so that it comes to an end. */
async function* startedRuns(journal: Journal): AsyncGenerator<RunState> {
  const [last] = await journal.read({ reverse: true, limit: 1 }).toArray()
  if (last === undefined) return
  const match = { types: startTypes }
  for (let after = 0n; ;) {
    const page = await journal.read({ match, from: { after }, limit: runsPerRead }).toArray()
    const starts = page.filter((start) => entryOf(start).id <= last.id)
    if (starts.length === 0 && page.length < runsPerRead) return
    const runs = await journal.loadAll(starts.flatMap((start) => runIdOf(start) ?? []))
    for (const start of starts) {
      const run = runs.get(runIdOf(start) ?? '')
      if (run && (await isLastStartBy(journal, run, start.id, last.id))) yield run
    }
    after = page.at(-1)!.id
  }
}

/** A run may have got a further start since the event `by`, from `continueWith` or at the end of its delay. */
async function isLastStartBy(
  journal: Journal,
  { id, started }: RunState,
  position: bigint,
  by: bigint,
): Promise<boolean> {
  if (started === undefined || started.id <= by) return started?.position === position
  const match = { types: startTypes, tags: [runTag(id)] }
  const [next] = await journal.read({ match, from: { after: position }, limit: 1 }).toArray()
  return next !== undefined && entryOf(next).id > by
}
