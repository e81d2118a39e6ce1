import type { LogEventName, SharedEventMap } from '@goethe/core/internal/api'
import type { GoetheError } from '@goethe/core/internal/basics'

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

/**
 * The methods with which a program listens to a log in PostgreSQL. TypeScript can call a generic method of a union only if
 * all members declare the same type parameters. So these take the names of an `EventLog`, and then narrow them. Overloads
 * would keep a program from forwarding the methods.
 */
export interface PostgresLogEmitter {
  on<Name extends LogEventName>(
    event: Name & keyof PostgresLogEventMap,
    listener: PostgresLogEventMap[Name & keyof PostgresLogEventMap],
  ): this
  once<Name extends LogEventName>(
    event: Name & keyof PostgresLogEventMap,
    listener: PostgresLogEventMap[Name & keyof PostgresLogEventMap],
  ): this
  off<Name extends LogEventName>(
    event: Name & keyof PostgresLogEventMap,
    listener: PostgresLogEventMap[Name & keyof PostgresLogEventMap],
  ): this
  addListener<Name extends LogEventName>(
    event: Name & keyof PostgresLogEventMap,
    listener: PostgresLogEventMap[Name & keyof PostgresLogEventMap],
  ): this
  removeListener<Name extends LogEventName>(
    event: Name & keyof PostgresLogEventMap,
    listener: PostgresLogEventMap[Name & keyof PostgresLogEventMap],
  ): this
  prependListener<Name extends LogEventName>(
    event: Name & keyof PostgresLogEventMap,
    listener: PostgresLogEventMap[Name & keyof PostgresLogEventMap],
  ): this
  prependOnceListener<Name extends LogEventName>(
    event: Name & keyof PostgresLogEventMap,
    listener: PostgresLogEventMap[Name & keyof PostgresLogEventMap],
  ): this
  removeAllListeners<Name extends LogEventName>(event?: Name & keyof PostgresLogEventMap): this
  listeners<Name extends LogEventName>(
    event: Name & keyof PostgresLogEventMap,
  ): PostgresLogEventMap[Name & keyof PostgresLogEventMap][]
  rawListeners<Name extends LogEventName>(
    event: Name & keyof PostgresLogEventMap,
  ): PostgresLogEventMap[Name & keyof PostgresLogEventMap][]
  listenerCount<Name extends LogEventName>(event: Name & keyof PostgresLogEventMap): number
  emit<Name extends keyof PostgresLogEventMap>(
    event: Name,
    ...values: Parameters<PostgresLogEventMap[Name]>
  ): boolean
  eventNames(): (string | symbol)[]
  getMaxListeners(): number
  setMaxListeners(maxListeners: number): this
}

export type Emit = <Name extends keyof PostgresLogEventMap>(
  name: Name,
  ...values: Parameters<PostgresLogEventMap[Name]>
) => void
