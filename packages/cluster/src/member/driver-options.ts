import type { Clock } from '@goethe/core'
import type { AppliedStore } from '../applied-store.js'
import type { Coordinator } from '../coordinator/coordinator.js'
import type { Journal } from '../journal/journal.js'
import type { ReplicaLimits, ReplicaTimes } from '../replica/options.js'
import type { NamedLeader } from './named-leader.js'
import type { PeerLink } from './peer-link.js'
import type { ReplicaListener } from './replica-listener.js'
import type { SnapshotSource } from '../snapshot-source.js'
import type { StoreDirectory } from './store-directory.js'

/** What a driver needs to run a replica. */
export interface ReplicaDriverOptions {
  readonly member: string
  /** A UUID of this process. */
  readonly incarnation: string
  /** `host:port` for clients. */
  readonly address: string
  /** The fewest in-sync stores, for a record that this member creates. */
  readonly minInSync: number
  /** Set if the configuration names the leader and there is no coordinator. */
  readonly named?: NamedLeader | undefined
  readonly times: ReplicaTimes
  readonly limits: ReplicaLimits
  /** The largest write that fits into a message to other members. Default: no limit. */
  readonly writeBytesMax?: number | undefined
  readonly journal: Journal
  readonly stores: StoreDirectory
  readonly snapshots: SnapshotSource
  /** Rejects if a snapshot must not replace the store. */
  checkSnapshot?(snapshot: AppliedStore, signal: AbortSignal): Promise<void>
  /** While this returns true, trimmed entries stay on the disk. */
  needsEntries?(): boolean
  /** The last entry that the bucket of the cluster has. Undefined without a bucket. */
  shippedLsn?(): number | undefined
  readonly coordinator: Coordinator
  readonly peers: PeerLink
  readonly listener: ReplicaListener
  /**
   * How often applied entries are flushed to disk, so that journals can be trimmed. Default 10,000.
   */
  readonly flushMs?: number | undefined
  readonly clock: Clock
  /** Monotonic milliseconds. */
  nowMs(): number
  random(): number
  /** A UUID. */
  newId(): string
}
