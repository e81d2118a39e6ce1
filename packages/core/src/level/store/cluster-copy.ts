/**
 * What a member of a cluster and the code that copies its log to a bucket know of each other.
 *
 * The journal is the cluster's replicated list of writes, and an LSN is the number of one entry. An epoch is the term
 * of one leader, and its turn is its work on the bucket during that term.
 */
import type { AbortSignalLike } from '../../contract/api/abort-signal.js'
import type { LogBucket } from '../../contract/api/bucket-api.js'
import type { GoetheError } from '../../contract/errors.js'

/** While a member's store has this key, it has only a part of a log, and nobody may open it. */
export const restoreMarkKey = '!bucket!restore'

/** An entry of the journal. */
export interface JournalPlace {
  readonly lsn: number
  readonly epoch: number
}

export type JournalOperation =
  | {
      readonly type: 'put'
      readonly key: Uint8Array
      readonly value: Uint8Array
      readonly replaces?: boolean | undefined
    }
  | { readonly type: 'del'; readonly key: Uint8Array }

/** The journal and the store of a leader, for one epoch. It offers only committed entries. Keys have no prefix. */
export interface LeaderJournal {
  readonly clusterId: string
  readonly epoch: number
  /** The epoch that the last `goethe cluster recover` has begun, or 0. */
  readonly recoveryEpoch: number
  /** Resolves with true if the in-sync members confirm that this member still leads. */
  leads(): Promise<boolean>
  applied(): JournalPlace
  /** The last entry that the journal no longer has. */
  base(): JournalPlace
  /** The epoch of an entry from `base` to `applied`. */
  epochAt(lsn: number): number
  /**
   * Calls `take` with applied entries after `afterLsn`, until they have about `bytesMax`. Resolves with the last
   * one, or with undefined if the journal no longer has them.
   */
  read(
    afterLsn: number,
    throughLsn: number,
    bytesMax: number,
    take: (operations: readonly JournalOperation[]) => void,
  ): Promise<JournalPlace | undefined>
  snapshot(): Promise<{
    readonly place: JournalPlace
    entries(): AsyncIterable<readonly (readonly [key: Uint8Array, value: Uint8Array])[]>
    close(): Promise<void>
  }>
  get(key: Uint8Array): Promise<Uint8Array | undefined>
  isEmpty(): Promise<boolean>
  /** Writes to all members. */
  write(operations: readonly JournalOperation[]): Promise<void>
  /** Tells all members that they need not keep the entries up to here for the bucket. */
  shipped(lsn: number): void
  /** Keeps the entries after this one as for a follower that catches up. Undefined ends that. */
  keepAfter(lsn: number | undefined): void
  /** About how many bytes the entries after this one have. */
  bytesAfter(lsn: number): number
  /** About how many bytes the store has. */
  bytes(): Promise<number>
}

export interface BucketTurnListener {
  /** The store has a whole log, or the cluster may create one. Called once. */
  onReady(): void
  /** Called while a restore downloads, with bytes as the bucket stores them. */
  onRestore(progress: { readonly bytes: number; readonly totalBytes: number }): void
  onError(error: GoetheError): void
}

/** The work of one leader on the bucket. `flush` and `purge` need the members to confirm that it still leads. */
export interface BucketTurn extends LogBucket {
  /** Ships the writes that this member has, without that confirmation. Does nothing while the bucket fails. */
  shipOwn(): Promise<void>
  /** Sends no further request. Resolves when the turn no longer uses the journal. */
  end(): Promise<void>
}

/** The bucket of a cluster. */
export interface ClusterBucket {
  /** Restores an empty store, and then ships the journal. It tries again after every failure. */
  lead(journal: LeaderJournal, listener: BucketTurnListener): BucketTurn
  /** Resolves with true if the bucket has a complete copy of a log. */
  hasLog(signal: AbortSignalLike): Promise<boolean>
}
