import type { CheckedQuery, CheckedTopics } from '@goethe/core/internal/arguments'

/** What a reader or a worker waits for. A poll looks at neither `match` nor `cursor`, so it may wake them in vain. */
export interface Interest {
  /** Wakes for events of these topics with ids above `after`. */
  readonly events?:
    | {
        readonly topics: CheckedTopics
        readonly match: CheckedQuery | undefined
        readonly after: bigint
      }
    | undefined
  /** Wakes when the number of the last change of cursors or scheduled events is not this one. */
  readonly change?: number | undefined
  /** If this is set, the workers of other cursors do not concern the waiter. */
  readonly cursor?: string | undefined
}
