/** The code of a warning, which stays the same in later releases. docs/reference/warnings.md explains each one. */
export type WarningCode =
  // Consumers
  | 'GOETHE_STARTS_ANEW'
  | 'GOETHE_STARTED_ANEW'
  | 'GOETHE_WAITS_FOR_WORKERS'
  | 'GOETHE_NARROWER_MATCH'
  | 'GOETHE_NO_DEAD_LETTER'
  | 'GOETHE_LIMIT_DIFFERS'
  | 'GOETHE_TOO_MANY_VALUES'
  | 'GOETHE_EVENTS_LOST'
  | 'GOETHE_HOLD_NOT_STORED'
  // Stores
  | 'GOETHE_UNLOCKED_STORE'
  // Schedules and schemas
  | 'GOETHE_MISLEADING_ZONE'
