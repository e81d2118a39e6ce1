/**
 * Decides which process may use a member's name when several claim it.
 *
 * An incarnation is the id of one run of a member's process.
 *
 * A restarted member has a new incarnation, and replaces its former connections at once, because
 * their end may not have been noticed yet. But two running processes with the same name would
 * replace each other again and again, and neither could work. These rules decide between them:
 *
 * - A process whose store is in sync wins over one whose store is not. Nobody replaces it while it
 *   is connected.
 * - Otherwise, a replaced process that connects again shows that both are running. Then the one
 *   that connected first wins.
 *
 * The other process is refused with the reason until the winner has disconnected.
 */
import type { AcceptedConnection } from './accepted-connection.js'
import { PeerRefusal } from './peer-refusal.js'
import type { PeerIdentity } from './peer-transport.js'

/** Number of processes with the same name whose order is remembered. */
const processesMax = 64

interface Claim extends Pick<PeerIdentity, 'storeId' | 'incarnation'> {
  readonly address: string
  readonly connections: Set<AcceptedConnection>
}

export class NameClaims {
  readonly #isInSync: (storeId: string) => boolean
  /** The current holder of each member's name. */
  readonly #holders = new Map<string, Claim>()
  /** The incarnations of each member, in the order of their first connection. */
  readonly #seen = new Map<string, string[]>()

  constructor(isInSync: (storeId: string) => boolean) {
    this.#isInSync = isInSync
  }

  /** Returns why a process may not use its member's name now, or undefined if it may. */
  refusalOf(peer: PeerIdentity): PeerRefusal | undefined {
    const holder = this.#holders.get(peer.member)
    if (holder === undefined || !this.#hasPrecedence(holder, peer)) return undefined
    return refusal(peer.member, holder)
  }

  /**
   * Gives the member's name to this process, and closes the connections of the former holder. Call
   * it only if `refusalOf` returns undefined.
   */
  claim(connection: AcceptedConnection, { member, storeId, incarnation }: PeerIdentity): void {
    const former = this.#holders.get(member)
    if (former?.incarnation === incarnation) {
      former.connections.add(connection)
      return
    }
    const holder = {
      storeId,
      incarnation,
      address: connection.address,
      connections: new Set([connection]),
    }
    this.#holders.set(member, holder)
    const isBack = this.#isKnown(member, incarnation)
    if (!isBack) this.#remember(member, incarnation)
    for (const one of former?.connections ?? []) {
      if (isBack) one.refuse(refusal(member, holder))
      else one.end(new Error('the peer was restarted'))
    }
  }

  ended(connection: AcceptedConnection, { member }: PeerIdentity): void {
    const holder = this.#holders.get(member)
    if (holder?.connections.delete(connection) !== true) return
    if (holder.connections.size === 0) this.#holders.delete(member)
  }

  #hasPrecedence(holder: Claim, { member, storeId, incarnation }: PeerIdentity): boolean {
    if (holder.incarnation === incarnation) return false
    const isInSync = this.#isInSync(holder.storeId)
    if (isInSync !== this.#isInSync(storeId)) return isInSync
    if (!this.#isKnown(member, incarnation)) return false
    const order = this.#seen.get(member)!
    return order.indexOf(holder.incarnation) < order.indexOf(incarnation)
  }

  #isKnown(member: string, incarnation: string): boolean {
    return this.#seen.get(member)?.includes(incarnation) === true
  }

  #remember(member: string, incarnation: string): void {
    const order = this.#seen.get(member) ?? []
    this.#seen.set(member, [...order, incarnation].slice(-processesMax))
  }
}

function refusal(member: string, { address }: Claim): PeerRefusal {
  return new PeerRefusal(
    'name-taken',
    `Another server calls itself ${member}, and is connected from ${address}: give each server a ` +
      'name of its own, or stop one of the two',
  )
}
