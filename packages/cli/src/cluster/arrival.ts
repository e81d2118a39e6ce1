import type { ClusterStatus } from '@goethe/client'
import { formatCount, formatDuration } from '@goethe/core/internal/text'

/** The progress of a member on its way into the in-sync set. */
export interface Arrival {
  readonly inSync: boolean
  /** Says that the member is in sync, or what it is waiting for. */
  readonly sentence: string
}

/** Tells from the cluster status whether a member is in sync, and if not, what is missing. */
export function arrivalOf(
  { leader, members, inSync, minInSync }: ClusterStatus,
  name: string,
): Arrival {
  const waiting = (sentence: string): Arrival => ({ inSync: false, sentence })
  const found = members.find(({ member }) => member === name)
  if (found === undefined || found.health === 'unknown') {
    return waiting(
      `No message from ${name} yet: check that it is running and knows the other members.`,
    )
  }
  const { health, reason, suspected, silentMs, behind } = found
  const why = reason === undefined ? '' : `: ${reason}`
  if (suspected) {
    return waiting(
      `No message from ${name} for ${formatDuration(silentMs)}: check that it is running.`,
    )
  }
  if (found.inSync && health === 'catching-up') {
    return waiting(`${name} is in sync but has not caught up yet${why}.`)
  }
  if (found.inSync) {
    const needed = minInSync === undefined ? '' : `, ${minInSync} needed`
    return {
      inSync: true,
      sentence: `${name} is in sync: ${inSync.length} of ${members.length}${needed}.`,
    }
  }
  if (leader === undefined) return waiting(`${name} waits because the cluster has no leader.`)
  if (health !== 'catching-up') return waiting(`${name} is ${health}${why}.`)
  return waiting(`${name} is catching up, ${formatCount(behind)} entries behind${why}.`)
}
