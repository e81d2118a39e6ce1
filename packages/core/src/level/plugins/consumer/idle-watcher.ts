/**
 * Implements `idle()` for a consumer object that has not requested any event. A `ConsumerGroup` distributes events
 * among the workers with one consumer name. The watcher observes that group without joining it, because its `match` and
 * `orderBy` would change what the workers receive.
 */
import type { AbortSignalLike } from '../../../contract/api/abort-signal.js'
import type { ConsumerGroup } from './consumer-group.js'

/** The group to observe. If the consumer has no group, this is a temporary one, which `release` ends. */
export interface WatchedConsumer {
  readonly group: ConsumerGroup
  release(): Promise<void>
}

export class IdleWatcher {
  readonly #acquireGroup: () => Promise<WatchedConsumer>
  /** One entry for each pending call of `idle`. */
  readonly #watched = new Set<WatchedConsumer>()
  /** Set once `end` has been called. */
  #end: { readonly reason: unknown } | undefined

  constructor(acquireGroup: () => Promise<WatchedConsumer>) {
    this.#acquireGroup = acquireGroup
  }

  /** See `ConsumerApi.idle`. */
  async idle(waitForRetries: boolean, signal: AbortSignalLike | undefined): Promise<void> {
    for (;;) {
      const watched = await this.#acquireGroup()
      this.#watched.add(watched)
      try {
        if (this.#end !== undefined) throw this.#end.reason
        return await watched.group.idle(this, waitForRetries, signal)
      } catch (error) {
        // A group can end cleanly during the wait, for example when its last worker leaves. It then rejects with its
        // `failure`, and the loop continues with the next group. Any other error goes to the caller.
        const { hasEndedCleanly, failure } = watched.group
        if (this.#end !== undefined || !hasEndedCleanly || error !== failure) throw error
      } finally {
        this.#watched.delete(watched)
        await watched.release()
      }
    }
  }

  /** Rejects the pending and all later calls of `idle`. */
  end(reason: unknown): void {
    this.#end ??= { reason }
    for (const { group } of this.#watched) group.stopIdle(this, reason)
  }
}
