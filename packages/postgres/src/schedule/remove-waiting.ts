import type { Database } from '../database/database.js'
import type { Search } from '../database/search.js'
import { dueEventsMax } from '../limits.js'

/** The answer of `remove_waiting` in waiting.sql. */
interface Step {
  readonly count: number
  readonly after: readonly [topic: string, key: string] | null
}

interface RemovalOptions {
  readonly dryRun?: boolean
  /** Spares the events that were scheduled after this time. */
  readonly throughMs?: number | undefined
}

/**
 * Removes the scheduled events that a search in one topic or prefix finds, and returns their number. A removal of
 * stored events must come afterwards, because a scheduled event may be appended meanwhile.
 */
export async function removeWaiting(
  database: Database,
  search: Search,
  { dryRun = false, throughMs }: RemovalOptions,
): Promise<number> {
  let count = 0
  let after: Step['after'] = null
  do {
    const request = { search, dryRun, throughMs, after, limit: dueEventsMax }
    const step: Step = await (dryRun
      ? database.ask<Step>('remove_waiting', request)
      : database.changeOnce<Step>('remove_waiting', request))
    count += step.count
    after = step.after
  } while (after !== null)
  return count
}
