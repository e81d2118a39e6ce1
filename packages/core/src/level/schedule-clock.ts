/** The clock for scheduled events when several machines must agree on the time. Both bounds are UNIX nanoseconds. */
export interface ScheduleClock {
  /** A lower bound on the current time: events up to it are due. Undefined while it is unknown. */
  earliest(): bigint | undefined
  /** An upper bound on the current time. A delay counts from here. */
  latest(): bigint
}
