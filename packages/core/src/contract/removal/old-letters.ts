import type { LogEvent } from '../api/log-event.js'
import { originOf } from '../format/dead-letter-origin.js'
import { placeOf, placeOfTime } from '../time/places.js'

/**
 * The last of the `events` of `SOURCE/dead-letters` that a trim of `source` by a time takes along. A program may keep other
 * events under that name, so the trim ends before the first one that is no dead letter of `source`. trim.sql does the same.
 */
export async function lastOldLetter(
  events: AsyncIterable<LogEvent>,
  source: string,
  time: bigint,
): Promise<LogEvent | undefined> {
  const young = placeOfTime(time)
  let last: LogEvent | undefined
  for await (const event of events) {
    if (placeOf(event) >= young || originOf(event)?.topic !== source) break
    last = event
  }
  return last
}
