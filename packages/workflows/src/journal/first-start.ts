import type { Journal } from './journal.js'
import type { RunState } from './run-state.js'
import { entryOf, quietType, runTag } from './stored-form.js'

/** The id of the write or the event that has caused a run, before its delay and its calls of `continueWith`. */
export async function firstStartOf(journal: Journal, run: RunState): Promise<bigint> {
  const { id, data } = run.started!
  const since = data?.continues?.since ?? data?.since
  if (since !== undefined || data?.delayedMs === undefined) return BigInt(since ?? id)
  // This is too late if the timer was. The quiet start is exact, but a run that an earlier release has scheduled has none.
  const estimate = id - BigInt(data.delayedMs) * 1_000_000n
  const match = { types: [quietType('Started')], tags: [runTag(run.id)] }
  const [event] = await journal.read({ match, from: { before: id }, limit: 1 }).toArray()
  const quiet = event && entryOf(event)
  return quiet?.type === 'Started' && quiet.data?.uid === run.uid && quiet.id < estimate
    ? quiet.id
    : estimate
}
