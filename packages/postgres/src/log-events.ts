import type { GoetheError, SharedEventMap } from '@goethe/core/engine'

/** The events that a log in PostgreSQL emits. Each process hears only of its own work. */
export type PostgresLogEventMap = SharedEventMap & {
  /**
   * The database's clock is ahead of the time that processes have seen pass. For a day, retention by age does not
   * follow it, and keeps events. `enforceRetention()` confirms the clock.
   */
  retentionHeld: (clock: { clockAheadMs: number }) => void
  /** Work in the background has failed, and the log will try it again. */
  error: (error: GoetheError) => void
}

export type Emit = <Name extends keyof PostgresLogEventMap>(
  name: Name,
  ...values: Parameters<PostgresLogEventMap[Name]>
) => void
