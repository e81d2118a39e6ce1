/** The operations on the log as a whole. */
import type { Durability } from '@goethe/core/internal/api'
import type { CursorName, Flag, Id, NoRequest } from './fields.js'

export interface LogOperations {
  describe_log: { request: NoRequest; answer: LogFacts }
  set_interval: { request: { intervalMs: number }; answer: number }
  tidy: { request: { answerMs: number }; answer: true | null }
  unsound_cursors: { request: NoRequest; answer: readonly CursorName[] }
  repair_floors: { request: CursorName; answer: void }
  mark_left_events: { request: NoRequest; answer: void }
  news: { request: { after?: Id | undefined }; answer: PollAnswer }
  staged_outcome: { request: OutcomeRequest; answer: StagedOutcome }
  replicated_outcome: { request: OutcomeRequest; answer: StagedOutcome }
  watch_commits: {
    request: { xids: readonly string[]; roundMsMin?: number | undefined }
    answer: { ended: readonly string[]; arePlaced: boolean }
  }
  secret_of_servers: { request: NoRequest; answer: string | null }
  add_secret: { request: NoRequest; answer: void }
  describe_progress: {
    request: NoRequest
    answer: {
      lastId: Id
      clockBehindMs: number
      pendingErasures: number
      scheduledOverdueMs: number
    }
  }
}

/** What a process learns when it opens the log. */
export interface LogFacts {
  readonly id: string
  readonly intervalMs: number
  readonly durability: Durability
  /** Whether the process may assign ids to pending events. False if it may only read. */
  readonly mayPlace: boolean
}

export interface PollAnswer {
  readonly mark: Id
  readonly lastId: Id
  readonly change: number
  readonly topics: readonly string[] | null
  readonly dueInMs: number | null
}

/** Identifies a call that a transaction of the application has staged. */
export interface StagedCall {
  readonly call: string
  readonly xid: string
  readonly at: string
  /** Set if the transaction may commit side by side. */
  readonly mayBePending?: Flag
}

interface OutcomeRequest extends StagedCall {
  readonly answerMs: number
  /** The channel. */
  readonly notify?: string | undefined
}

export type StagedOutcome =
  | { readonly state: 'committed'; readonly outcome: StoredOutcome; readonly hasStandby: boolean }
  | { readonly state: 'open' | 'pending' | 'rolledBack' | 'undone' | 'forgotten' }

/** It is empty if the transaction has only changed scheduled events. */
export interface StoredOutcome {
  readonly stored?: readonly StoredRange[]
}

/** Only a part with keys has `bytes`; see `keyed_range` in event-keys.sql. */
export type StoredRange = readonly [
  firstId: Id,
  firstSequence: number,
  count: number,
  bytes?: number,
]
