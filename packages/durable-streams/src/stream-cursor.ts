/**
 * The cursors of live reads. Clients send the last one with the next request, so that a cache between
 * them and the server does not answer with the same old response for ever.
 */
import { randomInt } from 'node:crypto'

/** The protocol counts intervals of 20 seconds since 9 October 2024. */
const firstMs = Date.UTC(2024, 9, 9)
const intervalMs = 20_000

/** Up to an hour. */
const skippedMax = 180

/** Returns the number of the present interval, or a later one if the client has that already. */
export function cursorAfter(seen: string | undefined, now: bigint): number {
  const current = Math.floor((Number(now / 1_000_000n) - firstMs) / intervalMs)
  const last = /^\d{1,15}$/.test(seen ?? '') ? Number(seen) : -1
  return last < current ? current : last + randomInt(1, skippedMax + 1)
}
