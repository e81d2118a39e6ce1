import type { GoetheErrorCode } from '../errors.js'

/** How a log and its bucket differ. */
export interface BucketStatus {
  url: string
  /** 'stopped' if the log has closed, or will take no more writes; `error` says why. */
  role: 'writer' | 'replica' | 'stopped'
  /** True if the log acknowledges a write only when the bucket has it. */
  acknowledges: boolean
  /**
   * No write that the bucket lacks is older than this; 0 if it has all. For a replica, the time since it last
   * had all that the bucket had.
   */
  behindMs: number
  /** Bytes of the writes that the bucket lacks, before compression. */
  behindBytes: number
  /** The earliest time to which the log can be restored. Undefined until the bucket has a complete copy. */
  restorableFrom: Date | undefined
  /** Why the last attempt failed. Unless the role is 'stopped', the log tries again. */
  error: { code: GoetheErrorCode; message: string } | undefined
}

/** The bucket that keeps a copy of a log. */
export interface LogBucket {
  /**
   * Resolves when the bucket has all earlier writes. On a replica, resolves when the replica has all that the
   * bucket had.
   */
  flush(): Promise<void>
  /** Erases removed events from the bucket now. The log can then no longer be restored to an earlier time. */
  purge(): Promise<void>
  status(): BucketStatus
}
