import type { AbortSignalLike } from './abort-signal.js'
import type { EventQuery } from './read-api.js'

export type { DeadLetterOrigin } from './origin-api.js'

export interface ReplayOptions {
  /** Replays only dead letters that match. Default: all. */
  match?: EventQuery | undefined
  /** Replays only the dead letters of this consumer. Default: all consumers. */
  consumer?: string | undefined
  /** Maximum number of dead letters. Default: all. */
  limit?: number | undefined
  /** Stops the operation with GOETHE_ABORTED. */
  signal?: AbortSignalLike | undefined
}

export interface ReplayResult {
  /** Number of dead letters that this call has replayed. */
  count: number
  /** Number of events that were not replayed, because they name no consumer. */
  unknown: number
  /**
   * The dead letters that were not replayed because no worker could receive them: their consumer has no cursor any
   * more, or its running workers have other queries. `reason` explains the first of them. Missing if there are
   * none.
   */
  refused?: { count: number; reason: string }
}

/**
 * 'retry' redelivers a dead letter to its consumer. After 'discard', it no longer counts as failed, and replays
 * skip it.
 */
export type DeadLetterAction = 'retry' | 'discard'
