/**
 * Limits the memory that parsing a body takes. A small body can have very many *items*, such as events, tags and JSON
 * values. So each item has a *cost*, which estimates its bytes in memory, and parsers count it before they build the
 * item.
 */
import type { NewEvent } from '@goethe/core'
import { costMaxOf, itemCosts, tooManyItems } from '@goethe/protocol'
import type { FastifyRequest } from 'fastify'
import type { ServerContext } from '../../server-context.js'

/**
 * Counts the cost of an item before it is parsed; see `itemCosts`. Throws GOETHE_EVENT_TOO_LARGE if the body
 * has too many items, and GOETHE_LIMIT if all requests together have.
 */
export type Spend = (cost: number) => void

/** The cost counts as bytes in flight in steps of this size. */
const stepBytes = 64 * 1024

/** Returns the function that counts the items of a body until its request ends. */
export function spenderOf(
  { admission, config }: ServerContext,
  { call }: Pick<FastifyRequest, 'call'>,
  body: Uint8Array,
): Spend {
  const costMax = costMaxOf(config.limits.messageBytesMax)
  // A compressed body counts twice: as it has arrived, and unpacked.
  const reservedMax = admission.roomBeside(2 * body.length)
  let spent = 0
  let reserved = 0
  return (cost) => {
    spent += cost
    if (spent > costMax) throw tooManyItems(costMax)
    const more = Math.min(spent, reservedMax) - reserved
    if (more < stepBytes) return
    call.releaseAtEnd(admission.bytes(more, call.identity))
    reserved += more
  }
}

/** What the log needs for the times and keys of parsed events. `time` is that of their append. */
export function costOfTimesAndKeys(
  events: readonly (Uint8Array | NewEvent)[],
  time: NewEvent['time'],
): number {
  let cost = 0
  for (const event of events as readonly NewEvent[]) {
    if ((event.time ?? time) !== undefined)
      cost += itemCosts.time + itemCosts.timedTag * (event.tags?.length ?? 0)
    if (event.key !== undefined) cost += itemCosts.key
  }
  return cost
}
