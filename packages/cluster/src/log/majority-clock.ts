/**
 * The time with which a leader measures the age of events: that of most members. Otherwise a leader
 * whose clock is ahead would remove events that are seconds old, on all members.
 */
import type { Clock } from '@goethe/core'
import { elapsedMsOf } from '@goethe/core/internal/basics'
import { majorityClockMs } from '../gossip/member-clocks.js'
import type { MemberView } from '../gossip/membership-view.js'

/**
 * The smallest clock difference that is reported. It allows for members that learn each other's
 * time some seconds late.
 */
export const clockDifferenceMsMin = 10_000

/** How often the clocks of the members are compared. */
const comparedEveryMs = 1000

export class MajorityClock {
  readonly #clock: Clock
  readonly #elapsedMs: () => number
  readonly #members: () => readonly MemberView[]
  readonly #onWrong: (aheadMs: number) => void
  #isWrong = false
  #comparedAtMs = -Infinity
  /** How far the time of most members is ahead of the local clock. */
  #aheadNs = 0n

  /**
   * Calls `onWrong` once when the local clock starts to differ from most members. The argument says
   * how far the local clock is ahead; it is negative if the clock is behind.
   */
  constructor(
    clock: Clock,
    members: () => readonly MemberView[],
    onWrong: (aheadMs: number) => void,
  ) {
    this.#clock = clock
    this.#elapsedMs = elapsedMsOf(clock)
    this.#members = members
    this.#onWrong = onWrong
  }

  /** Returns UNIX nanoseconds, by the local clock while no other one is known. */
  now(): bigint {
    const now = this.#clock.now()
    const elapsedMs = this.#elapsedMs()
    if (elapsedMs - this.#comparedAtMs >= comparedEveryMs) {
      this.#comparedAtMs = elapsedMs
      const majorityMs = majorityClockMs(this.#members())
      const majority = majorityMs === undefined ? now : BigInt(Math.round(majorityMs)) * 1_000_000n
      this.#aheadNs = majority - now
      this.#judge(-Number(this.#aheadNs / 1_000_000n))
    }
    return now + this.#aheadNs
  }

  #judge(aheadMs: number): void {
    const isWrong = Math.abs(aheadMs) >= clockDifferenceMsMin
    if (isWrong && !this.#isWrong) this.#onWrong(aheadMs)
    this.#isWrong = isWrong
  }
}
