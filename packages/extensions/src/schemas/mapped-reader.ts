import type { DisposableReader, LogEvent } from '@goethe/core'
import type { Drain, Reader } from '@goethe/core/internal/read'
import { withMembers } from '../with-members.js'

/** Returns a reader whose events are replaced by what a function returns for them. */
export function mappedReader(
  reader: DisposableReader,
  replace: (event: LogEvent) => LogEvent,
): DisposableReader {
  return withMembers(reader, {
    [Symbol.asyncIterator]: () => mappedIterator(reader[Symbol.asyncIterator](), replace),
    batches: () => mappedIterator(reader.batches(), (events) => events.map(replace)),
    async toArray(drain?: Drain) {
      const mapped = drain?.take && {
        take: (events: LogEvent[]) => drain.take(events.map(replace)),
      }
      return (await (reader as Reader).toArray(mapped)).map(replace)
    },
  })
}

/** Returns an iterator whose values are replaced by what a function returns for them. Undefined skips a value. */
export function mappedIterator<Value extends object>(
  iterator: AsyncIterator<Value>,
  replace: (value: Value) => Value | undefined,
): AsyncIterableIterator<Value> {
  // Not a generator: its `return` would wait for a `next` that waits for new events.
  return {
    async next() {
      for (;;) {
        const result = await iterator.next()
        if (result.done) return result
        const value = replace(result.value)
        if (value !== undefined) return { done: false, value }
      }
    },
    async return(value?: Value) {
      await iterator.return?.()
      return { done: true, value }
    },
    [Symbol.asyncIterator]() {
      return this
    },
  }
}
