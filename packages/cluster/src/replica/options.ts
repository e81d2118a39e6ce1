/** The options of a replica, and the state that it starts from. */
import type { DurableFacts } from './durable-facts.js'
import type { JournalContents } from './journal-index.js'
import type { Rules } from './rules.js'

export interface ReplicaTimes {
  /** How often the leader sends heartbeats. Default 200. */
  readonly heartbeatMs: number
  /**
   * How long the leader may be silent before others try to take over. Each member adds a random
   * part of up to half of this. Default 2,000.
   */
  readonly electionTimeoutMs: number
  /**
   * How long a follower may acknowledge nothing before the leader removes it from the in-sync set.
   * Default 2,000.
   */
  readonly replicaTimeoutMs: number
  /** How long the record may stay unchanged before others try to take over. Default 10,000. */
  readonly leaseMs: number
  /** How often the leader renews the record and others read it. Default 3,000. */
  readonly renewMs: number
  /** Average pause before the next request after the coordinator did not answer. Default 500. */
  readonly retryMs: number
  /**
   * A member counts as catching up when a committed entry takes longer than this to be applied
   * here. It counts as caught up again when that takes at most a tenth of this. Default 10,000.
   */
  readonly behindMsMax: number
  /**
   * The most milliseconds that one tick counts. After a pause of the process, messages are thus
   * handled before timeouts expire. Default 500.
   */
  readonly tickMsMax: number
  /**
   * The leader keeps an entry for members that may come back for at least this long, and at most twice as
   * long, so that erased events leave the journals too. Default 12 hours.
   */
  readonly keptMs?: number
}

export interface ReplicaLimits {
  /** Most payload bytes sent to one follower that are not on its disk yet. Default 16 MiB. */
  readonly inFlightBytesMax: number
  /** Most payload bytes in one message. Default 1 MiB. */
  readonly messageBytesMax: number
  /**
   * Payload bytes, proposed but not applied, at which the driver holds back proposals. Default 64
   * MiB.
   */
  readonly proposedBytesMax: number
  /**
   * Entries that the journal keeps beyond what is needed, for members that may come back. Default
   * 100,000.
   */
  readonly entriesKept: number
  /** Most entries that the journal keeps for followers that are catching up. Default 2,000,000. */
  readonly entriesKeptMax: number
  /** Most payload bytes that the journal keeps for members that may come back. Default 1 GiB. */
  readonly bytesKept: number
  /**
   * Most payload bytes that the journal keeps for followers that are catching up. Default 4 GiB.
   */
  readonly bytesKeptMax: number
}

export const defaultTimes: ReplicaTimes = {
  heartbeatMs: 200,
  electionTimeoutMs: 2_000,
  replicaTimeoutMs: 2_000,
  leaseMs: 10_000,
  renewMs: 3_000,
  retryMs: 500,
  behindMsMax: 10_000,
  tickMsMax: 500,
}

export const keptMsDefault = 12 * 3_600_000

export const defaultLimits: ReplicaLimits = {
  inFlightBytesMax: 16 * 2 ** 20,
  messageBytesMax: 2 ** 20,
  proposedBytesMax: 64 * 2 ** 20,
  entriesKept: 100_000,
  entriesKeptMax: 2_000_000,
  bytesKept: 2 ** 30,
  bytesKeptMax: 4 * 2 ** 30,
}

export interface ReplicaOptions {
  readonly member: string
  readonly storeId: string
  /** New at each start of the process. */
  readonly incarnation: string
  /** `host:port` for clients. */
  readonly address: string
  /** The fewest in-sync stores, for a record that this member creates. */
  readonly minInSync: number
  /** The id of the cluster, for a record that this member creates. */
  readonly newClusterId: string
  /**
   * The member that the configuration names as the leader: no other member tries to lead, and it
   * does not give up the lead. Default: any in-sync member that hears no leader tries.
   */
  readonly namedLeader?: string | undefined
  readonly times: ReplicaTimes
  readonly limits: ReplicaLimits
  /** From 0 up to 1. */
  readonly random: () => number
  /** The safety rules. Tests replace single rules to check that other tests notice. */
  readonly rules: Rules
}

/** The state that was found on disk. */
export interface RestoredState {
  readonly facts: DurableFacts
  readonly journal: JournalContents
  /** The last journal entry that the store has applied. */
  readonly appliedLsn: number
}

/**
 * The step in which the journal remembers the sizes of its entries: about a thousand steps at most
 * for everything that it keeps.
 */
export function sizeStepBytes({ bytesKept, bytesKeptMax }: ReplicaLimits): number {
  return Math.max(bytesKept, bytesKeptMax / 16) / 64
}
