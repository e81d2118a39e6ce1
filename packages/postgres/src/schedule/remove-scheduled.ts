import type { Database } from '../database/database.js'
import { dueEventsMax } from '../limits.js'
import type { Search } from '../operations/fields.js'
import type { AnswerOf } from '../operations/index.js'
import type { ScheduledName } from '../operations/schedule.js'

interface RemovalOptions {
  readonly dryRun?: boolean
  /** Spares the events that were scheduled after this time. */
  readonly throughMs?: number | undefined
}

/**
 * Removes the scheduled events that a search in one topic or prefix finds, and returns their number. A removal of
 * stored events must come afterwards, because a scheduled event may be appended meanwhile.
 */
export async function removeScheduled(
  database: Database,
  search: Search,
  { dryRun = false, throughMs }: RemovalOptions,
): Promise<number> {
  let count = 0
  let after: ScheduledName | null = null
  do {
    const request = { search, dryRun, throughMs, after, limit: dueEventsMax }
    const step: AnswerOf<'remove_waiting'> = await (dryRun
      ? database.ask('remove_waiting', request)
      : database.changeOnce('remove_waiting', request))
    count += step.count
    after = step.after
  } while (after !== null)
  return count
}
