/** Limits how often something happens in an interval, separately for each name. */
import type { Clock } from '@goethe/core'
import { elapsedMsOf } from '@goethe/core/internal/basics'
import { BoundedMap } from '@goethe/core/internal/support'

/** How many names are remembered. Beyond that, those that were idle longest are forgotten. */
const namesMax = 10_000

interface RateLimitOptions {
  /** How many are allowed in `intervalMs`; all of them may come at once. 0 for no limit. */
  count: number
  intervalMs: number
  clock: Clock
}

export class RateLimit {
  readonly #options: RateLimitOptions
  readonly #elapsedMs: () => number
  /** The remaining count of each name and when it was calculated, in the order of last use. */
  readonly #left = new BoundedMap<string, { count: number; atMs: number }>(namesMax)

  constructor(options: RateLimitOptions) {
    this.#options = options
    this.#elapsedMs = elapsedMsOf(options.clock)
  }

  /** Counts one. Returns 0 if it is allowed, and otherwise the milliseconds until it will be. */
  take(name: string): number {
    const { count: max, intervalMs } = this.#options
    if (max === 0) return 0
    const nowMs = this.#elapsedMs()
    const last = this.#left.get(name) ?? { count: max, atMs: nowMs }
    const count = Math.min(last.count + ((nowMs - last.atMs) * max) / intervalMs, max)
    const allowed = count >= 1
    this.#left.setNewest(name, { count: allowed ? count - 1 : count, atMs: nowMs })
    return allowed ? 0 : Math.ceil(((1 - count) * intervalMs) / max)
  }
}
