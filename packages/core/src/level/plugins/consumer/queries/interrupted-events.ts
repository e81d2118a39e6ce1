/**
 * The ids of events that a consumer has begun, although the attempts and delays in its cursor do not show what has
 * happened to them. The cursor stores these ids as a special entry in its list of queries. There are three cases:
 *
 * - Their first attempt was postponed, and does not count. Their handlers have begun, so a narrower query must not pass
 *   over them as it does with new events.
 * - They have begun under the consumer's earlier topics, and its queries leave them out; see `begun-jobs.ts`.
 * - They wait after a crash, and not after a failure; see `crash-backoff.ts`.
 */
import {
  type StoredQuery,
  interruptedIdsOf,
  interruptedQuery,
  isInterruptedQuery,
} from '../../../../contract/format/cursor-queries.js'
import type { Lease } from '../group-instance.js'

export class InterruptedEvents {
  readonly ids = new Set<bigint>()

  /**
   * Records a postponed event, unless it has a delay. A stored delay shows that it has begun, and thousands may have
   * one.
   */
  notePostponed({ event, attempt }: Lease, hasDelay: boolean): void {
    if (hasDelay) this.settle(event)
    else if (attempt === 1) this.ids.add(event.id)
  }

  settle({ id }: { id: bigint }): void {
    if (this.ids.size > 0) this.ids.delete(id)
  }

  /** Takes the ids from the stored list, and returns the real queries in it. */
  restore(stored: readonly StoredQuery[]): StoredQuery[] {
    this.ids.clear()
    for (const id of interruptedIdsOf(stored)) this.ids.add(id)
    return stored.filter((query) => !isInterruptedQuery(query))
  }

  /** Adds the entry with the ids after the cursor's position to the queries. */
  addTo(queries: StoredQuery[], positionId: bigint): StoredQuery[] {
    for (const id of this.ids) if (id <= positionId) this.ids.delete(id)
    if (this.ids.size > 0) queries.push(interruptedQuery(this.ids))
    return queries
  }
}
