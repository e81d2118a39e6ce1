/** gRPC sends events in blocks, and PostgreSQL returns them in pages of rows. */
import type { LogEvent } from '@goethe/core'
import { BlockRange } from '@goethe/core/internal'
import { Block, encodeEvents } from '@goethe/core/engine'
import type { BlockReader } from '../store/served-log.js'

/** Makes the reader's `blocks` encode each page. */
export function withBlocks<Event>(
  reader: BlockReader<Event>,
  reverse: boolean,
): BlockReader<Event> {
  const pagesOf = reader.blocks.bind(reader)
  reader.blocks = async function* () {
    for await (const pages of pagesOf()) {
      yield pages.flatMap((page) => {
        const ranges = rangesOf(page.events())
        return reverse ? ranges.reverse() : ranges
      })
    }
  }
  return reader
}

/** The events of one topic share a block while their ids are consecutive. */
function rangesOf(events: readonly LogEvent[]): BlockRange[] {
  const ranges: BlockRange[] = []
  for (let from = 0, to = 1; from < events.length; from = to++) {
    const { topic } = events[from]!
    while (events[to]?.topic === topic && events[to]!.id === events[to - 1]!.id + 1n) to++
    const some = events.slice(from, to)
    ranges.push(new BlockRange(new Block(topic, encodeEvents(some, {}), some), 0, some.length))
  }
  return ranges
}
