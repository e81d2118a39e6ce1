/**
 * Runs the gossip of a member: its state machine, the timer, and the messages.
 *
 * It combines what gossip and discovery know, and tells the transport and the replica which members
 * there are. It also tells the replica when other members hear the leader, whose disks have too
 * little room, and who can read the log.
 */
import { type Clock, type GoetheError, type LogFeature, isGoetheError } from '@goethe/core'
import type { Discovery } from '../discovery/discovery.js'
import { decodeGossip, encodeGossip } from '../gossip/gossip-codec.js'
import { Gossip, type GossipInput } from '../gossip/gossip.js'
import type { GossipMessage } from '../gossip/gossip-message.js'
import type { MemberIdentity, MemberReport } from '../gossip/member-state.js'
import type { MembershipView } from '../gossip/membership-view.js'
import type { PeerIdentity, PeerTransport } from '../transport/peer-transport.js'
import { checkSpeaker } from '../transport/speaker.js'
import { KnownPeers } from './known-peers.js'
import { outdatedMembers } from './member-format.js'
import type { ReplicaDriver } from './replica-driver.js'

interface GossipDriverOptions {
  readonly identity: MemberIdentity
  readonly discovery: Discovery
  /** Whether members that discovery does not name count as peers too. */
  readonly learnsPeers: boolean
  readonly transport: Pick<PeerTransport, 'peers' | 'send' | 'setClusterId'>
  readonly replica: Pick<ReplicaDriver, 'input' | 'status'>
  /** Returns what the others should know about this member now. */
  report(): MemberReport
  /** The features that the log has now. */
  features(): readonly LogFeature[]
  /** Called with a problem that a person should look at. */
  onProblem(problem: string): void
  /** Higher than at all earlier starts, if possible: the wall clock, in milliseconds. */
  readonly generation: number
  readonly clock: Clock
  /** Monotonic milliseconds. */
  nowMs(): number
  random(): number
}

/** How often the driver runs gossip, and passes on what has changed. */
const tickMs = 200

export class GossipDriver {
  readonly #options: GossipDriverOptions
  readonly #gossip: Gossip
  readonly #peers: KnownPeers
  readonly #stopDiscovery: () => void
  #peersTold = ''
  #shortTold = ''
  #readersTold = ''
  #outdated: ReadonlyMap<string, string> = new Map()
  /** By member, the process whose gossip has shown that its release is too old. */
  readonly #tooOld = new Map<string, { incarnation: string; refusal: GoetheError }>()
  /** For each other member, the version of the last report that said that it hears the leader. */
  readonly #heardVersions = new Map<string, string>()
  #stopTick: () => void = () => undefined

