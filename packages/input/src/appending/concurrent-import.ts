import type { EventLogApi } from '@goethe/core'
import { hasSameContent, millisecondOf } from '../events/row-content.js'
import type { BatchRow } from './batch.js'

/**
 * Tells why a batch has not found its topics as it expected. Returns false if other programs have appended their own
 * events. Returns true if a topic may have got the same event: from a second run of the import, or from a killed one whose
 * last batch was still in flight.
 */
export async function hasConcurrentImport(
  log: Pick<EventLogApi, 'read'>,
  expected: readonly BatchRow[],
): Promise<boolean> {
  let hasOtherEvents = false
  for (const { event, sequence } of expected) {
    const reader = log.read(event.topic, {
      from: sequence! + 1,
      consistency: 'linearizable',
      skipTrimmed: true,
    })
    for await (const stored of reader) {
      if (event.time === undefined) return true
      if (stored.time.getTime() === millisecondOf(event.time) && hasSameContent(event, stored))
        return true
      hasOtherEvents = true
    }
  }
  // Without new events, a topic was deleted, and with it the beginning of the import.
  return !hasOtherEvents
}
