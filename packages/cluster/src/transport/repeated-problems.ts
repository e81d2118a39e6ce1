/** Limits how often a repeated problem is reported, because a refused peer retries every second. */
import type { Clock } from '@goethe/core'
import { BoundedMap } from '@goethe/core/internal/support'
import type { PeerProblem } from './peer-transport.js'

/** Time before the same problem is reported again, in nanoseconds like the clock. */
const pause = 60_000_000_000n

/**
 * Maximum number of remembered problems, so that a peer with ever new ones cannot fill the memory.
 */
const problemsMax = 256

export class RepeatedProblems {
  readonly #clock: Clock
  /** The time of the last report of each problem, the oldest first. */
  readonly #told = new BoundedMap<string, bigint>(problemsMax)

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /**
   * Returns false if the same problem was reported within the last minute, for any port of the
   * host.
   */
  isNews({ kind, member, address, message }: PeerProblem): boolean {
    const host = address.replace(/:\d+$/, '')
    const key = JSON.stringify([kind, member, host, message])
    const now = this.#clock.now()
    const told = this.#told.get(key)
    if (told !== undefined && now >= told && now - told < pause) return false
    this.#told.setNewest(key, now)
    return true
  }
}
