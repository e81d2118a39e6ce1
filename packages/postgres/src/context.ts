import type { Clock } from '@goethe/core/internal/basics'
import type { Database } from './database/database.js'
import type { Lifecycle } from './lifecycle.js'
import type { Watcher } from './live/watcher.js'
import type { Emit } from './log-events.js'
import type { LogFacts } from './operations/log.js'
import type { CheckedOptions } from './options.js'

/** What all parts of an open log share. */
export interface LogContext {
  readonly facts: LogFacts
  readonly options: CheckedOptions
  readonly database: Database
  readonly lifecycle: Lifecycle
  readonly watcher: Watcher
  /** For the timers of delays that the database has named. Only the database tells the time itself. */
  readonly clock: Clock
  readonly emit: Emit
}

/** The channel on which the processes of a log notify each other. */
export function channelOf({ id }: LogFacts): string {
  return `goethe ${id}`
}
