import type { MemberWorld, SimulatedMember } from './simulated-member.js'

/** What is around a client or a consumer. */
export interface ClientWorld extends MemberWorld {
  /** The share of answers that get lost between members and clients. */
  clientLoss: number
  /** Whether clients begin no new writes. */
  readonly quiet: boolean
  /** The member that a client asks: mostly a leader, sometimes any member. */
  likelyLeader(): SimulatedMember
  nextAttempt(): number
  nextProducer(): number
}
