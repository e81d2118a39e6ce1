/**
 * Packs decoded events into the ranges that a `Reader` takes from its source, for reads that sort or filter by time.
 */
import type { LogEvent } from '../api/log-event.js'
import { Block } from '../format/block.js'
import { encodeEvents } from '../format/block-parts.js'
import { BlockRange } from '../format/block-range.js'
import { addEvents } from '../read/collect-events.js'
import { EventList } from '../read/event-list.js'
import type { AnyRange } from '../read/range-source.js'
import { type Span, placeOf } from './places.js'

/** How a reader takes its events. */
export interface RangeForm {
  readonly reverse: boolean
  /** True if the ranges must be encoded blocks, which a server sends on. A block has consecutive ids of one topic. */
  readonly asBlocks: boolean
}

/** Turns events that are in the order of a read into its ranges. It may change the array. */
export function rangesOfEvents(events: LogEvent[], { reverse, asBlocks }: RangeForm): AnyRange[] {
  // A reader reverses the events within each range.
  if (reverse) events.reverse()
  if (!asBlocks) return [new EventList(events, events.reduce(withPayloadBytes, 0))]
  const ranges: BlockRange[] = []
  for (let from = 0, to = 1; from < events.length; from = to++) {
    const { topic } = events[from]!
    while (events[to]?.topic === topic && events[to]!.id === events[to - 1]!.id + 1n) to++
    const some = events.slice(from, to)
    ranges.push(new BlockRange(new Block(topic, encodeEvents(some, {}), some), 0, some.length))
  }
  return reverse ? ranges.reverse() : ranges
}

/** The events of a range that lie in a span of the order of time. A place is a sort key of millisecond and id. */
export function rangesWithin(range: AnyRange, { low, high }: Span, form: RangeForm): AnyRange[] {
  const all: LogEvent[] = []
  addEvents(all, range, form.reverse)
  const events = all.filter((event) => {
    const place = placeOf(event)
    return place >= low && place < high
  })
  if (events.length === all.length) return [range]
  return events.length === 0 ? [] : rangesOfEvents(events, form)
}

function withPayloadBytes(bytes: number, { payload }: LogEvent): number {
  return bytes + payload.length
}
