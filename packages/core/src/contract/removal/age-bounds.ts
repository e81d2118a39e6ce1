/**
 * Which events exceed the age of a retention. The age counts from the time of an event. But each event stays for a day
 * after its arrival, or for the age if that is shorter, so that a backfill does not vanish before anybody has seen it.
 */

/**
 * An event is too old if it is within `throughId`, or within `late`, which covers events that arrived after their time.
 */
export interface AgeBounds {
  /** Neither the id nor the time of the event is above this. While ids are ahead of the clock, it is no time. */
  readonly throughId: bigint
  /** Undefined while no event may go for its time alone. */
  readonly late: LateBound | undefined
}

/** The event's time is not after `time`, and its id not above `lastId`. */
export interface LateBound {
  readonly time: bigint
  readonly lastId: bigint
}

/** The first event of a topic, and the age at which it goes. Its time is in UNIX nanoseconds. */
export interface RetainedEvent {
  readonly id: bigint
  readonly time: bigint
  readonly ageMs: number
}

/** With `aheadMs`, it tells whether the event is too old by a clock that is so far ahead. */
export function isTooOld(
  { id, time }: RetainedEvent,
  { throughId, late }: AgeBounds,
  aheadMs = 0,
): boolean {
  const aheadNs = BigInt(aheadMs) * 1_000_000n
  if (id <= throughId + aheadNs && time <= throughId + aheadNs) return true
  return late !== undefined && id <= late.lastId + aheadNs && time <= late.time + aheadNs
}
