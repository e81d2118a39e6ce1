import type { GoetheError, TrimResult, LogEvent } from '@goethe/core/engine'

/** The events that a log in PostgreSQL emits. Each process hears only of its own work. */
export type PostgresLogEventMap = {
  /** An instance in this process has given an event up, and the log has appended it to the dead-letter topic. */
  deadLetter: (dead: {
    event: LogEvent
    consumer: string
    deadLetter: string
    attempts: number
    /** Why the last attempt failed; undefined if the program gave no reason. */
    error: string | undefined
  }) => void
  /**
   * A consumer begins to skip events that match only the queries of its former instances. If that is not
   * intended, start such an instance, and move the cursor to `{ after }`.
   */
  consumerNarrowed: (narrowed: { topic: string; consumer: string; after: bigint }) => void
  /** A trim or retention has removed the oldest events of a topic. */
  trim: (trimmed: TrimResult & { topic: string }) => void
  delete: (topic: string) => void
  /**
   * The database's clock is ahead of the time that processes have seen pass. For a day, retention by age does not
   * follow it, and keeps events. `enforceRetention()` confirms the clock.
   */
  retentionHeld: (clock: { clockAheadMs: number }) => void
  /** Work in the background has failed, and the log will try it again. */
  error: (error: GoetheError) => void
  close: () => void
}

export type Emit = <Name extends keyof PostgresLogEventMap>(
  name: Name,
  ...values: Parameters<PostgresLogEventMap[Name]>
) => void
