import type { MemberView } from '../gossip/membership-view.js'
import { clockDifferenceMsMin } from '../log/majority-clock.js'
import { clocksAhead } from '../gossip/member-clocks.js'

/** Returns sentences about members whose clocks differ from those of most members. */
export function clockRemarks(members: readonly MemberView[]): string[] {
  return clocksAhead(members).flatMap(({ member, aheadMs }) => {
    if (Math.abs(aheadMs) < clockDifferenceMsMin) return []
    const difference = `${Math.round(Math.abs(aheadMs) / 1000)} s ${aheadMs > 0 ? 'ahead' : 'behind'}`
    return [`The clock of ${member} is ${difference}, compared with most members: correct it.`]
  })
}
