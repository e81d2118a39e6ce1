/**
 * Remembers when an open log has set its holds, so that it does not warn of a new hold as one that nobody has moved for
 * days. The stored cursor cannot tell: its time is that of its position, and every release takes a time of 0 for a
 * cursor without one.
 */
import { BoundedMap } from '../support/bounded-map.js'

/** A log forgets its oldest holds beyond this number. They may then get a warning too early. */
const holdsMax = 10_000

const timesByLog = new WeakMap<object, BoundedMap<string, bigint>>()

/** Call this when a cursor has got a hold that it did not have. `topics` is the name of its topics. */
export function noteNewHold(log: object, topics: string, consumer: string, now: bigint): void {
  const times = timesByLog.getOrInsertComputed(log, () => new BoundedMap(holdsMax))
  times.setNewest(`${topics}:${consumer}`, now)
}

export function isNewHold(log: object, topics: string, consumer: string, since: bigint): boolean {
  const time = timesByLog.get(log)?.get(`${topics}:${consumer}`)
  return time !== undefined && time >= since
}
