import { BoundedMap } from '@goethe/core/internal/support'
import { type MemberState, type StateVersion, isNewer } from './member-state.js'
import type { MemberView } from './membership-view.js'
import { PhiAccrual } from './phi-accrual.js'

/**
 * Maximum number of known members, so that a member with invented names cannot fill the memory of
 * others.
 */
const membersMax = 256

interface KnownMembersOptions {
  readonly intervalMs: number
  readonly phiThreshold: number
  readonly forgetAfterMs: number
}

interface Known {
  state: MemberState
  readonly arrivals: PhiAccrual
}

/**
 * The other members, each with its newest known state. *Discovery* is the list of members from outside the gossip, such
 * as DNS. An *incarnation* is one start of a member's process. `phi` is the value of an accrual failure detector, which
 * grows the longer a member is silent compared with its usual intervals.
 */
export class KnownMembers {
  readonly #options: KnownMembersOptions
  readonly #known = new Map<string, Known>()
  /**
   * The versions of forgotten members, so that others who still know them do not bring them back.
   */
  readonly #forgotten = new BoundedMap<string, StateVersion>(membersMax)
  #named: ReadonlySet<string> = new Set()
  /** The time until which discovery named a member that it no longer names. */
  readonly #namedMs = new Map<string, number>()

  constructor(options: KnownMembersOptions) {
    this.#options = options
  }

  get(member: string): MemberState | undefined {
    return this.#known.get(member)?.state
  }

  /** Returns the newest known version of a member, also of a forgotten one. */
  versionOf(member: string): StateVersion | undefined {
    return this.#known.get(member)?.state ?? this.#forgotten.get(member)
  }

  /** Returns true if the member is known and not suspected. */
  isHeard(member: string, nowMs: number): boolean {
    const known = this.#known.get(member)
    return known !== undefined && known.arrivals.phi(nowMs) < this.#options.phiThreshold
  }

  names(): string[] {
    return [...this.#known.keys()]
  }

  states(): MemberState[] {
    return Array.from(this.#known.values(), ({ state }) => state)
  }

  /** Sets the members that discovery names. */
  named(members: readonly string[], nowMs: number): void {
    for (const member of this.#named) this.#namedMs.set(member, nowMs)
    this.#named = new Set(members)
    for (const member of members) {
      this.#namedMs.delete(member)
      this.#forgotten.delete(member)
    }
  }

  /** Stores a state if it is newer than the known one. */
  add(state: MemberState, nowMs: number): void {
    const { member } = state
    const known = this.#known.get(member)
    if (!isNewer(state, this.versionOf(member))) return
    if (known === undefined) {
      if (this.#known.size >= membersMax) return
      this.#forgotten.delete(member)
      this.#known.set(member, { state, arrivals: this.#arrivals(nowMs) })
    } else if (known.state.incarnation === state.incarnation) {
      known.state = state
      known.arrivals.arrive(nowMs)
    } else {
      // Start a new statistic, because the time of the restart is not a normal interval.
      this.#known.set(member, { state, arrivals: this.#arrivals(nowMs) })
    }
  }

  /**
   * Forgets members that discovery no longer names and that have been silent for `forgetAfterMs`.
   */
  forget(nowMs: number): void {
    const { forgetAfterMs } = this.#options
    for (const [member, { state, arrivals }] of this.#known) {
      if (this.#named.has(member)) continue
      const lastMs = Math.max(arrivals.lastMs, this.#namedMs.get(member) ?? -Infinity)
      if (nowMs - lastMs < forgetAfterMs) continue
      this.#known.delete(member)
      this.#namedMs.delete(member)
      this.#forgotten.set(member, { generation: state.generation, version: state.version })
    }
  }

  views(nowMs: number): MemberView[] {
    return Array.from(this.#known.values(), ({ state, arrivals }) => {
      const phi = arrivals.phi(nowMs)
      return {
        ...state,
        self: false,
        phi,
        suspected: phi >= this.#options.phiThreshold,
        silentMs: nowMs - arrivals.lastMs,
      }
    })
  }

  #arrivals(nowMs: number): PhiAccrual {
    const { intervalMs } = this.#options
    return new PhiAccrual(nowMs, {
      expectedMs: intervalMs,
      deviationMsMin: intervalMs / 2,
      intervalMsMax: intervalMs * 10,
    })
  }
}
