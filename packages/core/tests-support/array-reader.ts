import type { LogEvent } from '../src/contract/api/log-event.js'
import type { EventReader } from '../src/contract/api/read-api.js'

/** A reader whose events come from one call, as those of one response do. */
export function arrayReader(
  toArray: () => Promise<LogEvent[]>,
  facts: Pick<EventReader, 'mayBeTorn'> = {},
): EventReader {
  return {
    ...facts,
    toArray,
    async *batches() {
      yield await toArray()
    },
    async *[Symbol.asyncIterator]() {
      yield* await toArray()
    },
    close: () => Promise.resolve(),
  }
}
