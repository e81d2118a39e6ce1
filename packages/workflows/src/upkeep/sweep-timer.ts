/**
 * A recurring event makes one of the workers sweep. While it has the tag that the journal's first worker gave it, the
 * journal has no records of release 0.6, whose workers replaced or removed that event.
 */
import type { NewEvent, WaitingEvent } from '@goethe/core'
import { type Journal, unlessConflict } from '../journal/journal.js'
import { journalEvent } from '../journal/stored-form.js'
import { sweepIntervalMs } from '../tuning.js'
import { holdCursorName } from './hold.js'

export const sweepDue = 'SweepDue'

/** Workers with a rate get `SweepDue` through this consumer, so that it does not count against the rate. */
export const sweeperName = 'sweeper'

const key = 'sweep'
const typedWaitsTag = 'journal:format-2'

/** Appends `Created` if this is the journal's first worker, and sets the recurring event. */
export async function scheduleSweeps(journal: Journal, keepMs: number): Promise<void> {
  const { log, topic } = journal
  const everyMs = Math.max(Math.min(keepMs, sweepIntervalMs), 1000)
  const timer = (await timerOf(journal)) ?? (await create(journal, everyMs))
  if (keepMs === Infinity) return log.unschedule(topic, key)
  if (timer?.recurrence?.everyMs !== everyMs)
    await log.schedule(topic, dueEvent([]), { key, everyMs })
}

/** True if each stored wait is known to name its types in a tag. */
export async function hasOnlyTypedWaits(journal: Journal): Promise<boolean> {
  return (await timerOf(journal))?.tags.includes(typedWaitsTag) ?? false
}

async function create(journal: Journal, everyMs: number): Promise<WaitingEvent | undefined> {
  const { log, topic } = journal
  if ((await journal.cursorOf(topic, holdCursorName)) === undefined) {
    const unless = { match: { types: ['Created'] } }
    const schedule = [{ key, everyMs, event: dueEvent([typedWaitsTag]) }]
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
