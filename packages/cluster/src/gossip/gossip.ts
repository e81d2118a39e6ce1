/**
 * The membership protocol, as a state machine: it turns inputs into effects, and gets time and
 * random numbers as arguments. Every `intervalMs`, a member raises the version of its own state,
 * and compares all states that it knows with a few other members (see gossip-message.ts). A newer
 * state of a member is a sign of life, whoever sent it. phi-accrual.ts calculates how suspicious a
 * member's silence is.
 *
 * A restarted member has a higher generation. If its clock went back, other members send it its old
 * state, and it raises its generation above that.
 */
import { unreachable } from '@goethe/core/internal/basics'
import type { DigestEntry, GossipBody, GossipMessage } from './gossip-message.js'
import { KnownMembers } from './known-members.js'
import {
  type MemberIdentity,
  type MemberReport,
  type MemberState,
  type StateVersion,
  isNewer,
} from './member-state.js'
import { MembershipView } from './membership-view.js'

export interface GossipOptions {
  readonly identity: MemberIdentity
  readonly report: MemberReport
  /** Should be higher than at all earlier starts: the wall clock, in milliseconds. */
  readonly generation: number
  /** The time of a monotonic clock. */
  readonly nowMs: number
  /** Returns a random number from 0 up to, but not including, 1. */
  random(): number
  /** Interval of the exchanges, in milliseconds. Default 1,000. */
  readonly intervalMs?: number
  /** Number of other members for each exchange. Default 2. */
  readonly fanout?: number
  /** A member is suspected from this φ on. Default 8. */
  readonly phiThreshold?: number
  /**
   * How long a member that discovery does not name is remembered after its last sign of life, in
   * milliseconds. Default 60,000.
   */
  readonly forgetAfterMs?: number
}

export type GossipInput =
  | { readonly type: 'tick'; readonly nowMs: number }
  | { readonly type: 'message'; readonly nowMs: number; readonly message: GossipMessage }
  /** Begins an exchange with this member now, without waiting for the next round. */
  | { readonly type: 'ask'; readonly member: string }
  /** The state of this member has changed. */
  | { readonly type: 'local'; readonly report: MemberReport }
  /** The members that discovery names. This member is ignored if it is among them. */
  | { readonly type: 'peers'; readonly nowMs: number; readonly members: readonly string[] }

export type GossipEffect =
  | { readonly type: 'send'; readonly to: string; readonly message: GossipMessage }
  /** A problem that a person must look at. The state that caused it was ignored. */
  | { readonly type: 'alarm'; readonly member: string; readonly message: string }

const gossipIntervalMsDefault = 1000
const fanoutDefault = 2

export class Gossip {
  readonly #options: GossipOptions
  readonly #intervalMs: number
  readonly #others: KnownMembers
  #own: MemberState
  #peers: readonly string[] = []
  #nextMs: number
  #effects: GossipEffect[] = []
  /**
   * The last reported process with the name of this member, so that it is not reported with each
   * exchange.
   */
  #namesake: string | undefined

