/** A member of a cluster: the interface for the server that runs it. */
import type { AbortSignalLike } from '@goethe/core'
import type { LeaderJournal } from '@goethe/core/internal/level'
import type { AppliedStore } from './applied-store.js'
import { leaderJournal } from './bucket/leader-journal.js'
import { areAllDisksLost } from './bucket/lost-disks.js'
import type { MembershipView } from './gossip/membership-view.js'
import type { ClusterMemberOptions } from './member/member-options.js'
import { MemberParts, nowMs } from './member/member-parts.js'
import type { CoordinatorStatus } from './member/record-access.js'
import type { ReplicaCounters } from './member/replica-driver.js'
import type { ReplicaStatus } from './replica/status.js'
import type { Replication } from './replicated-level.js'
import type { ForwardHandler, ListenCounters, PeerCounters } from './transport/peer-transport.js'

/** A member's knowledge about its cluster. */
export interface ClusterMemberStatus {
  readonly replica: ReplicaStatus
  readonly members: MembershipView
  /** Whether the coordinator answers. Undefined if the configuration names the leader. */
  readonly coordinator: CoordinatorStatus | undefined
  /**
   * The members with which this one has a lasting problem, such as a different secret, with the
   * reason as a sentence.
   */
  readonly refusals: ReadonlyMap<string, string>
  /** True if the cluster needs a member that was not started yet: discovery does not name it. */
  readonly needsMembersToStart: boolean
  /** The members that this one cannot reach, with the reason as a sentence. */
  readonly unreached: ReadonlyMap<string, string>
  /** The members whose version cannot read the log, with the reason as a sentence. */
  readonly outdated?: ReadonlyMap<string, string>
}

/** Counters of a member since it was opened. */
export interface ClusterCounters extends ReplicaCounters {
  /** The counters of the connections to each other member. */
  readonly peers: ReadonlyMap<string, Readonly<PeerCounters>>
  /** The counters of incoming connections. */
  readonly listen: Readonly<ListenCounters>
}

export class ClusterMember {
  // The parts run the member: its storage, its replica, the gossip, and the transport to the other members.
  readonly #parts: MemberParts

  private constructor(parts: MemberParts) {
    this.#parts = parts
  }

  /**
   * Opens a member and starts it. Rejects with GOETHE_CORRUPT, GOETHE_FORMAT, GOETHE_LOCKED, with
   * GOETHE_UNAVAILABLE if it cannot listen at its address, and with errors of the disk. It then
   * closes the coordinator and the discovery, as `close` does.
   */
  static async open(options: ClusterMemberOptions): Promise<ClusterMember> {
    let parts: MemberParts
    try {
      parts = await MemberParts.open(options)
    } catch (error) {
      await options.discovery.close()
      if ('read' in options.coordinator) await options.coordinator.close()
      throw error
    }
    try {
      await parts.listen()
      return new ClusterMember(parts)
    } catch (error) {
      await parts.close()
      throw error
    }
  }

  /**
   * The store that readers use. `onReplaced` reports when a snapshot has replaced it by another
   * one.
   */
  get store(): AppliedStore {
    return this.#parts.storage.stores.current
  }

  /** Replicates writes to all members. */
  get replication(): Replication {
    return this.#parts.replica
  }

  get status(): ClusterMemberStatus {
    const { status: replica, gossip, coordinator, refusals, unreached } = this.#parts
    const { needsMembersToStart } = this.#parts
    const members = gossip.view
    const { outdated } = gossip
    return { replica, members, coordinator, refusals, unreached, needsMembersToStart, outdated }
  }

  /** The counters since this member was opened. */
  get counters(): ClusterCounters {
    const { replica, transport } = this.#parts
    return {
      ...replica.counters,
      peers: transport.peerCounters(),
      listen: transport.listenCounters(),
    }
  }

  /** The `host:port` at which other members reach this one. */
  get peerAddress(): string {
    return this.#parts.peerAddress
  }

  /**
   * For linearizable reads: resolves when the in-sync set has confirmed the leader, and everything
   * that was acknowledged before is applied here. Rejects with GOETHE_NOT_LEADER or
   * GOETHE_UNAVAILABLE.
   */
  async confirm(): Promise<void> {
    await this.#parts.replica.confirm()
  }

  /**
   * Forwards a caller's request to another member, and resolves to its answer; see `PeerTransport`.
   */
  forward(to: string, request: Uint8Array, signal?: AbortSignalLike): Promise<Uint8Array> {
    return this.#parts.transport.forward(to, request, signal)
  }

  /** The maximum size of a request for `forward`, in bytes. */
  get forwardBytesMax(): number {
    return this.#parts.transport.forwardBytesMax
  }

  /**
   * Sets the handler for requests that other members forward. Without one, they get an error that
   * asks them to retry later.
   */
  onForward(handler: ForwardHandler): void {
    this.#parts.transport.onForward(handler)
  }

  /**
   * Calls `callback` when readers of this member see the entry, at once if they already do. Returns
   * a function that cancels this.
   */
  whenApplied(lsn: number, callback: () => void): () => void {
    return this.#parts.replica.whenApplied(lsn, callback)
  }

  /** @internal From now on, an erasure waits until the bucket has the entries that it would drop. */
  keepForBucket(): void {
    this.#parts.shippedLsn ??= 0
  }

  /** @internal The journal of this member, which leads this epoch, for its bucket. */
  journalOf(epoch: number): LeaderJournal {
    const parts = this.#parts
    const shipped = (lsn: number): void => void (parts.shippedLsn = lsn)
    const { replica, storage } = parts
    return leaderJournal({ epoch, replica, journal: storage.journal, store: this.store, shipped })
  }

  /** @internal True on one member of a cluster whose record names only stores that are gone. */
  get hasLostAllDisks(): boolean {
    const { replica, status, gossip } = this.#parts
    return replica.isRecordAbandoned && areAllDisksLost(status, gossip.view)
  }

  /** Hands the lead over to this in-sync member; by default to the one with the most entries. */
  handOver(to?: string): void {
    this.#parts.replica.input({ type: 'hand-over', to })
  }

  /**
   * Removes a member's store from the cluster. The store leaves the in-sync set as soon as the set
   * may shrink, and cannot join again, whoever leads, until it is admitted. The member can join
   * with an empty directory.
   */
  remove(member: string): void {
    const storeId = this.status.members.get(member)?.storeId
    this.#parts.replica.input({
      type: 'remove-member',
      member,
      ...(storeId !== undefined && { storeId }),
    })
  }

  /** Allows the removed stores of this member to join again. */
  admit(member: string): void {
    this.#parts.replica.input({ type: 'admit-member', member })
  }

  /** Sets the minimum number of in-sync stores. Ignored if fewer stores are in sync. */
  setMinInSync(minInSync: number): void {
    this.#parts.replica.input({ type: 'set-min-in-sync', minInSync })
  }

  /**
   * Makes this member lead although acknowledged entries may be missing here; only an operator may
   * decide this. It tries for `waitMs`. A request that the coordinator got by then may still
   * succeed later.
   */
  recover(waitMs: number): void {
    this.#parts.replica.input({ type: 'recover', deadlineMs: nowMs() + waitMs })
  }

  /**
   * Gives up the lead or the place in the in-sync set, waits up to `deadlineMs` for that, and
   * closes everything. Later calls return the same promise.
   */
  close(deadlineMs = 0): Promise<void> {
    return this.#parts.close(deadlineMs)
  }
}
