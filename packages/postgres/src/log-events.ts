import type { GoetheError, LogEvent } from '@goethe/core/engine'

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
  /** Work in the background has failed, and the log will try it again. */
  error: (error: GoetheError) => void
  close: () => void
}

export type Emit = <Name extends keyof PostgresLogEventMap>(
  name: Name,
  ...values: Parameters<PostgresLogEventMap[Name]>
) => void