  constructor(options: GossipOptions) {
    const { identity, report, generation, nowMs, intervalMs = gossipIntervalMsDefault } = options
    this.#options = options
    this.#intervalMs = intervalMs
    this.#nextMs = nowMs
    this.#own = { ...identity, generation, version: 1, report }
    this.#others = new KnownMembers({
      intervalMs,
      phiThreshold: options.phiThreshold ?? 8,
      forgetAfterMs: options.forgetAfterMs ?? 60_000,
    })
  }

  /** Handles an input, and returns the effects to carry out. */
  step(input: GossipInput): GossipEffect[] {
    this.#effects = []
    switch (input.type) {
      case 'tick':
        this.#tick(input.nowMs)
        break
      case 'message':
        this.#receive(input.message, input.nowMs)
        break
      case 'ask':
        this.#send(input.member, { type: 'digest', digest: this.#digest() })
        break
      case 'local':
        this.#own = { ...this.#own, version: this.#own.version + 1, report: input.report }
        break
      case 'peers':
        this.#peers = input.members.filter((member) => member !== this.#own.member)
        this.#others.named(this.#peers, input.nowMs)
        break
      default:
        unreachable(input)
    }
    return this.#effects
  }

  /** Returns the current knowledge about all members. */
  view(nowMs: number): MembershipView {
    const self = { ...this.#own, self: true, phi: 0, suspected: false, silentMs: 0 }
    return new MembershipView([self, ...this.#others.views(nowMs)])
  }

  #tick(nowMs: number): void {
    if (nowMs < this.#nextMs) return
    // Do not make up for rounds that this process missed in a pause.
    this.#nextMs = Math.max(this.#nextMs + this.#intervalMs, nowMs)
    this.#own = { ...this.#own, version: this.#own.version + 1 }
    this.#others.forget(nowMs)
    for (const to of this.#partners()) {
      this.#send(to, { type: 'digest', digest: this.#digest() })
      // A silent member may not know the address of this one, and could not answer.
      const isHeard = this.#others.isHeard(to, nowMs)
      if (!isHeard) this.#send(to, { type: 'states', states: [this.#own] })
    }
  }

  /** Chooses random members among those that discovery or gossip names. */
  #partners(): string[] {
    const candidates = [...new Set([...this.#peers, ...this.#others.names()])]
    const { fanout = fanoutDefault, random } = this.#options
    const chosen: string[] = []
    while (chosen.length < fanout && candidates.length > 0) {
      const [one] = candidates.splice(Math.floor(random() * candidates.length), 1)
      chosen.push(one!)
    }
    return chosen
  }

  #digest(): DigestEntry[] {
    return [this.#own, ...this.#others.states()].map(({ member, generation, version }) => ({
      member,
      generation,
      version,
    }))
  }

  #receive({ from, clusterId, body }: GossipMessage, nowMs: number): void {
    const own = this.#own.report.clusterId
    if (!agree(own, clusterId)) {
      this.#alarm(from, `${from} belongs to the cluster ${clusterId}, and this member to ${own}`)
      return
    }
    switch (body.type) {
      case 'digest':
        this.#answer(from, body.digest)
        break
      case 'answer': {
        this.#merge(from, body.states, nowMs)
        const states = body.wanted.flatMap((member) => this.#stateOf(member) ?? [])
        if (states.length > 0) this.#send(from, { type: 'states', states })
        break
      }
      case 'states':
        this.#merge(from, body.states, nowMs)
        break
      default:
        unreachable(body)
    }
  }

  #answer(to: string, digest: readonly DigestEntry[]): void {
    const theirs = new Map(digest.map((entry) => [entry.member, entry]))
    const states = [this.#own, ...this.#others.states()].filter((state) =>
      isNewer(state, theirs.get(state.member)),
    )
    const wanted = digest
      .filter((entry) => isNewer(entry, this.#versionOf(entry.member)))
      .map(({ member }) => member)
    if (states.length > 0 || wanted.length > 0) this.#send(to, { type: 'answer', states, wanted })
  }

  #merge(from: string, states: readonly MemberState[], nowMs: number): void {
    for (const state of states) {
      const { clusterId } = state.report
      if (!agree(this.#own.report.clusterId, clusterId)) {
        this.#alarm(from, `${from} says that ${state.member} belongs to the cluster ${clusterId}`)
      } else if (state.member === this.#own.member) this.#handleOwnName(from, state)
      else this.#others.add(state, nowMs)
    }
  }

  /**
   * Handles a state with the name of this member that it did not send: from an earlier process, or
   * from another process with the same name.
   */
  #handleOwnName(from: string, state: MemberState): void {
    if (state.incarnation === this.#own.incarnation || !isNewer(state, this.#own)) return
    if (state.incarnation !== this.#namesake) {
      this.#namesake = state.incarnation
      this.#alarm(
        from,
        `${from} heard of another process that is also called ${state.member}, and that is ` +
          `reached at ${state.address}`,
      )
    }
    this.#own = { ...this.#own, generation: state.generation + 1 }
  }

  #versionOf(member: string): StateVersion | undefined {
    return member === this.#own.member ? this.#own : this.#others.versionOf(member)
  }

  #stateOf(member: string): MemberState | undefined {
    return member === this.#own.member ? this.#own : this.#others.get(member)
  }

  #send(to: string, body: GossipBody): void {
    const message = { from: this.#own.member, clusterId: this.#own.report.clusterId, body }
    this.#effects.push({ type: 'send', to, message })
  }

  #alarm(member: string, message: string): void {
    this.#effects.push({ type: 'alarm', member, message })
  }
}

/**
 * Returns true if the clusters are the same, or if one of the members has never belonged to a
 * cluster.
 */
function agree(own: string | undefined, other: string | undefined): boolean {
  return own === undefined || other === undefined || own === other
}
