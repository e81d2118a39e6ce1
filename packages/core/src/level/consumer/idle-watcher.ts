/**
 * Waits for an idle consumer on behalf of an instance that has asked for no event. Such an instance does not join the
 * group: its query and its order would change what the others get.
 */
import type { AbortSignalLike } from '../../contract/api/abort-signal.js'
import type { ConsumerGroup } from './consumer-group.js'

/** The group to look at, and what to do after the look. */
export interface WatchedConsumer {
  readonly group: ConsumerGroup
  release(): Promise<void>
}

export class IdleWatcher {
  readonly #find: () => Promise<WatchedConsumer>
  readonly #groups = new Set<WatchedConsumer>()
  #end: { readonly reason: unknown } | undefined

  constructor(find: () => Promise<WatchedConsumer>) {
    this.#find = find
  }

  /** See `ConsumerApi.idle`. */
  async idle(waitForRetries: boolean, signal: AbortSignalLike | undefined): Promise<void> {
    for (;;) {
      const watched = await this.#find()
      this.#groups.add(watched)
      try {
        if (this.#end !== undefined) throw this.#end.reason
        return await watched.group.idle(this, waitForRetries, signal)
      } catch (error) {
        const { hasMadeWay, failure } = watched.group
        if (this.#end !== undefined || !hasMadeWay || error !== failure) throw error
      } finally {
        this.#groups.delete(watched)
        await watched.release()
      }
    }
  }

  /** Rejects the waits. */
  end(reason: unknown): void {
    this.#end ??= { reason }
    for (const { group } of this.#groups) group.stopIdle(this, reason)
  }
}
