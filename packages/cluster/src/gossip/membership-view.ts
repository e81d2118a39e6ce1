/** The knowledge of gossip about all members at one moment. Safety must never depend on it. */
import type { MemberState } from './member-state.js'

export interface MemberView extends MemberState {
  /** True for the member that has this view. */
  readonly self: boolean
  /**
   * How certain it is that the member is gone: the probability that it is still there is 1 in 10^φ.
   */
  readonly phi: number
  /** True if φ has reached the threshold. */
  readonly suspected: boolean
  /** Milliseconds since its last sign of life. */
  readonly silentMs: number
}

export class MembershipView {
  /** Sorted by name. */
  readonly members: readonly MemberView[]

  constructor(members: readonly MemberView[]) {
    this.members = members.toSorted((first, second) => (first.member < second.member ? -1 : 1))
  }

  get(member: string): MemberView | undefined {
    return this.members.find((candidate) => candidate.member === member)
  }

  /**
   * Returns the other members that report that they hear from the leader of this epoch (rule 3 of
   * the takeover).
   */
  hearers(epoch: number): readonly MemberView[] {
    return this.members.filter(
      ({ self, suspected, report }) =>
        !self && !suspected && report.hearsLeader && report.epoch === epoch,
    )
  }

  /**
   * Returns another member that reports to lead, in this epoch or a later one. If there are
   * several, it has the highest epoch.
   */
  leaderSince(epoch: number): MemberView | undefined {
    return this.members
      .filter(({ self, suspected, report }) => !self && !suspected && report.role === 'leader')
      .filter(({ report }) => report.epoch >= epoch)
      .toSorted((first, second) => second.report.epoch - first.report.epoch)[0]
  }

  /**
   * Returns true if all of these members are known, and none of them has ever belonged to a
   * cluster. A member that has set damaged files aside only looks new.
   */
  allVirgin(members: readonly string[]): boolean {
    if (this.members.some(({ report }) => report.isDamaged === true)) return false
    return members.every((member) => {
      const view = this.get(member)
      return view !== undefined && !view.suspected && view.report.clusterId === undefined
    })
  }

  /** Returns a sentence for people about each member with a problem. */
  concerns(): string[] {
    return this.members.flatMap(({ member, suspected, silentMs, report: { health, reason } }) => {
      if (suspected)
        return [`${member} was not heard from for ${Math.round(silentMs / 100) / 10} s`]
      if (health === 'serving') return []
      return [`${member} is ${health}${reason === undefined ? '' : `: ${reason}`}`]
    })
  }
}
