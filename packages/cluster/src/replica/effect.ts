/**
 * Everything that a replica, the state machine of replication, asks its driver to do. The driver does the I/O, and
 * reports the end of slow work as an input with the same `ticket`. An `lsn` is the number of an entry in the journal.
 * The *record* names the leader and the in-sync members. The rules are in docs/internals/replication.md.
 */
import type { ClusterRecord } from '../record.js'
import type { DurableFacts } from './durable-facts.js'
import type { AppendHeader, JournalEntry, PeerMessage } from './messages.js'
import type { JournalPosition } from './position.js'

/** Why an append or a confirmation was refused. */
export type Refusal =
  /** Nothing was done: ask the leader, whose address is `leader` if it is known. */
  | { readonly code: 'NOT_LEADER'; readonly leader?: string | undefined }
  /** Nothing was done; `reason` says what is missing (rule 7). */
  | { readonly code: 'UNAVAILABLE'; readonly reason: string }
  /** The append may have succeeded, or may still succeed (rule 11). */
  | { readonly code: 'OUTCOME_UNKNOWN' }

export type Effect =
  | { readonly type: 'send'; readonly to: string; readonly message: PeerMessage }
  /**
   * Send journal entries from `fromLsn` on as an append with this header: at least one entry, and
   * up to about `bytesMax` of payload. Then report `shipped`.
   */
  | {
      readonly type: 'ship'
      readonly to: string
      readonly storeId: string
      readonly fromLsn: number
      readonly bytesMax: number
      readonly message: Omit<PeerMessage, 'body'>
      readonly header: AppendHeader
    }
  /** Write to the journal. The driver does all journal writes in the order of their effects. */
  | {
      readonly type: 'append-journal'
      readonly ticket: number
      readonly entries: readonly JournalEntry[]
    }
  | { readonly type: 'truncate-journal'; readonly ticket: number; readonly lsn: number }
  /** Nobody needs the entries up to `lsn` any more; the driver may remove them at any time. */
  | { readonly type: 'trim-journal'; readonly lsn: number }
  | { readonly type: 'persist-facts'; readonly ticket: number; readonly facts: DurableFacts }
  /** Apply entries of the journal to the store, each together with its lsn, in order. */
  | { readonly type: 'apply'; readonly fromLsn: number; readonly toLsn: number }
  | { readonly type: 'fetch-snapshot'; readonly from: string; readonly epoch: number }
  /** Replace the store and the journal with the fetched snapshot. */
  | { readonly type: 'install-snapshot'; readonly lsn: number; readonly epoch: number }
  | { readonly type: 'read-record'; readonly ticket: number }
  | {
      readonly type: 'change-record'
      readonly ticket: number
      readonly token: string | undefined
      readonly record: ClusterRecord
    }
  /** The proposal is committed, and this member has applied it. */
  | { readonly type: 'accept'; readonly proposal: number; readonly lsn: number }
  | { readonly type: 'reject'; readonly proposal: number; readonly refusal: Refusal }
  /**
   * This member has applied everything that was acknowledged to any client before the read asked.
   */
  | { readonly type: 'confirmed'; readonly confirmation: number }
  | { readonly type: 'unconfirmed'; readonly confirmation: number; readonly refusal: Refusal }
  /** This member grants the epoch and refuses all lower ones. Its journal ends at `last`. */
  | { readonly type: 'granted'; readonly grant: number; readonly last: JournalPosition }
  /** This member refuses the grant; `epoch` is the highest that it knows of. */
  | {
      readonly type: 'not-granted'
      readonly grant: number
      readonly epoch: number
      readonly reason: string
    }
  /**
   * This member leads and has applied everything before this epoch: load the state of the log, then
   * propose (rule 8).
   */
  | { readonly type: 'lead'; readonly epoch: number }
  /** This member has lost the lead. All pending proposals were rejected before this effect. */
  | { readonly type: 'follow' }
  /**
   * `high` is true when too many proposed bytes are pending: hold proposals back until it is false.
   */
  | { readonly type: 'pressure'; readonly high: boolean }
  /** The graceful stop is complete. */
  | { readonly type: 'stopped' }
  /**
   * This replica cannot continue; `reopen` says that opening its files again may help (rule 13).
   */
  | { readonly type: 'halt'; readonly reason: string; readonly reopen: boolean }
