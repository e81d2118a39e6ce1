/**
 * Decides whether a further connection is worth its login, and the compilation of the routines that follows. A pool
 * closes a spare connection after ten idle seconds. So it grows only if calls have waited long enough within such a period.
 *
 * The waits of a period add up. Frequent short bursts therefore get their connections, and keep them by using them.
 * Rare bursts get none. Whatever the running calls do, others wait for at most two steps in a period.
 */
import { type Clock, elapsedMsOf } from '@goethe/core/internal/basics'
import { growthStepMs, idleConnectionMs } from '../limits.js'

export class PoolGrowth {
  /** So many further connections may open: one after the first step, and any number after the second. */
  #allowed = 0
  readonly #clock: Clock
  readonly #elapsedMs: () => number
  readonly #onAllowed: () => void
  #periodEndMs = -Infinity
  #hasStepped = false
  #leftMs = growthStepMs
  #wait: { readonly sinceMs: number; cancel(): void } | undefined

  constructor(clock: Clock, onAllowed: () => void) {
    this.#clock = clock
    this.#elapsedMs = elapsedMsOf(clock)
    this.#onAllowed = onAllowed
  }

  /** Returns true if the caller may open a connection. Otherwise the time counts as waited, until `endWait`. */
  request(): boolean {
    if (this.#wait !== undefined) return false
    const nowMs = this.#elapsedMs()
    if (nowMs >= this.#periodEndMs) {
      this.#periodEndMs = nowMs + idleConnectionMs
      this.#allowed = 0
      this.#hasStepped = false
      this.#leftMs = growthStepMs
    }
    if (this.#allowed > 0) {
      this.#allowed--
      return true
    }
    const cancel = this.#clock.setTimer(() => this.#step(), Math.ceil(this.#leftMs))
    this.#wait = { sinceMs: nowMs, cancel }
    return false
  }

  endWait(): void {
    if (this.#wait === undefined) return
    this.#leftMs = Math.max(this.#leftMs - (this.#elapsedMs() - this.#wait.sinceMs), 0)
    this.#wait.cancel()
    this.#wait = undefined
  }

  /** Lets the pool grow freely for a period. */
  allowAll(): void {
    this.endWait()
    this.#allowed = Infinity
    this.#periodEndMs = this.#elapsedMs() + idleConnectionMs
    this.#onAllowed()
  }

  #step(): void {
    this.#wait = undefined
    this.#allowed = this.#hasStepped ? Infinity : 1
    this.#hasStepped = true
    this.#leftMs = growthStepMs
    // The end of the period must not take this step from the calls that have waited for it.
    this.#periodEndMs = Math.max(this.#periodEndMs, this.#elapsedMs() + growthStepMs)
    this.#onAllowed()
  }
}
