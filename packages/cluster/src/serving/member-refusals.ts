/**
 * The errors for requests that this member does not execute. They name the leader, if it is known.
 */
import { GoetheError } from '@goethe/core'
import type { ClusterMemberStatus } from '../cluster-member.js'
import type { CoordinatorStatus } from '../member/record-access.js'
import type { MemberView } from '../gossip/membership-view.js'
import { isTakenOver, whoTakesOver } from './why-not-writable.js'

type Other = Pick<MemberView, 'address' | 'member' | 'self' | 'url'>

/** The parts of a member's status that decide the error. */
export interface LeaderSeen {
  readonly replica: Pick<
    ClusterMemberStatus['replica'],
    'epoch' | 'hearsLeader' | 'inSync' | 'leader' | 'namedLeader' | 'problem' | 'role'
  >
  readonly members: {
    get(member: string): (Other & Pick<MemberView, 'suspected'>) | undefined
    leaderSince(epoch: number): Other | undefined
  }
  readonly coordinator: Pick<CoordinatorStatus, 'answers' | 'name'> | undefined
}

interface MemberRefusalsOptions {
  /** Returns the status of the member, or undefined while there is none. */
  status(): LeaderSeen | undefined
  /** The retry delay in refusals of requests that may soon succeed. */
  readonly retryDelayMs: number
}

/** Multiplies the retry delay if the problem does not pass by itself. */
const lastingFactor = 10

export class MemberRefusals {
  readonly #options: MemberRefusalsOptions

  constructor(options: MemberRefusalsOptions) {
    this.#options = options
  }

  /**
   * Returns GOETHE_NOT_LEADER with the leader's addresses, or GOETHE_UNAVAILABLE while no leader is
   * known.
   */
  elsewhere(): GoetheError {
    const status = this.#options.status()
    const { replica, members } = status ?? {}
    const followed = replica?.leader === undefined ? undefined : members?.get(replica.leader)
    // A member that follows no leader may still know from gossip which member accepts writes.
    const leader = followed ?? members?.leaderSince(replica!.epoch)
    const isSilent = replica?.role === 'follower' && !replica.hearsLeader
    // If the configuration names the leader, no other member takes over.
    const isNamed = replica?.namedLeader !== undefined
    if (leader === undefined || leader.self || (isSilent && isNamed)) {
      if (replica === undefined) return this.unavailable('This member is starting')
      const { namedLeader } = replica
      if (namedLeader !== undefined) {
        return this.lasting(
          `The cluster rejects writes at the moment: cluster.leader names ${namedLeader}, which is not ` +
            'leading now, and there is no automatic failover',
        )
      }
      if (replica.problem !== undefined) {
        return this.lasting(
          'This server does not take part in its cluster at the moment (see /readyz for the reason): use ' +
            'another member',
        )
      }
      return this.#leaderless('The cluster has no leader at the moment', status!)
    }
    if (isSilent) {
      return this.#leaderless(`The last leader, ${leader.member}, does not respond`, status!)
    }
    const { member, address, url } = leader
    const where = url === undefined ? address : `${address}, over HTTP at ${url}`
    return new GoetheError(
      'GOETHE_NOT_LEADER',
      `${member} is the leader: send writes and linearizable reads to ${where}`,
      {
        details: { leader: address, ...(url !== undefined && { leaderUrl: url }) },
      },
    )
  }

  /**
   * Returns GOETHE_UNAVAILABLE for a problem that passes within moments, with a short retry delay.
   */
  unavailable(message: string, cause?: GoetheError): GoetheError {
    const { retryDelayMs } = this.#options
    return new GoetheError('GOETHE_UNAVAILABLE', message, { cause, details: { retryDelayMs } })
  }

  /**
   * Returns GOETHE_UNAVAILABLE for a problem that somebody has to solve first, with a longer retry
   * delay.
   */
  lasting(message: string): GoetheError {
    const retryDelayMs = this.#options.retryDelayMs * lastingFactor
    return new GoetheError('GOETHE_UNAVAILABLE', message, { details: { retryDelayMs } })
  }

  #leaderless(what: string, status: LeaderSeen): GoetheError {
    const message = `${what}; ${whoTakesOver(status)}`
    // The problem passes only if another member will soon lead without help.
    return isTakenOver(status) ? this.unavailable(message) : this.lasting(message)
  }
}
