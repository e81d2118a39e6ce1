import type { Receipt } from './append-api.js'
import type { LogEvent } from './log-event.js'
import type { TrimResult } from './topic-api.js'

/** The events that an `EventLog` and a log in PostgreSQL emit. Listen with `log.on(name, listener)`. */
export type SharedEventMap = {
  /**
   * Events were appended and can be read. A log in PostgreSQL emits this only for its own `append` and `appendAll`,
   * without `within`.
   */
  append: (receipt: Receipt) => void
  /** The oldest events of a topic were removed, by trim or retention. */
  trim: (trimmed: TrimResult & { topic: string }) => void
  /** A topic was deleted. */
  delete: (topic: string) => void
  /** An event exhausted its attempts, and the log appended it to the dead-letter topic. */
  deadLetter: (dead: {
    event: LogEvent
    consumer: string
    deadLetter: string
    attempts: number
    /** Why the last attempt failed; undefined if the program gave no reason. */
    error: string | undefined
  }) => void
  /**
   * A consumer begins to skip events that match only the queries of its former workers. If that is not
   * intended, start such a worker, and move the cursor to `{ after }`.
   */
  consumerNarrowed: (narrowed: { topic: string; consumer: string; after: bigint }) => void
  /** The log has closed. */
  close: () => void
}

/** The names of all events of an `EventLog`. A log in PostgreSQL has only some of them. */
export type LogEventName =
  | keyof SharedEventMap
  | 'commit'
  | 'clock'
  | 'retentionHeld'
  | 'consumerFull'
  | 'error'
