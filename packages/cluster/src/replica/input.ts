/**
 * Everything that can happen to a replica, the state machine of replication. Its driver does the I/O, and reports the
 * end of slow work with the `ticket` of the effect that asked for it. An `lsn` is the number of an entry in the
 * journal. The *record* names the leader and the in-sync members. The rules are in docs/internals/replication.md.
 */
import type { ChangeOutcome, VersionedRecord } from '../coordinator/coordinator.js'
import type { MemberStore } from '../record.js'
import type { PeerMessage, Sender } from './messages.js'

export type Input =
  /**
   * Time has passed, by a monotonic clock in milliseconds. The driver sends this about every
   * `tickMs`.
   */
  | { readonly type: 'tick'; readonly nowMs: number }
  | { readonly type: 'message'; readonly message: PeerMessage }
  /** A message from this peer takes long to arrive, and more of it has arrived. */
  | { readonly type: 'peer-sends'; readonly peer: Sender }
  /**
   * A message to this peer takes long to arrive, and the peer reports that more of it has arrived.
   */
  | { readonly type: 'peer-receives'; readonly peer: Sender }
  /** The journal write with this ticket and all earlier ones are fsynced. */
  | { readonly type: 'journal-written'; readonly ticket: number }
  /** The facts of the `persist-facts` with this ticket are fsynced. */
  | { readonly type: 'facts-persisted'; readonly ticket: number }
  /** A write or an fsync failed: what this process knows about the disk is no longer reliable. */
  | { readonly type: 'storage-failed'; readonly reason: string }
  /**
   * The store has applied entries up to `lsn`; after a power loss it would be at `flushedLsn` or
   * later.
   */
  | { readonly type: 'applied'; readonly lsn: number; readonly flushedLsn: number }
  /**
   * This member needs the space of the entries up to `lsn`, or must erase them. It does not keep them for
   * members that may come back.
   */
  | { readonly type: 'release-journal'; readonly lsn: number }
  /** The leader keeps the entries after this one as for a follower that catches up. Undefined ends that. */
  | { readonly type: 'keep-journal'; readonly afterLsn: number | undefined }
  /** The driver has sent the entries from `fromLsn` to `toLsn` to a follower. */
  | {
      readonly type: 'shipped'
      readonly storeId: string
      readonly fromLsn: number
      readonly toLsn: number
      readonly bytes: number
    }
  /** A snapshot of the leader's store is complete and verified, but not installed yet. */
  | { readonly type: 'snapshot-fetched'; readonly lsn: number; readonly epoch: number }
  | { readonly type: 'snapshot-failed' }
  /** The snapshot is installed: the store and the journal now continue after it. */
  | { readonly type: 'snapshot-installed'; readonly lsn: number; readonly epoch: number }
  | {
      readonly type: 'record-read'
      readonly ticket: number
      readonly result:
        | { readonly type: 'read'; readonly found: VersionedRecord | undefined }
        | { readonly type: 'failed'; readonly reason: string }
    }
  | { readonly type: 'record-changed'; readonly ticket: number; readonly outcome: ChangeOutcome }
  /** The coordinator's watch reports that the record may have changed. */
  | { readonly type: 'record-may-have-changed' }
  /** The names of the other members, from discovery and gossip. */
  | {
      readonly type: 'peers'
      readonly members: readonly string[]
      /** Whether every one of them was heard from and has never belonged to a cluster (rule 12). */
      readonly allVirgin: boolean
    }
  /**
   * All stores whose disks have so little room that they would refuse writes if they led, and damaged ones.
   * This may include this member's own store. Each input replaces the previous list.
   */
  | { readonly type: 'short-of-room'; readonly storeIds: readonly string[] }
  /** Whether each known process, by its incarnation, can read the format of the log. */
  | { readonly type: 'readers'; readonly canRead: ReadonlyMap<string, boolean> }
  /** An in-sync member reports over gossip that it hears the leader of this epoch. */
  | { readonly type: 'leader-heard'; readonly epoch: number }
  | {
      readonly type: 'propose'
      readonly proposal: number
      readonly payload: unknown
      readonly bytes: number
    }
  /** A linearizable read asks whether everything that is committed is applied here. */
  | { readonly type: 'confirm'; readonly confirmation: number }
  /**
   * Give the lead to the member `to`, or by default to the most advanced one, and become a
   * follower.
   */
  | { readonly type: 'hand-over'; readonly to?: string | undefined }
  /** Give up the lead or leave the in-sync set, then emit `stopped`. */
  | { readonly type: 'stop' }
  /**
   * An operator removes the stores of a member until it is admitted again: those in the in-sync
   * set, those that the leader hears from, and `storeId`, if the driver knows one from elsewhere.
   */
  | { readonly type: 'remove-member'; readonly member: string; readonly storeId?: string }
  /** An operator admits the stores again that were removed under this member's name. */
  | { readonly type: 'admit-member'; readonly member: string }
  /** An operator sets the fewest stores in sync, which may not exceed the number in sync now. */
  | { readonly type: 'set-min-in-sync'; readonly minInSync: number }
  /** Another member knows of this epoch, and therefore refused a grant. */
  | { readonly type: 'epoch-known'; readonly epoch: number }
  /**
   * A member asks for this member's grant to begin an epoch, if the configuration names the leader.
   */
  | {
      readonly type: 'grant'
      readonly grant: number
      readonly epoch: number
      readonly candidate: MemberStore
    }
  /**
   * An operator makes this member lead although committed entries may be missing here. The member
   * tries until `deadlineMs`, by the clock of the ticks: after that nobody expects it any more, and
   * the situation may have changed.
   */
  | { readonly type: 'recover'; readonly deadlineMs: number }
