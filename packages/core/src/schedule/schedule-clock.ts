/** The time of scheduled events, where one machine's clock must not decide. Both are UNIX nanoseconds. */
export interface ScheduleClock {
  /** A time that has surely come: events up to it are due. Undefined while nobody can tell. */
  earliest(): bigint | undefined
  /** The latest that it may be now. A delay counts from here. */
  latest(): bigint
}
