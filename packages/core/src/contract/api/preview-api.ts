import type { Retention, TrimOptions } from './topic-api.js'

/** The options of a trim, or a retention. */
export type Removal = TrimOptions | { retention: Retention }

/** What a removal would do to a topic. */
export interface RemovalPreview {
  /** Number of events that it removes now. */
  count: number
  /** Number of events that stay. */
  keptCount: number
  /** The last sequence that is gone afterwards; 0 if none is. */
  throughSequence: number
  /** A trim before this id removes no other events, also if some arrive or a hold ends meanwhile. */
  beforeId: bigint
  /** The earliest `time` among the removed events. */
  earliestTime: Date | undefined
  /** The latest `time` among the removed events. */
  latestTime: Date | undefined
  /**
   * Number of further events that it reaches, but that stay for now. Without `heldBy`, a retention keeps them for up to a
   * day: they have just arrived or have an idempotency key, or the log doubts its clock.
   */
  delayedCount: number
  /** The consumer whose hold stops the removal. */
  heldBy: string | undefined
  /** True if events that are too old stay behind a younger one. A retention hides them from reads by time, and redacts them. */
  leavesOlder: boolean
  /** Number of events that go from `TOPIC/dead-letters`. */
  deadLetterCount: number
}
