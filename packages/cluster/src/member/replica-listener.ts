import type { Database } from '@goethe/core'
import type { AppliedStore } from '../applied-store.js'

/** What the driver reports to the layer above. */
export interface ReplicaListener {
  /** Everything of earlier epochs is applied: load the state of the log, and take writes. */
  onLead(epoch: number): void
  /** This member refuses writes from now on. It has rejected the pending ones before. */
  onFollow(): void
  /**
   * A snapshot is about to replace the store. Once this has resolved, nobody may read the old one.
   */
  onReplace(): Promise<void>
  /** This store replaces the old one from now on. */
  onReplaced(store: AppliedStore): void
  /** The member takes no part any more. `reopen`: opening its files again may help. */
  onHalt(reason: string, reopen: boolean): void
  /**
   * Called when the reason why the record cannot be read changes; undefined once it was read again.
   */
  onRecordUnreadable?(reason: string | undefined): void
  /** With this, a damaged member heals from the others. Without it, the member only reports its damage. */
  readonly healing?: HealingListener | undefined
}

/** The part that the owner of a member has in its healing. */
export interface HealingListener {
  /** Rejects unless the content of another member's copy is sound. It must not write. */
  check(copy: Database, signal: AbortSignal): Promise<void>
  /** A sound copy is ready. Close the member, which replaces its store, and open it again. */
  reopen(): void
}
