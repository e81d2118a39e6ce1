import type { AbortSignalLike } from './abort-signal.js'
import type { EventQuery, ReadTopics } from './read-api.js'

/**
 * - 'ok': its last attempt has succeeded.
 * - 'retrying': its last attempt has failed, and it waits for the next one.
 * - 'failed': its last attempt has failed, and it does not retry.
 */
export type ProjectionState = 'ok' | 'retrying' | 'failed'

/** The event that a projection could not apply. */
export interface FailedEvent {
  readonly topic: string
  readonly id: bigint
  readonly sequence: number
}

/** What a projection reports to the log about itself. Its own database has the authoritative position. */
export interface ProjectionReport {
  /** The version of the read model, 1 or higher. */
  readonly version: number
  /** The id of the last applied event; 0n before the first. Default: the value of the previous report. */
  readonly lastId?: bigint | undefined
  readonly state: ProjectionState
  /** The events that it applies. Default: all. */
  readonly match?: EventQuery | undefined
  /** Default: the log keeps the error of an earlier report. */
  readonly error?:
    | {
        /** The log keeps the first 1,000 characters. */
        readonly message: string
        /** Number of consecutive failed attempts; 0 if the projection continued. */
        readonly attempts: number
        readonly event?: FailedEvent | undefined
      }
    | undefined
  /**
   * The instance that sends the report. Without it, the log cannot tell whether the projection runs. A server that
   * does not know this field refuses it.
   */
  readonly instance?:
    | {
        /** Unique among the instances of the projection; 1 to 64 characters. */
        readonly id: string
        /** If true, the instance counts as running for the next 35 seconds. */
        readonly isRunning: boolean
        /** If true, the log stores nothing, and tracks only whether the instance runs. Default: false. */
        readonly isHeartbeat?: boolean | undefined
      }
    | undefined
}

export interface ReportOptions {
  /** Ends the call with GOETHE_ABORTED. */
  signal?: AbortSignalLike | undefined
}

/** The last reported state of a projection. */
export interface ProjectionDescription {
  name: string
  topics: ReadTopics
  version: number
  /** The id of the last applied event; 0n before the first. */
  lastId: bigint
  state: ProjectionState
  /** Whether an instance of any version is in `run`. Missing if the log cannot tell, as just after a restart. */
  isRunning?: boolean
  /** Number of events that are not applied yet. */
  lag: number
  /**
   * True if the real lag may be larger: the log bounds the work of each `projections` call, and keeps only a part
   * of a large query.
   */
  isLagPartial: boolean
  /** Age of the oldest unapplied event in milliseconds; 0 if there is none. */
  lagMs: number
  /** The time of the last report, apart from heartbeats. */
  updatedAt: Date
  /** The last error. It stays after the projection has recovered. */
  lastError?: ProjectionError
}

export interface ProjectionError {
  at: Date
  /** Number of consecutive failed attempts; 0 if the projection continued. */
  attempts: number
  /**
   * The message may quote events. So it is missing after a redaction or a deletion in the topics, and for
   * callers that may not read them.
   */
  message?: string
  event?: FailedEvent
}
