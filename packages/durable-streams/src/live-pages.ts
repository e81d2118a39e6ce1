/** Reads a stream in pages, and waits for new events at its end. */
import type { Place } from './stream-place.js'
import { type Page, pageOf } from './stream-pages.js'
import { StreamWatch, type WatchOptions } from './stream-watch.js'
import { type Stream, type Streams, startOf } from './streams.js'

export interface LivePage extends Page {
  /** True for the last page of a closed stream. */
  readonly isClosed: boolean
}

/**
 * Yields the events after a place: first at least one page, which may be empty, and then new events
 * as they come. Yields undefined whenever there were none for `quietMs`. Ends after the last page of
 * a closed stream, or if the stream is deleted.
 */
export async function* livePages(
  streams: Streams,
  stream: Stream,
  from: Place,
  options: WatchOptions,
): AsyncGenerator<LivePage | undefined> {
  let place = from
  for await (const page of storedPages(streams, stream, place, options)) {
    yield page
    place = page.next
    if (page.isClosed) return
  }
  const { topic } = stream
  const start = startOf(stream.record)
  const event = place.id > start.id ? place.id : start.id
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
        yield* storedPages(streams, changed, place, options)
        return
      } else {
        const { id, sequence } = news.at(-1)!
        place = { id, sequence }
        const isUpToDate = (await streams.lastOf(topic)).id === id
        yield { events: news, next: place, isUpToDate, isClosed: false }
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
  from: Place,
  { signal }: WatchOptions,
): AsyncGenerator<LivePage> {
  for (let place = from; ;) {
    const page = await pageOf(log, stream, place, { signal })
    yield { ...page, isClosed: page.isUpToDate && stream.record.isClosed === true }
    if (page.isUpToDate) return
    place = page.next
  }
}
