/**
 * Compares the wall clocks of the members. Each member sends its time by gossip, and this adds the
 * time since then. Delayed gossip makes a clock seem slower, never faster.
 */
import type { MemberView } from './membership-view.js'

/**
 * Returns the latest time, in UNIX milliseconds, that the clocks of more than half of the members
 * have reached. Returns undefined if all members are suspected.
 */
export function majorityClockMs(members: readonly MemberView[]): number | undefined {
  const clocks = members.flatMap((member) => clockMsOf(member) ?? [])
  clocks.sort((first, second) => second - first)
  return clocks[Math.floor(clocks.length / 2)]
}

/** Returns how far each member's clock is ahead of the majority; negative if it is behind. */
export function clocksAhead(
  members: readonly MemberView[],
): { readonly member: string; readonly aheadMs: number }[] {
  const majorityMs = majorityClockMs(members)
  return members.flatMap((view) => {
    const clockMs = clockMsOf(view)
    if (clockMs === undefined || majorityMs === undefined) return []
    return [{ member: view.member, aheadMs: clockMs - majorityMs }]
  })
}

/** Returns undefined for a suspected member. */
function clockMsOf({ suspected, report, silentMs }: MemberView): number | undefined {
  return suspected ? undefined : report.clockMs + silentMs
}
