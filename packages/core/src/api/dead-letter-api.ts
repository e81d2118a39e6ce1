import type { AbortSignalLike } from './abort-signal.js'
import type { EventQuery } from './read-api.js'

export type { DeadLetterOrigin } from './origin-api.js'

export interface ReplayOptions {
  /** Only dead letters that match. Default: all. */
  match?: EventQuery | undefined
  /** Only the dead letters of this consumer. Default: of all. */
  consumer?: string | undefined
  /** Maximum number of dead letters. Default: no limit. */
  limit?: number | undefined
  /** Stops the operation with GOETHE_ABORTED. */
  signal?: AbortSignalLike | undefined
}

export interface ReplayResult {
  /** Number of dead letters that went back to their consumers in this call. */
  count: number
  /** Number of events that do not say which consumer gave them up, and stay as they are. */
  unknown: number
}

/** 'retry' gives a dead letter back to its consumer. 'discard' only stops it from counting and from going back. */
export type DeadLetterAction = 'retry' | 'discard'
