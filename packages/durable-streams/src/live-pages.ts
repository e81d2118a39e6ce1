/** Reads a stream in pages, and waits for new events at its end. */
import type { StreamPosition } from './stream-position.js'
import { type Page, pageOf } from './stream-pages.js'
import { StreamWatch, type WatchOptions } from './stream-watch.js'
import { type Stream, type Streams, startOf } from './streams.js'

export interface LivePage extends Page {
  /** True for the last page of a closed stream. */
  readonly isClosed: boolean
}

/**
 * Yields the events after a position: first at least one page, which may be empty, and then new events
 * as they come. Yields undefined whenever there were none for `quietMs`. Ends after the last page of
 * a closed stream, or if the stream is deleted.
 */
export async function* livePages(
  streams: Streams,
  stream: Stream,
  from: StreamPosition,
  options: WatchOptions,
): AsyncGenerator<LivePage | undefined> {
  let position = from
  for await (const page of storedPages(streams, stream, position, options)) {
    yield page
    position = page.next
    if (page.isClosed) return
  }
  const { topic } = stream
  const start = startOf(stream.record)
  const event = position.id > start.id ? position.id : start.id
  const watch = new StreamWatch(streams.log, topic, { event, change: stream.changed.id }, options)
  try {
    for (;;) {
      const news = await watch.next()
      if (news === 'quiet') {
        yield undefined
      } else if (news === 'changed') {
        const changed = await streams.load(topic)
        if (changed.presence !== 'present' || startOf(changed.record).id !== start.id) return
        if (changed.record.isClosed !== true) continue
        // The final events were written together with the change, but may not have arrived.
        yield* storedPages(streams, changed, position, options)
        return
      } else {
        const { id, sequence } = news.at(-1)!
        position = { id, sequence }
        const isUpToDate = (await streams.lastOf(topic)).id === id
        yield { events: news, next: position, isUpToDate, isClosed: false }
      }
    }
  } finally {
    await watch.close()
  }
}

/** Yields the pages up to the present end of the stream. */
async function* storedPages(
  { log }: Streams,
  stream: Stream,
  from: StreamPosition,
  { signal }: WatchOptions,
): AsyncGenerator<LivePage> {
  for (let position = from; ;) {
    const page = await pageOf(log, stream, position, { signal })
    yield { ...page, isClosed: page.isUpToDate && stream.record.isClosed === true }
    if (page.isUpToDate) return
    position = page.next
  }
}
