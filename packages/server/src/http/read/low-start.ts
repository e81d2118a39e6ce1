import { ArgumentError, type ReadOptions, type ReadTopics } from '@goethe/core'
import type { ServedLog } from '../../store/served-log.js'

/** The lowest id with 17 digits. Lower ones are in early 1970. */
export const longIdMin = 10n ** 16n

/**
 * Rejects if the log takes the start of a stream for a time in the wrong unit, such as milliseconds instead of
 * nanoseconds. The stream itself would learn that only after it has sent status 200, and a browser would reconnect
 * forever.
 */
export async function checkLowStart(
  log: ServedLog,
  topics: ReadTopics,
  from: ReadOptions['from'],
): Promise<void> {
  const id = typeof from === 'object' && 'after' in from ? from.after : from
  if (typeof id !== 'bigint' || id === 0n || id >= longIdMin) return
  try {
    await log.read(topics, { from, limit: 1 }).toArray()
  } catch (error) {
    // The stream reports all other errors.
    if (error instanceof ArgumentError) throw error
  }
}
