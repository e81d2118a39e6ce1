import { type AppendEntry, type EventLogApi, isGoetheError } from '@goethe/core'
import { isKeyConflict } from './row-refusal.js'

/**
 * Asks a log whether an append would store an event, and stores nothing. It rejects as that append would for a schema or
 * a key. Each entry expects a sequence that no topic has, which a log checks last, and only if an event is new.
 */
export async function wouldStore(
  log: Pick<EventLogApi, 'appendAll'>,
  entries: readonly AppendEntry[],
): Promise<boolean> {
  try {
    await log.appendAll(entries.map((entry) => ({ ...entry, expect: Number.MAX_SAFE_INTEGER })))
    return false
  } catch (error) {
    if (isGoetheError(error, 'GOETHE_CONFLICT') && !isKeyConflict(error)) return true
    throw error
  }
}
