/**
 * The time with which a leader appends scheduled events. Like retention, it goes by the clocks of most members.
 * But an event cannot be taken back, so this compares the clocks anew each time, and relies on its own alone only
 * if no other member is in sync. An event is due once `earliest` has reached its time. A delay counts from `latest`, so
 * that it never ends too early.
 */
import type { Clock, ScheduleClock } from '@goethe/core'
import type { MemberView } from '../gossip/membership-view.js'
import { clockDifferenceMsMin } from './majority-clock.js'

interface KnownMembers {
  readonly members: readonly MemberView[]
  /** The members that store each write, with this one. */
  readonly inSyncCount: number
}

export class AgreedClock implements ScheduleClock {
  readonly #clock: Clock
  readonly #known: () => KnownMembers

  constructor(clock: Clock, known: () => KnownMembers) {
    this.#clock = clock
    this.#known = known
  }

  /**
   * A time that more than half of the clocks have reached. A member that is down counts too, with its last reported
   * time plus the time since then.
   */
  earliest(): bigint | undefined {
    const { members, inSyncCount } = this.#known()
    const clocks = this.#clocksOf(members)
    if (clocks.length === 1 && inSyncCount > 1) return undefined
    return clocks[Math.floor(clocks.length / 2)]
  }

  /**
   * The median of the clocks, without members that seem to be down. Gossip makes other clocks seem slow, so the local
   * one counts instead if it is only a little ahead.
   */
  latest(): bigint {
    const clocks = this.#clocksOf(this.#known().members.filter(({ suspected }) => !suspected))
    const middle = clocks[Math.floor((clocks.length - 1) / 2)]!
    const own = this.#clock.now()
    return own > middle && own - middle < BigInt(clockDifferenceMsMin) * 1_000_000n ? own : middle
  }

  /** The latest time comes first. */
  #clocksOf(members: readonly MemberView[]): bigint[] {
    const clocks = [this.#clock.now()]
    for (const { self, report, silentMs } of members) {
      if (self) continue
      clocks.push(BigInt(Math.floor(report.clockMs + silentMs)) * 1_000_000n)
    }
    return clocks.sort((first, second) => Number(second - first))
  }
}
