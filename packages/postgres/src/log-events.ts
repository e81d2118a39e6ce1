import type { GoetheError } from '@goethe/core/engine'

/** The events that a log in PostgreSQL emits. Each process hears only of its own work. */
export type PostgresLogEventMap = {
  /** Work in the background has failed, and the log will try it again. */
  error: (error: GoetheError) => void
  close: () => void
}

export type Emit = <Name extends keyof PostgresLogEventMap>(
  name: Name,
  ...values: Parameters<PostgresLogEventMap[Name]>
) => void
