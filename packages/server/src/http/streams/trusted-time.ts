import type { ServerContext } from '../../server-context.js'

/**
 * Returns a function for the time at which streams expire, in UNIX nanoseconds. In a cluster this is
 * the time of most members: a single clock that is ahead must not remove streams.
 */
export async function trustedTime({ clock, cluster }: ServerContext): Promise<() => bigint> {
  if (cluster === undefined) return () => clock.now()
  // Only members of a cluster load its code.
  const { MajorityClock } = await import('@goethe/cluster')
  const members = () => cluster.state?.members.members ?? []
  // The store of the member already warns of a wrong clock.
  const majority = new MajorityClock(clock, members, () => undefined)
  return () => majority.now()
}
