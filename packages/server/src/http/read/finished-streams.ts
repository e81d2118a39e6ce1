/**
 * Stops a browser whose stream is complete. An EventSource reconnects after every end, with the last id that it has
 * seen, until it gets status 204. A named last event would not stop it, and other clients would take it for an event of
 * the log.
 *
 * Only a read with an end (`to` or `until`), or a read backwards, can be complete. After `limit` or `follow=false`
 * alone, a later request may get more.
 */
import type { ReadOptions, ReadTopics } from '@goethe/core'
import { type OrderedReadOptions, type ReadRange, logOrderKey } from '@goethe/core/internal/read'
import { isPeriod } from '@goethe/core/internal/time'
import type { ServedLog } from '../../store/served-log.js'

/** A read that does not follow counts as complete once its end is this far in the past. */
const settledNs = 60_000_000_000n

/**
 * For a request with Last-Event-ID, whose options already continue after that event: whether no event follows, now or
 * later.
 */
export async function isFinished(
  log: ServedLog,
  topics: ReadTopics,
  options: ReadOptions,
  { from, to }: ReadRange,
): Promise<boolean> {
  const { reverse } = options
  if (reverse !== true) {
    if (typeof to !== 'bigint') return false
    const seenId = typeof from === 'bigint' ? from - 1n : (from as { after: bigint }).after
    if (seenId < to - 1n && log.status().lastId < to - 1n) return false
  }
  const limit = Math.min(options.limit ?? 1, 1)
  const rest = log.read(topics, { ...options, limit, ...(reverse !== true && { follow: false }) })
  return (await rest.toArray()).length === 0
}

/**
 * The id that a stream sends if it ends without any event. The browser returns with it, which proves the end also
 * in a log without later events.
 */
export function closingId(
  log: ServedLog,
  options: OrderedReadOptions,
  { to }: ReadRange,
  now: bigint,
): bigint | undefined {
  const { from, reverse, follow, limit } = options
  if (reverse === true) return 0n
  if (typeof to !== 'bigint' || limit === 0) return undefined
  if (follow !== true && to > now - settledNs) return undefined
  const lastOfRead = to > 0n ? to - 1n : 0n
  if (from === undefined || !isPeriod(options) || !options[logOrderKey]) return lastOfRead
  // Events within the requested times may have later ids, and the browser must not return to those before its start.
  const { lastId } = log.status()
  return lastId > lastOfRead ? lastId : lastOfRead
}
