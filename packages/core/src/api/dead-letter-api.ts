import type { AbortSignalLike } from './abort-signal.js'
import type { EventQuery } from './read-api.js'

/** Where a dead letter comes from. The log stores it in the metadata of the event, as `deadLetter`. */
export interface DeadLetterOrigin {
  /** The topic, the id in decimal digits, and the sequence of the event that was given up. */
  readonly topic: string
  readonly id: string
  readonly sequence: number
  /** The consumer that gave it up, after this many attempts. */
  readonly consumer: string
  readonly attempts: number
  /**
   * The name of the consumer's topics if these are several, see `CursorApi`. Missing for a consumer
   * of `topic`.
   */
  readonly consumerTopics?: string | undefined
  /** Why the last attempt failed. Missing if the program did not say. */
  readonly error?: string | undefined
  /** What the event's own metadata had as `deadLetter`, if anything. */
  readonly before?: unknown
}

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
