import type { GoetheError } from '@goethe/core'
import type { ServedCluster } from '../served-cluster.js'
import type { ServedDatabase } from '../served-database.js'
import type { ServedLog } from './served-log.js'

/** The state of the log: what it can do at the moment, and the reason if something is wrong. */
export type StoreState =
  | ({ type: 'open' } & Partial<StoreTrouble>)
  /** Reads work; another member of the cluster takes the writes. */
  | ({ type: 'following'; leader: string | undefined } & Partial<StoreTrouble>)
  /** Reads work, and only writes that free disk space do. */
  | ({ type: 'read-only' } & StoreTrouble)
  /**
   * A member of a cluster with old data: clients should ask other members. With `waitsForStart` no
   * other member is more recent, because the cluster waits for members that were not started yet.
   */
  | ({ type: 'catching-up'; waitsForStart?: boolean } & StoreTrouble)
  /** Writes fail until the log was opened again; reads may fail too. */
  | ({ type: 'failed' } & StoreTrouble)
  | { type: 'closed' }

/** Whether this server is as good for reads as any other. */
export function servesReads({ type }: StoreState): boolean {
  return type === 'open' || type === 'read-only' || type === 'following'
}

/** The problem of a store. */
export interface StoreTrouble {
  /** A sentence that every caller may see; it names no files or topics. */
  reason: string
  /**
   * The message of the system or the log, which may name files and topics. Only for the server's
   * log and administrators.
   */
  cause?: string
}

/** Provides a server's log: from a directory, a cluster or a database. */
export interface LogStore {
  /** The current log. */
  readonly log: ServedLog
  /**
   * The same log, but it forwards to the leader what this member cannot write, if forwarding is on.
   */
  readonly forwardingLog?: ServedLog | undefined
  readonly state: StoreState
  /**
   * Why the log takes no writes at the moment. On a member that does not lead, it names the leader.
   */
  readonly refusal: GoetheError | undefined
  /** The cluster, if the log belongs to one. */
  readonly cluster?: ServedCluster | undefined
  /** The database, if the log is in one. */
  readonly database?: ServedDatabase | undefined
  /** False while the log is being opened again, and once it is closed. */
  readonly isReadable: boolean
  /** For a log with a bucket: true while requests to it fail. */
  readonly isBucketFailing?: boolean
  /** The harmful settings that the bucket had when the server started. */
  readonly bucketWarnings?: readonly string[] | undefined
  /** Resolves if another writer takes the bucket, so that this server will never write again. */
  readonly fenced?: Promise<GoetheError> | undefined
  /** Hands leadership over to another member, if this one leads, while it still answers clients. */
  handOver?(deadlineMs: number): Promise<void>
  /** Finishes the accepted work within this time, and closes the log. Idempotent. */
  close(deadlineMs: number): Promise<void>
}
