import type TypedEmitter from 'typed-emitter'
import type { SharedEventMap } from '../contract/api/shared-events.js'
import type { Commit } from './append/committer.js'
import type { GoetheError } from '../contract/errors.js'
import { callListeners } from '../contract/support/listeners.js'

// This is a type alias because typed-emitter needs an index signature.
/** The events that an `EventLog` emits. If a listener throws, its error becomes an unhandled rejection. */
export type LogEventMap = SharedEventMap & {
  /** A group of appends was written. */
  commit: (commit: Commit) => void
  /**
   * The clock is behind the log's last id by more than `clockBehindMs`. New ids continue after the
   * last id and do not follow the clock.
   */
  clock: (clock: { behindMs: number }) => void
  /**
   * The clock jumped ahead, by `clockAheadMs` more than the time that has passed. For a day,
   * retention by age does not follow it and keeps events that are too old by this clock.
   * `enforceRetention()` confirms the clock.
   */
  retentionHeld: (clock: { clockAheadMs: number }) => void
  /**
   * A consumer gets no new events for now, because its workers have too many unacknowledged events (`held`,
   * 10,000 at most), or too many events wait for a retry or for an earlier event with the same `orderBy` value
   * (`retries`, 100,000 at most).
   */
  consumerFull: (full: { topic: string; consumer: string; held: number; retries: number }) => void
  /** A write or a background task such as retention has failed. Without a listener, nothing is thrown. */
  error: (error: GoetheError) => void
}

/** What the plain log and its plugins need of the emitter. */
export interface LogEmitter {
  emit<Name extends keyof LogEventMap>(name: Name, ...values: Parameters<LogEventMap[Name]>): void
  listenerCount(name: keyof LogEventMap): number
  /** Emits `error` only if it has a listener. Otherwise the emitter would throw it in the middle of a commit. */
  readonly reportError: (error: GoetheError) => void
}

/** Its `emit` does not throw if a listener does. */
export function guardedEmitter(emitter: TypedEmitter<LogEventMap>): LogEmitter {
  return {
    emit: (name, ...values) => callListeners(() => emitter.emit(name, ...values)),
    listenerCount: (name) => emitter.listenerCount(name),
    reportError(error) {
      if (emitter.listenerCount('error') > 0) callListeners(() => emitter.emit('error', error))
    },
  }
}
