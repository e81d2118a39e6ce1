/**
 * A recurring event makes one of the workers sweep. Each worker of release 0.6 replaces or removes that event when it
 * starts. So while the event has the tag that the journal's first worker gave it, no such worker has ever run.
 */
import type { NewEvent, WaitingEvent } from '@goethe/core'
import { type Journal, unlessConflict } from '../journal/journal.js'
import { journalEvent } from '../journal/stored-form.js'
import { sweepIntervalMs } from '../tuning.js'
import { holdCursorName } from './hold.js'

export const sweepDue = 'SweepDue'

const key = 'sweep'
const newWorkersTag = 'journal:format-2'

/** Appends `Created` if this is the journal's first worker, and sets the recurring event. */
export async function scheduleSweeps(journal: Journal, keepMs: number): Promise<void> {
  const { log, topic } = journal
  const everyMs = Math.max(Math.min(keepMs, sweepIntervalMs), 1000)
  const timer = (await timerOf(journal)) ?? (await create(journal, everyMs))
  if (keepMs === Infinity) return log.unschedule(topic, key)
  if (timer?.recurrence?.everyMs !== everyMs)
    await log.schedule(topic, dueEvent([]), { key, everyMs })
}

export async function hasOnlyNewWorkers(journal: Journal): Promise<boolean> {
  return (await timerOf(journal))?.tags.includes(newWorkersTag) ?? false
}

async function create(journal: Journal, everyMs: number): Promise<WaitingEvent | undefined> {
  const { log, topic } = journal
  if ((await journal.cursorOf(topic, holdCursorName)) === undefined) {
    const unless = { match: { types: ['Created'] } }
    const schedule = [{ key, everyMs, event: dueEvent([newWorkersTag]) }]
    await unlessConflict(log.append(topic, journalEvent({ type: 'Created' }), { unless, schedule }))
  }
  return timerOf(journal)
}

async function timerOf({ log, topic }: Journal): Promise<WaitingEvent | undefined> {
  return (await log.scheduled(topic, { key, consistency: 'linearizable' }))[0]
}

function dueEvent(tags: readonly string[]): NewEvent {
  return journalEvent({ type: sweepDue, tags })
}
