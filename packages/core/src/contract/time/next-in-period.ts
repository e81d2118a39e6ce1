/**
 * Lets a read of a period in log order jump over other events. It finds the next event of the period whose id tells its
 * time, and then asks the engine's time index for an event out of order that comes before it.
 */
import { isGoetheError } from '../errors.js'
import { OrderedStream } from './ordered-stream.js'
import type { Period } from './period.js'
import { Direction, higher, lower, placeOfId } from './places.js'
import type { TimeContext } from './time-source.js'

/**
 * Returns an id from the given one on, before which the period has no event, or undefined if it has no further one. It
 * ignores the query, which the ordinary read applies.
 */
export async function nextInPeriod(
  source: TimeContext,
  { read: { selector, reverse }, span }: Period,
  id: bigint,
): Promise<bigint | undefined> {
  const { byId, lists, passed } = source
  const direction = new Direction(reverse)
  const endId = (await byId.lastId()) + 1n
  const start = direction.before(placeOfId(id))
  const [first, goal] = reverse
    ? [lower(start, span.high), span.low]
    : [higher(start, span.low), span.high]
  const options = { topics: selector, match: undefined, direction, endId, passed }
  const ordered = new OrderedStream(byId, options, first)
  while (ordered.events.length === 0 && direction.precedes(ordered.frontier, goal)) {
    await ordered.advance(goal, 1)
    // The ordinary read reports the damage, unless it ends before that.
    if (ordered.damage !== undefined) return id
  }
  const found = ordered.events[0]?.id
  const ids = direction.between(direction.before(id), found ?? (reverse ? 0n : endId))
  try {
    return (await lists.firstId({ topics: selector, places: span, ids, reverse })) ?? found
  } catch (error) {
    // Without the lists, the read is only slower.
    if (isGoetheError(error, 'GOETHE_CORRUPT')) return id
    throw error
  }
}