  /** Starts gossip at once. */
  constructor(options: GossipDriverOptions) {
    const { identity, generation, random, discovery, learnsPeers } = options
    this.#options = options
    this.#gossip = new Gossip({
      identity,
      report: options.report(),
      generation,
      nowMs: options.nowMs(),
      random,
    })
    this.#peers = new KnownPeers(identity.member, learnsPeers)
    this.#stopDiscovery = discovery.watch((peers) => {
      this.#peers.discovered(peers)
      this.#step({ type: 'peers', nowMs: options.nowMs(), members: this.#peers.found })
      this.#peers.heard(this.view.members)
      this.#tellPeers()
    })
    this.#tick()
  }

  /** What gossip knows about all members now. */
  get view(): MembershipView {
    return this.#gossip.view(this.#options.nowMs())
  }

  /** The members that cannot read the log, with the reason as a sentence. */
  get outdated(): ReadonlyMap<string, string> {
    return this.#outdated
  }

  /** The members that are refused because their release is too old, with the reason as a sentence. */
  get tooOld(): ReadonlyMap<string, string> {
    return new Map([...this.#tooOld].map(([member, { refusal }]) => [member, refusal.message]))
  }

  /** The other members that discovery names: they run, or will start soon. */
  get discovered(): readonly string[] {
    return this.#peers.found
  }

  /**
   * Throws GOETHE_CORRUPT if `bytes` are no gossip message, and GOETHE_UNAUTHENTICATED if the
   * message is not from `peer`. Throws GOETHE_FORMAT if the peer's release is too old.
   */
  receive(peer: PeerIdentity, bytes: Uint8Array): void {
    this.checkRelease(peer)
    const message = this.#decode(peer, bytes)
    checkSpeaker(peer, { member: message.from })
    this.#step({ type: 'message', nowMs: this.#options.nowMs(), message })
    this.#tellReaders()
  }

  /** Throws GOETHE_FORMAT if the gossip of this process has shown that its release is too old. */
  checkRelease({ member, incarnation }: PeerIdentity): void {
    const known = this.#tooOld.get(member)
    if (known === undefined) return
    if (known.incarnation === incarnation) throw known.refusal
    this.#tooOld.delete(member)
  }

  /** Tells the other members and the transport the current state of this member. */
  spread(): void {
    const report = this.#options.report()
    const { clusterId } = report
    if (clusterId !== undefined) this.#options.transport.setClusterId(clusterId)
    this.#step({ type: 'local', report })
  }

  /** Asks a process for its report at once, unless gossip has it. */
  meet({ member, incarnation }: PeerIdentity): void {
    if (this.view.get(member)?.incarnation !== incarnation) this.#step({ type: 'ask', member })
  }

  stop(): void {
    this.#stopTick()
    this.#stopDiscovery()
  }

  #decode({ member, incarnation }: PeerIdentity, bytes: Uint8Array): GossipMessage {
    try {
      return decodeGossip(bytes)
    } catch (error) {
      if (isGoetheError(error, 'GOETHE_FORMAT'))
        this.#tooOld.set(member, { incarnation, refusal: error })
      throw error
    }
  }

  #tick(): void {
    this.#stopTick = this.#options.clock.setTimer(() => {
      this.#tick()
      this.spread()
      this.#step({ type: 'tick', nowMs: this.#options.nowMs() })
      this.#peers.heard(this.view.members)
      this.#tellPeers()
      this.#tellLeader()
      this.#tellRoom()
      this.#tellReaders()
    }, tickMs)
  }

  /** Tells the transport and the replica which members there are, whenever that changes. */
  #tellPeers(): void {
    const { names, addresses } = this.#peers
    // True if all of them were heard from, and none has ever belonged to a cluster.
    const allVirgin = this.view.allVirgin(names)
    const told = JSON.stringify([[...addresses], allVirgin])
    if (told === this.#peersTold) return
    this.#peersTold = told
    this.#options.transport.peers(addresses)
    this.#options.replica.input({ type: 'peers', members: names, allVirgin })
  }

  /**
   * Tells the replica that other members hear the leader, so that it does not try to replace the
   * leader (rule 3 in docs/internals/replication.md). Each report counts once, when it arrives: an
   * outdated one would delay the next leader.
   */
  #tellLeader(): void {
    const { role, epoch, inSync } = this.#options.replica.status
    if (role === 'leader') return
    const news = this.view.hearers(epoch).filter(({ member, storeId, generation, version }) => {
      const word = `${generation}.${version}`
      if (this.#heardVersions.get(member) === word) return false
      this.#heardVersions.set(member, word)
      // Only the report of an in-sync member counts.
      return inSync.some((store) => store.storeId === storeId)
    })
    if (news.length > 0) this.#options.replica.input({ type: 'leader-heard', epoch })
  }

  /** Tells the replica whose disks have too little room for writes or are damaged, whenever that changes. */
  #tellRoom(): void {
    const short = this.view.members.filter(
      ({ report }) => report.shortOfRoom !== undefined || report.isDamaged === true,
    )
    const storeIds = short.map(({ storeId }) => storeId)
    const told = storeIds.join()
    if (told === this.#shortTold) return
    this.#shortTold = told
    this.#options.replica.input({ type: 'short-of-room', storeIds })
  }

  /** Tells the replica which processes can read the log, whenever that changes. */
  #tellReaders(): void {
    const features = this.#options.features()
    if (features.length === 0 && this.#readersTold === '') return
    const { members } = this.view
    this.#outdated = outdatedMembers(members, features)
    const canRead = members.map(
      ({ member, incarnation }) => [incarnation, !this.#outdated.has(member)] as const,
    )
    const told = canRead.join()
    if (told === this.#readersTold) return
    this.#readersTold = told
    this.#options.replica.input({ type: 'readers', canRead: new Map(canRead) })
  }

  #step(input: GossipInput): void {
    for (const effect of this.#gossip.step(input)) {
      if (effect.type === 'send') {
        this.#options.transport.send(effect.to, 'gossip', [encodeGossip(effect.message)])
      } else this.#options.onProblem(effect.message)
    }
  }
}
