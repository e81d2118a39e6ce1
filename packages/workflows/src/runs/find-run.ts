/** Finds a run by its id, also while its start is only a scheduled event. */
import type { WaitingEvent } from '@goethe/core'
import { nanoseconds } from '@goethe/core/internal/basics'
import { checkId } from '../checks.js'
import { UnknownRunError } from '../errors.js'
import { delayedFrom, hasDelayFlag, unlessStarted } from '../journal/delayed-start.js'
import { type Journal, unlessConflict } from '../journal/journal.js'
import { RunState } from '../journal/run-state.js'
import { entryOfDraft } from '../journal/stored-form.js'

/** Loads a run, or throws UnknownRunError. A run exists as soon as its start is scheduled; its position is then 0. */
export async function findRun(journal: Journal, id: string): Promise<RunState> {
  checkId(id)
  const run = await journal.load(id, { withProgress: true })
  if (run.started !== undefined) return run
  const scheduled = await journal.scheduledStart(id)
  if (scheduled !== undefined) return scheduledRun(id, scheduled)
  // The log may have appended the start between the two reads.
  const again = await journal.load(id, { withProgress: true })
  if (again.exists) return again
  throw new UnknownRunError(id)
}

/** Appends a scheduled start first, because the events before `Started` do not count. A delayed run keeps its time. */
export async function findAppendedRun(journal: Journal, id: string): Promise<RunState> {
  const { log, topic } = journal
  for (;;) {
    const run = await findRun(journal, id)
    if (run.lastPosition > 0n) return run
    const start = await journal.scheduledStart(id)
    if (start === undefined) continue
    if (hasDelayFlag(start)) {
      const { lastPosition } = await journal.load(id)
      const { events, schedule, unschedule } = delayedFrom(id, start, lastPosition)
      await unlessConflict(
        log.append(topic, events, { schedule, unschedule, unless: unlessStarted(id) }),
      )
    } else await log.runScheduled(topic, start.position)
  }
}

export function scheduledRun(id: string, start: WaitingEvent): RunState {
  const payload = hasDelayFlag(start) ? delayedFrom(id, start).events[0]!.payload : start.text()
  const entry = entryOfDraft({ type: 'Started', tags: start.tags, payload }, nanoseconds(start.at))
  return new RunState(id, [{ ...entry, position: 0n }])
}
