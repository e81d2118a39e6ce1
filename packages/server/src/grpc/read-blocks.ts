/** gRPC sends events in blocks, and PostgreSQL returns them in pages of rows. */
import type { BlockRange } from '@goethe/core/internal/format'
import type { AnyRange } from '@goethe/core/internal/read'
import { rangesOfEvents } from '@goethe/core/internal/time'

/** The ranges of a reader as blocks, in the order of the read. Stored blocks stay as they are. */
export function asBlocks(ranges: readonly AnyRange[], reverse: boolean): readonly BlockRange[] {
  if (ranges.every(isOfBlock)) return ranges
  return ranges.flatMap((range) => {
    const events = reverse ? range.events().toReversed() : range.events()
    return rangesOfEvents(events, { reverse, asBlocks: true }) as BlockRange[]
  })
}

function isOfBlock(range: AnyRange): range is BlockRange {
  return 'block' in range
}
