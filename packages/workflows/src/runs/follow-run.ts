/** Implements `follow`: it loads a run, and then applies its new events as they arrive. */
import { checkOptions } from '@goethe/core/internal/arguments'
import type { Journal } from '../journal/journal.js'
import { RunState } from '../journal/run-state.js'
import { entryOf, runTag } from '../journal/stored-form.js'
import { stateOf, statusOf } from './description.js'
import { findRun } from './find-run.js'
import { Queue } from './queue.js'
import type { FollowOptions, RunStatus } from './runs-api.js'

export async function* followRun(
  journal: Journal,
  id: string,
  options: FollowOptions = {},
): AsyncIterableIterator<RunStatus> {
  checkOptions(options, ['signal'])
  let run = await findRun(journal, id)
  yield statusOf(run, await Queue.of(journal, [run]))
  if (run.end !== undefined) return
  const [match, from] = [{ tags: [runTag(id)] }, { after: run.lastPosition }]
  for await (const event of journal.read({ match, from, follow: true, signal: options.signal })) {
    const entry = entryOf(event)
    // A sweep copies a run's events to the journal's end. A copy keeps the `id` of its original.
    const isKnownCopy = entry.id !== entry.position && entry.id <= run.entries.at(-1)!.id
    if (isKnownCopy) continue
    const before = stateOf(run)
    if (entry.type === 'Started') run = new RunState(id, [entry])
    else run.apply(entry)
    if (entry.type === 'Progress' || stateOf(run) !== before)
      yield statusOf(run, await Queue.of(journal, [run]))
    if (run.end !== undefined) return
  }
}
