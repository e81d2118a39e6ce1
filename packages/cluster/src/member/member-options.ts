/** The options of a member, and how members authenticate each other. */
import type { Clock, Database, LogFeature } from '@goethe/core'
import type { Coordinator } from '../coordinator/coordinator.js'
import type { Discovery } from '../discovery/discovery.js'
import type { ReplicaLimits, ReplicaTimes } from '../replica/options.js'
import type { PeerTransportOptions } from '../transport/peer-settings.js'
import type { PeerTlsFiles } from '../transport/peer-tls.js'
import type { NamedLeader } from './named-leader.js'
import type { ReplicaListener } from './replica-listener.js'

export interface ClusterMemberOptions {
  /** The directory for everything that the member stores: its journal, its store and its facts. */
  readonly directory: string
  /** Creates the database for a path without opening it. */
  database(path: string): Database
  /** The name of this instance, the same after each start. */
  readonly member: string
  /** `host:port` for clients, as they can reach it. */
  readonly address: string
  /** The URL of the HTTP API for clients, such as `http://host:port`, if there is one. */
  readonly url?: string | undefined
  /**
   * Where this member listens to the others. It tells them this host, or the host of `address` if
   * this one stands for all addresses.
   */
  readonly peers: { readonly host: string; readonly port: number }
  /** How members authenticate each other, as in the options of the transport. */
  readonly security: MemberSecurity
  /**
   * The fewest in-sync stores with which writes are acknowledged, for a new cluster that this
   * member creates.
   */
  readonly minInSync: number
  /** The coordinator that keeps the record, or the leader that the configuration names. */
  readonly coordinator: Coordinator | NamedLeader
  readonly discovery: Discovery
  readonly listener: ReplicaListener
  /** Called with a problem that a person should look at. */
  onProblem(problem: string): void
  /** Returns how much of this instance's capacity is in use, from 0 to 1. */
  load?(): number
  /**
   * Returns a clause that says why this instance takes no writes, while its disk has too little
   * room for them. Another member then leads if it can. Default: there is always room.
   */
  shortOfRoom?(): string | undefined
  /**
   * Returns the features that the log has now. A leader keeps members out of the in-sync set that cannot read
   * them. Default: every member can.
   */
  features?(): readonly LogFeature[]
  readonly times?: Partial<ReplicaTimes>
  readonly limits?: Partial<ReplicaLimits>
  /**
   * The largest message between members, which must be the same for all. A write has to fit into
   * one message. Default 64 MiB.
   */
  readonly messageBytesMax?: number
  readonly clock?: Clock
}

/** How members authenticate each other, as in the transport, and how certificates are renewed. */
export interface MemberSecurity extends Pick<
  PeerTransportOptions,
  'secrets' | 'tls' | 'nameInCertificate'
> {
  /**
   * Calls `use` with files that replace `tls` for all later connections. `use` throws if the files
   * are not a certificate with its key. Returns a function that ends this, which `close` calls.
   */
  watchTls?(use: (tls: PeerTlsFiles) => void): () => void
}
