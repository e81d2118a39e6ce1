/** The calls of `idle` that wait for a consumer group. Each looks again whenever the group has changed. */
import { type AbortSignalLike, onAbort } from '../../../contract/api/abort-signal.js'
import { abortedError } from '../../../contract/errors.js'

interface WatchedGroup {
  /** Resolves when the log has everything that was acknowledged before. */
  confirm(): Promise<void>
  /** True if the group had nothing to do at the moment of the call. */
  isIdle(waitForRetries: boolean): Promise<boolean>
}

interface IdleWait {
  /** The instance or the watcher that waits. */
  readonly owner: object
  wake: (() => void) | undefined
  hasChanged: boolean
  fail(error: unknown): void
}

export class IdleWaits {
  readonly #group: WatchedGroup
  readonly #waits = new Set<IdleWait>()

  constructor(group: WatchedGroup) {
    this.#group = group
  }

  add(owner: object, waitForRetries: boolean, signal: AbortSignalLike | undefined): Promise<void> {
    return new Promise((resolve, reject) => {
      if (signal?.aborted) throw abortedError(signal)
      const fail = (error: unknown): void => {
        end()
        reject(error as Error)
      }
      const wait: IdleWait = { owner, wake: undefined, hasChanged: false, fail }
      const stopListening = signal && onAbort(signal, () => fail(abortedError(signal)))
      const end = (): void => {
        stopListening?.()
        this.#waits.delete(wait)
      }
      this.#waits.add(wait)
      this.#watch(wait, waitForRetries).then(() => {
        end()
        resolve()
      }, fail)
    })
  }

  changed(): void {
    if (this.#waits.size === 0) return
    for (const wait of this.#waits) {
      wait.hasChanged = true
      wait.wake?.()
    }
  }

  /** Rejects the waits of one owner, or of all. */
  fail(error: unknown, owner?: object): void {
    for (const wait of this.#waits) {
      if (owner === undefined || wait.owner === owner) wait.fail(error)
    }
  }

  async #watch(wait: IdleWait, waitForRetries: boolean): Promise<void> {
    await this.#group.confirm()
    while (this.#waits.has(wait)) {
      wait.hasChanged = false
      if (await this.#group.isIdle(waitForRetries)) return
      if (!wait.hasChanged) await new Promise<void>((resolve) => (wait.wake = resolve))
    }
  }
}
