/** Describes stores that came back without entries that they must have. */
import type { FollowerProgress } from './follower-progress.js'

/**
 * Returns a sentence about the losses of the followers that `concerns` selects, or undefined if
 * there are none. Leaves out stores whose member has another disk by now.
 */
export function lossesOf(
  followers: readonly FollowerProgress[],
  concerns: (follower: FollowerProgress) => boolean,
): string | undefined {
  const losses = followers.filter(concerns).flatMap((follower) => {
    const { sender, lost } = follower
    if (lost === undefined || isReplaced(follower, followers)) return []
    const [from, to] = [lost.fromLsn, lost.toLsn].map((lsn) => lsn.toLocaleString('en-US'))
    const entries = from === to ? `entry ${from}` : `entries ${from} to ${to}`
    return [
      `${sender.member} came back without ${entries}, which it must have: its disk lost something, or an ` +
        'older copy of it was put back; the leader sends what is missing, but check that disk',
    ]
  })
  return losses.length === 0 ? undefined : losses.join('; ')
}

function isReplaced(
  { sender, lastHeardMs }: FollowerProgress,
  followers: readonly FollowerProgress[],
): boolean {
  const { member, storeId } = sender
  return followers.some(
    (other) =>
      other.sender.member === member &&
      other.sender.storeId !== storeId &&
      other.lastHeardMs >= lastHeardMs,
  )
}
